package node

import (
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/store"
	"coop/sync/replica"
	"coop/sync/wire"
)

// inputsMost is how many inputs one commit may gather: they share an fsync.
const inputsMost = 256

// commits is the way from the replica to the disk. One commit is being synced at most, and the next gathers meanwhile.
type commits struct {
	handled []input // of the next
	begun   bool    // one of them may have taken or written records

	syncing *commit    // nil: none is
	synced  chan error // tells how that went
	ahead   store.Ahead
}

// intake returns where the next input comes from; nil if the next commit has all that it may.
func (c *commits) intake(inputs <-chan input) <-chan input {
	if len(c.handled) >= inputsMost {
		return nil
	}
	return inputs
}

// record returns one that the replica has handed out.
func (c *commits) record(ref history.Ref) (*record.Record, error) {
	if s := c.syncing; s != nil && int(ref) >= s.from {
		return s.Store[int(ref)-s.from], nil
	}
	return c.ahead.Record(int(ref))
}

// commit is what one sync makes durable, and who is told of it.
type commit struct {
	replica.Output
	from     int // the position of the first of its records
	inputs   []input
	overlaps bool // further inputs are handled before it is finished
}

// commit begins to make durable what was handled. Events, anchors and bodies are dealt with behind the sync, by the
// co-op as it is then. So with any of them the loop waits: it must find nothing there that a crash can take back. It
// also waits with own records: writers would else part into two groups that take turns, and each would wait for two
// syncs.
func (n *Node) commit() {
	n.flush()
	c := &commit{from: n.cfg.Store.Count(), inputs: n.commits.handled}
	err := n.broken
	if err == nil && !n.commits.begun {
		err = n.writable()
	}
	if err == nil {
		err = n.guard(func() error { c.Output = n.replica.Take(n.cfg.Now()); return nil })
	}
	n.commits.handled, n.commits.begun, n.commits.syncing = nil, false, c
	for _, in := range c.inputs {
		in.isSealed(err)
	}
	if len(c.Store) == 0 {
		n.finish(c, err)
		return
	}
	n.cacher.Came()
	wishes := n.wishes.Take()
	store := func() error { return n.cfg.Store.Append(c.Store, wishes...) }
	if c.overlaps = len(c.Gossip)+len(c.Events) == 0 && !n.keeper.owes() && !n.coop.BodiesChanged(); c.overlaps {
		go func() { n.commits.synced <- store() }()
	} else {
		n.finish(c, n.fail(store()))
	}
}

// flush returns when no commit is being synced.
func (n *Node) flush() {
	for n.commits.syncing != nil {
		n.finish(n.commits.syncing, n.fail(<-n.commits.synced))
	}
}

// finish tells everybody of a commit that is durable, or those who wait why it is not.
func (n *Node) finish(c *commit, err error) {
	if n.commits.syncing = nil; err == nil {
		n.vigil.Mark(c.Store)
	}
	if err == nil && !c.overlaps && n.keeper.owes() {
		n.cacher.Invalidate() // a cached fold that lacks an anchor is of no use
		err = n.fail(n.keeper.keep())
	}
	if err == nil && !c.overlaps {
		err = n.guard(func() error { return n.fail(n.coop.StoreBodies(n.eraser.Replace)) })
	}
	for _, in := range c.inputs {
		in.isDone(err)
	}
	if err != nil {
		return
	}
	n.tell(c.Output)
	if len(c.Store) > 0 {
		n.followers.wake()
	}
	if len(c.Events) > 0 {
		n.commit()
	}
}

// tell hands the replica's output to the network and to people.
func (n *Node) tell(out replica.Output) {
	for _, e := range out.Events {
		n.event(e) // which may write: the next commit stores that
	}
	n.photos.Arrived(out.Blobs)
	if n.network == nil {
		return
	}
	for _, rs := range batches(out.Gossip) {
		n.network.Publish(rs)
	}
	for _, id := range out.Ready {
		n.network.Ready(id)
	}
	for _, id := range out.Close {
		n.network.Close(id)
	}
	if out.Addrs {
		n.places.Use()
	}
}

// batches joins own records into as few gossip messages as they fit.
func batches(groups [][]*record.Record) [][]*record.Record {
	var out [][]*record.Record
	lenBytes := 0
	for _, g := range groups {
		for _, r := range g {
			size := len(r.Raw) + len(r.Body) + 96
			if len(out) == 0 || len(out[len(out)-1]) == wire.MaxGossip || lenBytes+size > wire.GossipRoom {
				out, lenBytes = append(out, nil), 0
			}
			out[len(out)-1] = append(out[len(out)-1], r)
			lenBytes += size
		}
	}
	return out
}
