package node

import (
	"cmp"
	"runtime/debug"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store"
)

// writable returns nil if records can be accepted and written now. Work is not
// even started on a nearly full disk, so the node resumes automatically when there
// is space again.
func (n *Node) writable() error {
	if n.broken != nil {
		return n.broken
	}
	return n.cfg.Store.Room()
}

// fail stops the node from writing if err is not nil, and returns the error for
// callers to report. After a full disk, that lasts only until [Node.rewind].
func (n *Node) fail(err error) error {
	if err == nil {
		return nil
	}
	if reason.Is(err, store.Full) {
		n.broken = cmp.Or(n.broken, err)
		n.cfg.Log.Warn("the disk filled up during a write", "error", err)
		return n.broken
	}
	n.broken = reason.New("node/stopped-writing", err)
	n.cfg.Log.Error("node stopped writing", "error", err)
	return n.broken
}

// load returns a record that the node holds. If the record cannot be read, load
// panics with an [unreadableError], because continuing without it would produce
// a wrong state. Callers run under [Node.catchUnreadable].
func (n *Node) load(ref history.Ref) *record.Record {
	var r *record.Record
	var err error
	if n.replica != nil {
		r, err = n.replica.Load(ref)
	} else {
		r, err = n.commits.record(ref)
	}
	if err != nil {
		panic(unreadableError{err})
	}
	return r
}

// unreadableError is the value with which [Node.load] panics.
type unreadableError struct{ error }

// catchUnreadable calls do and returns the error of a record that could not be
// loaded. It also returns an error for any panic or memory fault while the caches
// are damaged, because the state is read from them unchecked. Other panics pass
// through.
func (n *Node) catchUnreadable(do func()) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		switch p := recover().(type) {
		case nil:
		case unreadableError:
			err = p.error
		default:
			if n.snapshots.Intact() {
				panic(p)
			}
			err = reason.New("damage/cache")
		}
	}()
	do()
	return nil
}

// runOrFail calls do and returns its error. If do meets an unreadable record or
// panics, the node stops writing.
func (n *Node) runOrFail(do func() error) (err error) {
	if unread := n.catchUnreadable(func() { err = n.writeOrStop(do) }); unread != nil {
		return n.fail(unread)
	}
	return err
}

// runOrReload is like [Node.runOrFail], but only do fails if the state, which it
// may have left half changed, can be reloaded.
func (n *Node) runOrReload(do func() error) (err error) {
	unread := n.catchUnreadable(func() { err = do() })
	if unread == nil {
		return err
	}
	if !n.reloadState() {
		return n.fail(unread)
	}
	return unread
}

// reloadState rebuilds the state from intact caches and the stored records, and
// reports whether it could. It cannot while the state has other records too.
func (n *Node) reloadState() bool {
	n.flush()
	if n.broken != nil || n.replica.HasUnstored() {
		return false
	}
	var refused error
	return n.catchUnreadable(func() { refused = n.snapshots.Restore() }) == nil && refused == nil
}

// replaceDamagedCaches reloads the state, or else stops the node from writing.
func (n *Node) replaceDamagedCaches() {
	if n.reloadState() {
		n.reportCachesReplaced()
	} else if n.broken == nil {
		_ = n.fail(reason.New("damage/cache"))
	}
}

func (n *Node) reportCachesReplaced() {
	n.events.say(reason.New("damage/cache-rebuilt"))
	n.followers.wake()
}
