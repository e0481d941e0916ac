package coop

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Limits of what is folded beyond the minutes. They are constants of the protocol. A record that sorts before such acts
// has them all folded anew: those of one party take a few milliseconds.
const (
	MaxProvisional = 512 // what the acts of one party may weigh: 512 votes, or 256 payments
	bytesPerWeight = 128 // an act weighs 1, and 1 more for so many bytes of its body
)

// checkpointEvery is how many acts are between two checkpoints at least.
const checkpointInterval = 32

// backlog is what waits for the minutes, and what that makes of the co-op. It has acts, and all records of devices
// that forked: other records change nothing, wherever they stand.
type backlog struct {
	queues   map[Party]*queue
	order    []*waiting                   // what is folded of all queues, by Before
	deferred table.Table[record.ID, bool] // the acts that are not
	acts     int                          // folded or not

	checkpoint              // as far as order was folded
	earlier    []checkpoint // the further back, the fewer
	valid      int          // how much of order is as it was then; -1: the minutes have moved
}

// queue is what waits of one party.
type queue struct {
	folded []*waiting // the first, by Before: those before the last weigh less than MaxProvisional
	weight int        // of folded
	rest   []history.Ref
}

type waiting struct {
	ref    history.Ref
	weight int
	record *record.Record // once it was loaded
}

// checkpoint is the state behind the minutes and so many records.
type checkpoint struct {
	layered int
	layer   *Acts
	lenient *Acts // the same without removals; nil when there are none
}

func (p checkpoint) clone() checkpoint {
	if p.layer = p.layer.clone(); p.lenient != nil {
		p.lenient = p.lenient.clone()
	}
	return p
}

// pendAnew finds out anew what is not minuted.
func (c *Coop) rebuildBacklog() {
	c.backlog = backlog{queues: map[Party]*queue{}, deferred: table.New[record.ID, bool](), valid: -1,
		checkpoint: c.checkpoint}
	c.parties = parties{}
	beyond := c.h.Beyond([]history.Ref{c.minutes.Last()})
	c.course.records = c.h.Len() - len(beyond)
	slices.SortFunc(beyond, c.compare)
	for _, ref := range beyond {
		c.enqueue(ref)
	}
}

// pendAdded is pend for the record that was added last. If it shows that its device forked, the slots count of all
// that the device wrote.
func (c *Coop) enqueueAdded(ref history.Ref) {
	c.enqueue(ref)
	device := c.h.At(ref).Device
	if _, second, _ := c.h.Fork(device); second != ref {
		return
	}
	for at := c.h.TipsOf(device)[0]; at != history.None && !c.minutes.Minuted(at); at = c.h.At(at).Prev {
		if !isAct(c.h.At(at).Kind) {
			c.enqueue(at)
		}
	}
}

// pend puts a record that is not minuted where it belongs in the provisional order, or behind the limit of its party.
func (c *Coop) enqueue(ref history.Ref) {
	n, weight := c.h.At(ref), 1
	switch {
	case isAct(n.Kind):
		c.acts++
		weight += n.BodyLen/bytesPerWeight + kinds[n.Kind].weight
	case !c.forked(n.Device):
		return
	}
	party := c.partyOf(ref)
	q := c.queues[party]
	if q == nil {
		q = &queue{}
		c.queues[party] = q
	}
	if q.weight >= MaxProvisional && c.h.Before(q.last().ref, ref) {
		c.deferRecord(q, ref)
		return
	}
	w, at := &waiting{ref: ref, weight: weight}, c.searchOrder(c.order, ref)
	c.order, c.valid = slices.Insert(c.order, at, w), min(c.valid, at)
	q.folded, q.weight = slices.Insert(q.folded, c.searchOrder(q.folded, ref), w), q.weight+weight
	for last := q.last(); q.weight-last.weight >= MaxProvisional; last = q.last() {
		at = c.searchOrder(c.order, last.ref)
		c.order, q.folded, q.weight = slices.Delete(c.order, at, at+1), q.folded[:len(q.folded)-1], q.weight-last.weight
		c.deferRecord(q, last.ref)
	}
}

