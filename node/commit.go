package node

import (
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/store"
	"coop/sync/replica"
	"coop/sync/wire"
)

// maxBatchInputs is the number of inputs that can share one fsync.
const inputsMost = 256

// A commitPipeline moves the replica's output to the disk. At most one batch is
// being written, and the next one is gathered meanwhile.
type commits struct {
	handled []input // the inputs of the next batch
	begun   bool    // whether a pending input may have added records

	syncing *commit    // the batch being written, or nil
	synced  chan error // receives the result of a write in the background
	ahead   store.Ahead
}

// intake returns inputs, or a nil channel if the next batch is full.
func (c *commits) intake(inputs <-chan input) <-chan input {
	if len(c.handled) >= inputsMost {
		return nil
	}
	return inputs
}

// record returns a record that the replica has handed over for storage, even if
// it is still being written.
func (c *commits) record(ref history.Ref) (*record.Record, error) {
	if s := c.syncing; s != nil && int(ref) >= s.from {
		return s.Store[int(ref)-s.from], nil
	}
	return c.ahead.Record(int(ref))
}

// A batch is the output that one write makes durable, together with the inputs
// that wait for it.
type commit struct {
	replica.Output
	from     int // the store position of the batch's first record
	inputs   []input
	overlaps bool // whether the loop handles further inputs during the write
}

// commit seals the pending inputs into a batch and starts writing it.
//
// The write overlaps with further inputs only if the batch holds nothing but
// records from peers. Events, new anchors and changed bodies are processed after
// the write, against the state at that time, which must then contain nothing
// that a crash could take back. The device's own records do not overlap either:
// concurrent writers would split into two groups that take turns, and each would
// wait for two fsyncs.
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

// flush waits until no batch is being written.
func (n *Node) flush() {
	for n.commits.syncing != nil {
		n.finish(n.commits.syncing, n.fail(<-n.commits.synced))
	}
}

// finish completes a batch whose write ended with err. It replies to the waiting
// inputs, and if the batch is durable it also notifies peers and followers.
func (n *Node) finish(c *commit, err error) {
	if n.commits.syncing = nil; err == nil {
		n.vigil.Mark(c.Store)
	}
	if err == nil && !c.overlaps && n.keeper.owes() {
		n.cacher.Invalidate() // a cached state without the new anchor is unusable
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

// dispatch passes the replica's durable output to the user and the network.
func (n *Node) tell(out replica.Output) {
	for _, e := range out.Events {
		n.event(e) // may write records, which the next batch stores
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

// packGossip packs records, in order, into as few gossip messages as possible.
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
