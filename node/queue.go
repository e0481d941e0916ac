package node

import (
	"context"
	"sync"
)

// A queue passes work from any goroutine to the event loop. Its methods differ
// in how long they wait.
type queue struct {
	inputs  chan input
	quit    chan struct{} // closed to ask the loop to stop
	stopped chan struct{} // closed when the loop has stopped
	closing sync.Once
}

// An input is a unit of work for the event loop, which calls do, sealed and done
// in that order. The last two may be nil.
type input struct {
	do       func() error
	sealed   func(error) // called when the batch is sealed; the state then equals what will be durable
	done     func(error) // called when the batch is durable, or has failed
	readOnly bool        // whether do adds no records, and so runs even if the node cannot write
}

func (in input) notifySealed(err error) {
	if in.sealed != nil {
		in.sealed(err)
	}
}

func (in input) notifyDone(err error) {
	if in.done != nil {
		in.done(err)
	}
}

func newQueue() *queue {
	return &queue{inputs: make(chan input, maxBatchInputs), quit: make(chan struct{}), stopped: make(chan struct{})}
}

// do runs f in the loop and waits until its effects are durable.
func (q *queue) do(ctx context.Context, f func() error) error {
	done := make(chan error, 1)
	return q.enqueue(ctx, input{do: f, done: func(err error) { done <- err }}, done)
}

// doUntilSealed runs f in the loop and waits only until its batch is sealed.
func (q *queue) doUntilSealed(ctx context.Context, f func() error) error {
	sealed := make(chan error, 1)
	return q.enqueue(ctx, input{do: f, sealed: func(err error) { sealed <- err }}, sealed)
}

// readDurable runs the read-only function f in the loop, and waits until the
// records that f saw are durable or their write has failed.
func (q *queue) readDurable(ctx context.Context, f func()) error {
	done, saw := make(chan error, 1), false
	run := func() error { f(); saw = true; return nil }
	return q.enqueue(ctx, input{readOnly: true, do: run, done: func(err error) {
		if saw {
			err = nil
		}
		done <- err
	}}, done)
}

// read runs the read-only function f in the loop and returns as soon as f has.
func (q *queue) read(ctx context.Context, f func()) error { return q.runNow(ctx, true, f) }

// runNow runs f in the loop and returns as soon as f has, without waiting for
// the disk.
func (q *queue) runNow(ctx context.Context, readOnly bool, f func()) error {
	done := make(chan error, 1)
	run := func() error { f(); done <- nil; return nil }
	return q.enqueue(ctx, input{readOnly: readOnly, do: run, done: func(err error) {
		select {
		case done <- err: // needed only if f did not run to its end
		default:
		}
	}}, done)
}

// enqueue sends in to the loop and waits for a result on done. Once the input is
// queued, cancelling ctx has no effect.
func (q *queue) enqueue(ctx context.Context, in input, done chan error) error {
	select {
	case q.inputs <- in:
	case <-q.stopped:
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case err := <-done:
		return err
	case <-q.stopped:
		select {
		case err := <-done:
			return err
		default:
			return ErrClosed
		}
	}
}

// stop asks the loop to stop and waits until it has.
func (q *queue) stop() {
	q.closing.Do(func() { close(q.quit) })
	<-q.stopped
}
