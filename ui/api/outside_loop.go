package api

import (
	"cmp"
	"errors"
)

// errLeavesLoop ends a read that must wait for [SlowWork.Run].
var errLeavesLoop = errors.New("the read continues outside the event loop")

// SlowWork lets one request compute long reports without holding up the node's event loop. The request reads with
// [Presenter.Slow] set, and reads again for as long as [SlowWork.Run] reports true. Its zero value is ready for use.
type SlowWork struct {
	due     []func() // what the latest read has asked for
	results map[any]any
	failed  bool // whether some work has panicked
}

// Run does the work that the latest read has asked for, and reports whether there was any. If so, the caller must
// discard the result of that read.
func (w *SlowWork) Run() (ran bool) {
	due := w.due
	if len(due) == 0 {
		return false
	}
	w.due = nil
	defer func() {
		if recover() != nil { // the next read repeats the work in the loop, which survives a bug and reports it
			w.failed = true
			ran = true
		}
	}()
	for _, work := range due {
		work()
	}
	return true
}

// OutsideLoop returns the result of compute, which may read only a state, and not the presenter. The comparable key
// stands for its other inputs. If the presenter has [SlowWork], the first call fails and leaves compute to that.
func OutsideLoop[T any](pr *Presenter, key any, compute func() T) (result T, err error) {
	w := pr.Slow
	if w == nil || w.failed {
		return compute(), nil
	}
	if known, ok := w.results[key]; ok {
		return known.(T), nil
	}
	w.due = append(w.due, func() { w.keep(key, compute()) })
	return result, errLeavesLoop
}

// WriteOutsideLoop is like [OutsideLoop] for a file whose contents need the presenter. prepare collects them, and
// returns the function that encodes them, which must not use the presenter. Later reads do not call prepare again.
func WriteOutsideLoop[T any](pr *Presenter, key any, prepare func() (write func() (T, error), err error)) (T, error) {
	type outcome struct {
		file T
		err  error
	}
	if pr.Slow != nil {
		if written, ok := pr.Slow.results[key].(outcome); ok {
			return written.file, written.err
		}
	}
	write, err := prepare()
	if err != nil {
		return *new(T), err
	}
	written, err := OutsideLoop(pr, key, func() outcome {
		file, err := write()
		return outcome{file, err}
	})
	return written.file, cmp.Or(err, written.err)
}

// InSteps is for long work that needs the presenter or the history, and so cannot leave the event loop. It calls step
// with the progress so far, at first the zero value, until that is done or fails. If the presenter has [SlowWork],
// each read makes one step and then fails, so that the node can do other work in between. The last step thus sees the
// same view as the rest of the response. The progress must not refer to the history. For key, see [OutsideLoop].
func InSteps[T any](pr *Presenter, key any, step func(progress *T) (done bool, err error)) (progress T, err error) {
	w := pr.Slow
	if w != nil {
		progress, _ = w.results[key].(T)
	}
	for {
		done, err := step(&progress)
		if w != nil {
			w.keep(key, progress)
		}
		if done || err != nil {
			return progress, err
		}
		if w != nil {
			w.due = append(w.due, func() {})
			return progress, errLeavesLoop
		}
	}
}

func (w *SlowWork) keep(key, result any) {
	if w.results == nil {
		w.results = map[any]any{}
	}
	w.results[key] = result
}
