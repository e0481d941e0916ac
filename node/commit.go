package node

import (
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/store"
	"coop/sync/replica"
	"coop/sync/wire"
)

// maxBatchInputs is the number of inputs that can share one fsync.
const maxBatchInputs = 256

// A commitPipeline moves the replica's output to the disk. At most one batch is
// being written, and the next one is gathered meanwhile.
type commitPipeline struct {
	pending        []input // the inputs of the next batch
	mayHaveWritten bool    // whether a pending input may have added records

	syncing *batch     // the batch being written, or nil
	synced  chan error // receives the result of a write in the background
	ahead   store.Ahead
}

// intake returns inputs, or a nil channel if the next batch is full.
func (c *commitPipeline) intake(inputs <-chan input) <-chan input {
	if len(c.pending) >= maxBatchInputs {
		return nil
	}
	return inputs
}

// record returns a record that the replica has handed over for storage, even if
// it is still being written.
func (c *commitPipeline) record(ref history.Ref) (*record.Record, error) {
	if s := c.syncing; s != nil && int(ref) >= s.from {
		return s.Store[int(ref)-s.from], nil
	}
	return c.ahead.Record(int(ref))
}

// A batch is the output that one write makes durable, together with the inputs
// that wait for it.
type batch struct {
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
	c := &batch{from: n.cfg.Store.Count(), inputs: n.commits.pending}
	err := n.broken
	if err == nil && !n.commits.mayHaveWritten {
		err = n.writable()
	}
	if err == nil {
		err = n.runOrFail(func() error {
			c.Output = n.replica.Take(n.cfg.Now())
			n.commits.syncing = c // the replica no longer has these records, and the store does not have them yet
			n.updateTellerMemory(c.Output)
			if len(c.Gossip) > 0 {
				n.storeOffered()
			}
			return nil
		})
	}
	if err == nil && c.Doubts != nil {
		err = n.fail(n.saveDoubts(c.Doubts))
	}
	n.commits.pending = nil
	n.commits.mayHaveWritten = false
	n.commits.syncing = c
	for _, in := range c.inputs {
		in.notifySealed(err)
	}
	if len(c.Store) == 0 || err != nil {
		n.finish(c, err)
		return
	}
	n.snapshots.Came()
	smalls := n.takeSmalls()
	store := func() error { return n.cfg.Store.Append(c.Store, smalls...) }
	onlyFromPeers := len(c.Gossip)+len(c.Events) == 0
	c.overlaps = onlyFromPeers && !n.checkpoint.isDue() && !n.coop.BodiesChanged()
	if c.overlaps {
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
func (n *Node) finish(c *batch, err error) {
	n.commits.syncing = nil
	if err == nil {
		n.rollback.Mark(c.Store)
		n.rememberHeard(c.Output)
	}
	if err == nil && !c.overlaps && n.checkpoint.isDue() {
		n.snapshots.Invalidate() // a cached state without the new anchor is unusable
		err = n.fail(n.checkpoint.save())
	}
	if err == nil && !c.overlaps {
		err = n.runOrFail(func() error { return n.fail(n.coop.StoreBodies(n.eraser.Replace)) })
	}
	for _, in := range c.inputs {
		in.notifyDone(err)
	}
	if err != nil {
		return
	}
	n.dispatch(c.Output)
	if len(c.Store) > 0 || (n.photosAwaitJoin && n.replica.Joined()) { // joining can follow the last record
		n.followers.wake()
	}
	if len(c.Events) > 0 {
		n.commit()
	}
}

// dispatch passes the replica's durable output to the user and the network.
func (n *Node) dispatch(out replica.Output) {
	for _, e := range out.Events {
		n.handleEvent(e) // may write records, which the next batch stores
	}
	n.photos.Arrived(out.Blobs)
	if n.network == nil {
		return
	}
	for _, rs := range packGossip(out.Gossip) {
		n.network.Publish(rs)
	}
	for _, id := range out.Ready {
		n.network.Ready(id)
	}
	for _, id := range out.Close {
		n.network.Close(id)
	}
	if out.Addrs {
		n.addrBook.Use()
	}
}

// packGossip packs records, in order, into as few gossip messages as possible.
func packGossip(groups [][]*record.Record) [][]*record.Record {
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
