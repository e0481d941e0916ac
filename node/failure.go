package node

import (
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// writable says why no record can be taken or written now, or nil. For want of
// room nothing is begun, so that all goes on by itself when there is room again.
func (n *Node) writable() error {
	if n.broken != nil {
		return n.broken
	}
	return n.cfg.Store.Room()
}

// fail breaks the node if there is an error, and says so.
func (n *Node) fail(err error) error {
	if err == nil {
		return nil
	}
	n.broken = reason.New("node/stopped-writing", err)
	n.cfg.Log.Error("node stopped writing", "error", err)
	return n.broken
}

// load returns a record the node holds. One that cannot be read any more stops
// the node: it could not go on without lying.
func (n *Node) load(ref history.Ref) *record.Record {
	var r *record.Record
	var err error
	if n.replica != nil {
		r, err = n.replica.Load(ref)
	} else {
		r, err = n.commits.record(ref)
	}
	if err != nil {
		panic(unreadable{err})
	}
	return r
}

type unreadable struct{ error }

// loading does what may load records, and says why one could not be read, or nil.
func loading(do func()) (err error) {
	defer func() {
		if p := recover(); p != nil {
			u, ok := p.(unreadable)
			if !ok {
				panic(p)
			}
			err = u.error
		}
	}()
	do()
	return nil
}

func (n *Node) guard(do func() error) (err error) {
	if unread := loading(func() { err = do() }); unread != nil {
		return n.fail(unread)
	}
	return err
}
