package node

import (
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// writable returns nil if records can be accepted and written now. Work is not
// even started on a nearly full disk, so the node resumes by itself when there
// is space again.
func (n *Node) writable() error {
	if n.broken != nil {
		return n.broken
	}
	return n.cfg.Store.Room()
}

// fail stops the node from writing if err is not nil, and returns the error for
// callers to report.
func (n *Node) fail(err error) error {
	if err == nil {
		return nil
	}
	n.broken = reason.New("node/stopped-writing", err)
	n.cfg.Log.Error("node stopped writing", "error", err)
	return n.broken
}

// load returns a record that the node holds. If the record cannot be read, load
// panics with an [unreadableError], because continuing without it would produce
// a wrong state. Callers run under [catchUnreadable].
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
// loaded. Other panics pass through.
func catchUnreadable(do func()) (err error) {
	defer func() {
		if p := recover(); p != nil {
			u, ok := p.(unreadableError)
			if !ok {
				panic(p)
			}
			err = u.error
		}
	}()
	do()
	return nil
}

// runOrFail calls do and returns its error. If do meets an unreadable record,
// the node stops writing.
func (n *Node) runOrFail(do func() error) (err error) {
	if unread := catchUnreadable(func() { err = do() }); unread != nil {
		return n.fail(unread)
	}
	return err
}
