package node

import (
	"context"
	"sync"
)

// queue hands to the loop what any goroutine wants done.
type queue struct {
	inputs  chan input
	quit    chan struct{}
	stopped chan struct{}
	closing sync.Once
}

// input is something for the loop to do. The loop calls its functions in their order, the last two if there are any.
type input struct {
	do     func() error
	sealed func(error) // when its commit has begun: the co-op is then what will be durable
	done   func(error) // when that is durable
	reads  bool        // it takes no record: a node that cannot write still does it
}

func (in input) isSealed(err error) {
	if in.sealed != nil {
		in.sealed(err)
	}
}

func (in input) isDone(err error) {
	if in.done != nil {
		in.done(err)
	}
}

func newQueue() *queue {
	return &queue{inputs: make(chan input, inputsMost), quit: make(chan struct{}), stopped: make(chan struct{})}
}

// do runs f in the loop and returns when what it did is durable.
func (q *queue) do(ctx context.Context, f func() error) error {
	done := make(chan error, 1)
	return q.enqueue(ctx, input{do: f, done: func(err error) { done <- err }}, done)
}

// begin runs f in the loop and returns when its commit has begun.
func (q *queue) begin(ctx context.Context, f func() error) error {
	sealed := make(chan error, 1)
	return q.enqueue(ctx, input{do: f, sealed: func(err error) { sealed <- err }}, sealed)
}

// look runs f, which takes no record, in the loop and returns when all that it saw is durable, or never will be.
func (q *queue) look(ctx context.Context, f func()) error {
	done, saw := make(chan error, 1), false
	return q.enqueue(ctx, input{reads: true, do: func() error { f(); saw = true; return nil }, done: func(err error) {
		if saw {
			err = nil
		}
		done <- err
	}}, done)
}

// ask runs f, which takes no record, in the loop and returns as soon as it has.
func (q *queue) ask(ctx context.Context, f func()) error { return q.now(ctx, true, f) }

func (q *queue) now(ctx context.Context, reads bool, f func()) error {
	done := make(chan error, 1)
	return q.enqueue(ctx, input{reads: reads, do: func() error { f(); done <- nil; return nil }, done: func(err error) {
		select {
		case done <- err: // f did not come to its end
		default:
		}
	}}, done)
}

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

// end asks the loop to end, and returns when it has.
func (q *queue) end() {
	q.closing.Do(func() { close(q.quit) })
	<-q.stopped
}
