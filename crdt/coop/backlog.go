package coop

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Limits on the uncommitted acts that are applied provisionally (docs/protocol/log.md 9.7).
// They are protocol constants. A record that sorts earlier forces all later acts
// to be reapplied, and the limit keeps that to a few milliseconds per [Party].
const (
	MaxProvisional = 512 // total weight of one party's acts: 512 votes, or 256 payments
	bytesPerWeight = 128 // an act weighs 1, plus 1 per this many bytes of body
)

// checkpointInterval is the minimum number of acts between checkpoints.
const checkpointInterval = 32

// backlog holds the uncommitted records and the provisional state that results
// from them. It contains acts, and all records of forked devices. No other record
// affects the state, whatever its position.
type backlog struct {
	queues   map[Party]*queue
	order    []*waiting                   // the applied records of all queues, sorted by History.Before
	deferred table.Table[record.ID, bool] // acts beyond their party's limit, which are not applied
	acts     int                          // number of uncommitted acts, including deferred ones
	numbers  usedNumbers

	checkpoint              // the state after the applied prefix of order
	earlier    []checkpoint // older checkpoints, sparser further back
	valid      int          // length of the prefix of order that is unchanged, or -1 if the log advanced
}

// queue holds one party's uncommitted records.
type queue struct {
	folded []*waiting // the earliest records; all but the last weigh less than MaxProvisional together
	weight int        // total weight of folded
	// rest holds the deferred records.
	rest []history.Ref
}

// waiting is an uncommitted record in the provisional order.
type waiting struct {
	ref    history.Ref
	weight int
	record *record.Record // nil until it is loaded
	leader history.Ref    // the leader of its batch, or 0 if it is not committed

	leftOut bool // whether it panics at its current position, and so is not applied
}

// usedNumbers indexes the records of the provisional order that are not acts. Each list is sorted like that order.
type usedNumbers map[sequenceNumber][]history.Ref

// sequenceNumber is a position in a device's chain. Only a forked device has several records there.
type sequenceNumber struct {
	device record.Key
	seq    uint64
}

// checkpoint is the committed state plus the first layered records of the
// provisional order.
type checkpoint struct {
	layered int
	layer   *Acts
	lenient *Acts // like layer, but ignoring removals; nil if there are none
}

func (p checkpoint) clone() checkpoint {
	p.layer = p.layer.clone()
	if p.lenient != nil {
		p.lenient = p.lenient.clone()
	}
	return p
}

// rebuildBacklog recomputes the backlog from the history and the committed log.
func (c *Coop) rebuildBacklog() {
	c.backlog = backlog{queues: map[Party]*queue{}, deferred: table.New[record.ID, bool](), valid: -1,
		numbers: usedNumbers{}, checkpoint: c.checkpoint}
	c.parties = parties{}
	beyond := c.h.Beyond([]history.Ref{c.log.Last()})
	c.branch.records = c.h.Len() - len(beyond)
	slices.SortFunc(beyond, c.compare)
	for _, ref := range beyond {
		c.enqueue(ref)
	}
}

// enqueueAdded enqueues the newest record. If that reveals a fork, it also
// enqueues the device's other uncommitted records, because their sequence numbers
// now matter.
func (c *Coop) enqueueAdded(ref history.Ref) {
	c.enqueue(ref)
	device := c.h.At(ref).Device
	if _, second, _ := c.h.Fork(device); second != ref {
		return
	}
	for at := c.h.TipsOf(device)[0]; at != history.None && !c.log.Committed(at); at = c.h.At(at).Prev {
		if !isAct(c.h.At(at).Kind) {
			c.enqueue(at)
		}
	}
}

// enqueue inserts an uncommitted record into the provisional order, or defers it
// if its party is over the limit.
func (c *Coop) enqueue(ref history.Ref) {
	n := c.h.At(ref)
	weight := 1
	switch {
	case isAct(n.Kind):
		c.acts++
		weight += n.BodyLen/bytesPerWeight + kindIn(n.Kind, c.committed.People.Rules).weight
	case !c.forked(n.Device):
		return
	}
	party := c.partyOf(ref)
	q := c.queues[party]
	if q == nil {
		q = &queue{}
		c.queues[party] = q
	}
	if c.frozen != nil || (q.weight >= MaxProvisional && c.h.Before(q.last().ref, ref)) {
		c.deferRecord(q, ref)
		return
	}
	w := &waiting{ref: ref, weight: weight}
	at := c.searchOrder(c.order, ref)
	c.order = slices.Insert(c.order, at, w)
	c.valid = min(c.valid, at)
	c.noteNumber(ref, true)
	q.folded = slices.Insert(q.folded, c.searchOrder(q.folded, ref), w)
	q.weight += weight
	for last := q.last(); q.weight-last.weight >= MaxProvisional; last = q.last() {
		at = c.searchOrder(c.order, last.ref)
		c.order = slices.Delete(c.order, at, at+1)
		c.noteNumber(last.ref, false)
		q.folded = q.folded[:len(q.folded)-1]
		q.weight = q.weight - last.weight
		c.deferRecord(q, last.ref)
	}
}