func (q *queue) last() *waiting { return q.folded[len(q.folded)-1] }

func (c *Coop) searchOrder(list []*waiting, ref history.Ref) int {
	at, _ := slices.BinarySearchFunc(list, ref, func(w *waiting, ref history.Ref) int { return c.compare(w.ref, ref) })
	return at
}

func (c *Coop) deferRecord(q *queue, ref history.Ref) {
	q.rest = append(q.rest, ref)
	if n := c.h.At(ref); isAct(n.Kind) {
		c.deferred.Put(n.ID, true)
	}
}

// unpend takes out what the minutes have by now. Queues of which they have nothing stay as they are, but those of
// newcomers where somebody came.
func (c *Coop) dequeueCommitted(came bool) {
	var again []history.Ref
	minuted := func(w *waiting) bool { return c.minutes.Minuted(w.ref) }
	for party, q := range c.queues {
		if came && party.Newcomers || slices.ContainsFunc(q.folded, minuted) ||
			slices.ContainsFunc(q.rest, c.minutes.Minuted) {
			delete(c.queues, party)
			again = append(again, q.rest...)
			for _, w := range q.folded {
				again, w.ref = append(again, w.ref), history.None
			}
		}
	}
	c.order, c.valid = slices.DeleteFunc(c.order, func(w *waiting) bool { return w.ref == history.None }), -1
	slices.SortFunc(again, c.compare)
	for _, ref := range again {
		if n := c.h.At(ref); isAct(n.Kind) {
			c.acts--
			c.deferred.Delete(n.ID)
		}
		if !c.minutes.Minuted(ref) {
			c.enqueue(ref)
		}
	}
}

// foldPending brings the provisional layer up to date, from the last checkpoint before what has changed.
func (c *Coop) foldPending() {
	if c.valid < c.layered {
		c.earlier = slices.DeleteFunc(c.earlier, func(p checkpoint) bool { return p.layered > c.valid })
		c.checkpoint = checkpoint{layer: c.minuted}
		if n := len(c.earlier); n > 0 {
			c.checkpoint, c.earlier = c.earlier[n-1], c.earlier[:n-1]
		}
	}
	for ; c.layered < len(c.order); c.layered++ {
		if c.layered%checkpointInterval == 0 && !c.isExpendable(c.checkpoint) {
			c.earlier = append(slices.DeleteFunc(c.earlier, c.isExpendable), c.checkpoint)
			c.checkpoint = c.checkpoint.clone()
			c.work.Copies++
		}
		c.foldWaiting(c.order[:c.layered+1])
	}
	c.valid = c.layered
}

// farBack reports whether a checkpoint is not worth its memory. One at a multiple of 2^k stays for 2^(k+1) records: so
// there are log n, and going back costs a few times the way. The minutes themselves always stay.
func (c *Coop) isExpendable(p checkpoint) bool {
	return p.layered > 0 && len(c.order)-p.layered > 2*(p.layered&-p.layered)
}

// foldWaiting applies the last of some records to the layer.
func (c *Coop) foldWaiting(upTo []*waiting) {
	todo := upTo[len(upTo)-1:]
	if removed := c.apply(c.layer, todo[0]); c.lenient == nil {
		if !removed {
			return
		}
		c.lenient, todo = c.minuted.clone(), upTo
		c.lenient.People.Lenient = true
		c.work.Copies++
	}
	for _, w := range todo {
		c.apply(c.lenient, w)
	}
}

// Backlogged says that a further act of a device would not be folded before it is minuted, or nil.
func (c *Coop) Backlogged(device record.Key) error {
	c.settle()
	party := c.Party(OfDevice(device))
	if tips := c.h.TipsOf(device); len(tips) > 0 {
		party = c.partyOf(tips[0])
	}
	if q := c.queues[party]; q != nil && q.weight >= MaxProvisional {
		return reason.New("act/backlog", len(q.folded)+len(q.rest))
	}
	return nil
}
