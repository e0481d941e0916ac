package node

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"

	"coop/crdt/reason"
	"coop/node/view"
)

// BugLogMessage is the message of the log entry for a panic that the node has survived.
const BugLogMessage = "a bug caused a panic"

// maxLoggedBugs limits the number of different places whose panics are remembered.
const maxLoggedBugs = 100

// loggedBugs remembers where panics came from, because most recur with every request.
type loggedBugs struct {
	mu     sync.Mutex
	places map[string]bool
}

func (l *loggedBugs) has(place string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.places[place]
}

// add reports whether a place is new.
func (l *loggedBugs) add(place string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.places[place] {
		return false
	}
	if l.places == nil || len(l.places) == maxLoggedBugs {
		l.places = map[string]bool{}
	}
	l.places[place] = true
	return true
}

// LogPanic logs a recovered panic, once for each place in the code. Call it from the deferred
// function that recovered.
func (n *Node) LogPanic(value any) {
	if place := panicPlace(); n.bugs.add(place) {
		n.cfg.Log.Error(BugLogMessage, "panic", value, "at", place)
		n.cfg.Log.Info("the stack of the panic", "stack", string(debug.Stack()))
	}
}

// panicPlace returns the function and line that started the current panic.
func panicPlace() string {
	var callers [64]uintptr
	frames, panicking := runtime.CallersFrames(callers[:runtime.Callers(0, callers[:])]), false
	for more := true; more; {
		var f runtime.Frame
		if f, more = frames.Next(); panicking && !strings.HasPrefix(f.Function, "runtime.") {
			return fmt.Sprint(f.Function, ":", f.Line)
		}
		panicking = panicking || f.Function == "runtime.gopanic"
	}
	return ""
}

// reportPanic logs a panic in the loop. If its cause is damage and not a bug, it panics again,
// for [Node.catchUnreadable].
func (n *Node) reportPanic(value any) {
	switch value.(type) {
	case unreadableError, interface{ Addr() uintptr }:
		panic(value)
	}
	if !n.bugs.has(panicPlace()) && !n.snapshots.Intact() { // checking the caches reads all of them
		panic(value)
	}
	n.LogPanic(value)
}

// panics calls do in the loop and reports whether a bug made it panic.
func (n *Node) panics(do func()) (panicked bool) {
	defer func() {
		if value := recover(); value != nil {
			n.reportPanic(value)
			n.viewCache, panicked = view.Cache{}, true // it may be half updated
		}
	}()
	do()
	return false
}

// readOrFail calls read, which changes no records or state, and turns a panic into an error.
func (n *Node) readOrFail(read func() error) (err error) {
	if n.panics(func() { err = read() }) {
		return reason.New("bug/view")
	}
	return err
}

// writeOrStop calls write. The state machine contains the panics of its rules, so any other one
// may have left the replica half changed, and stops the node from writing until it is restarted.
func (n *Node) writeOrStop(write func() error) (err error) {
	if n.panics(func() { err = write() }) {
		return n.fail(reason.New("bug/stopped"))
	}
	return err
}