func (q *queue) last() *waiting { return q.folded[len(q.folded)-1] }

func (c *Coop) searchOrder(list []*waiting, ref history.Ref) int {
	at, _ := slices.BinarySearchFunc(list, ref, func(w *waiting, ref history.Ref) int { return c.compare(w.ref, ref) })
	return at
}

// noteNumber adds a record to [usedNumbers] or removes it. It ignores acts.
func (c *Coop) noteNumber(ref history.Ref, used bool) {
	n := c.h.At(ref)
	if isAct(n.Kind) {
		return
	}
	number := sequenceNumber{n.Device, n.Seq}
	refs := c.numbers[number]
	at, _ := slices.BinarySearchFunc(refs, ref, c.compare)
	switch {
	case used:
		c.numbers[number] = slices.Insert(refs, at, ref)
	case len(refs) > 1:
		c.numbers[number] = slices.Delete(refs, at, at+1)
	default:
		delete(c.numbers, number)
	}
}

func (c *Coop) deferRecord(q *queue, ref history.Ref) {
	q.rest = append(q.rest, ref)
	if n := c.h.At(ref); isAct(n.Kind) {
		c.deferred.Put(n.ID, true)
	}
}

// dequeueCommitted removes the newly committed records. It rebuilds only the
// queues that had such records and, if came reports new members, the queues of
// newcomers, whose party may have changed.
func (c *Coop) dequeueCommitted(came bool) {
	var again []history.Ref
	committed := func(w *waiting) bool { return c.log.Committed(w.ref) }
	for party, q := range c.queues {
		mayChangeParty := came && (party.Newcomers || c.committed.People.Linked(party.Person))
		if mayChangeParty || slices.ContainsFunc(q.folded, committed) || slices.ContainsFunc(q.rest, c.log.Committed) {
			delete(c.queues, party)
			again = append(again, q.rest...)
			for _, w := range q.folded {
				again = append(again, w.ref)
				c.noteNumber(w.ref, false)
				w.ref = history.None
			}
		}
	}
	c.order = slices.DeleteFunc(c.order, func(w *waiting) bool { return w.ref == history.None })
	c.valid = -1
	slices.SortFunc(again, c.compare)
	for _, ref := range again {
		if n := c.h.At(ref); isAct(n.Kind) {
			c.acts--
			c.deferred.Delete(n.ID)
		}
		if !c.log.Committed(ref) {
			c.enqueue(ref)
		}
	}
}

// applyPending updates the provisional state, starting from the last checkpoint
// before the first change. It passes fold each prefix of the order in turn.
func (c *Coop) applyPending(fold func(upTo []*waiting)) {
	if c.valid < c.layered {
		c.earlier = slices.DeleteFunc(c.earlier, func(p checkpoint) bool { return p.layered > c.valid })
		c.checkpoint = checkpoint{layer: c.committed}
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
		c.order[c.layered].leftOut = false
		fold(c.order[:c.layered+1])
	}
	c.valid = c.layered
}

// isExpendable reports whether a checkpoint is too old to be worth its memory. One
// at a multiple of 2^k is kept for 2^(k+1) records. That leaves O(log n)
// checkpoints, and makes rewinding cost a small multiple of the distance. The
// committed state is always kept.
func (c *Coop) isExpendable(p checkpoint) bool {
	return p.layered > 0 && len(c.order)-p.layered > 2*(p.layered&-p.layered)
}

// applyWaiting applies the last record of upTo to the provisional state. The first
// removal of a device starts the lenient state, by replaying all of upTo.
func (c *Coop) applyWaiting(upTo []*waiting) {
	todo := upTo[len(upTo)-1:]
	removed := c.apply(c.layer, todo[0])
	if c.lenient == nil {
		if !removed {
			return
		}
		c.lenient = c.committed.clone()
		todo = upTo
		c.lenient.People.Lenient = true
		c.work.Copies++
	}
	for _, w := range todo {
		if !w.leftOut && c.mayChangeLenient(w.ref) {
			c.apply(c.lenient, w)
		}
	}
}

// mayChangeLenient reports whether the lenient state must apply a record. Most of what an equivocating device writes
// cannot change it.
//
// That state excludes nobody for repeating a sequence number, and only ignores the later record. So a record that is
// not an act matters only to a later act with its number, which looks it up here. Higher numbers need no lookup,
// because their records follow an ancestor with that number.
func (c *Coop) mayChangeLenient(ref history.Ref) bool {
	n := c.h.At(ref)
	if !isAct(n.Kind) {
		return false
	}
	if others := c.numbers[sequenceNumber{n.Device, n.Seq}]; len(others) > 0 && c.h.Before(others[0], ref) {
		return false
	}
	return n.Seq > c.lenient.People.Slots(n.Device).LastSeq
}

// Backlogged returns an error if another act by the device would be deferred until
// it is committed. See [MaxProvisional].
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
