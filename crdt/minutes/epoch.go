package minutes

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// block is a block of one epoch.
type block struct {
	ref    history.Ref
	seat   int
	round  int
	before int    // the round of prev
	top    rounds // in its past, itself too
	leads  *leader
}

// rounds has the greatest round of some blocks of each teller, by seat; 0: there is none.
type rounds [MaxTellers]int32

// leader is a leader block. Of the blocks that approve or support it, the first
// ones on each branch are kept: what has a later one in its past has those.
type leader struct {
	*block
	wave      int
	approvals witnesses
	supports  witnesses
	final     bool
	place     int // counted from 1 in what was handed out; 0: was not
	judged    bool
	pred      *leader // once judged
}

// branch is an unforked run of one teller's blocks: of each record's past it
// holds a first part, and its rounds never fall.
type branch struct {
	no     int32  // in the history
	from   uint64 // seq of the first block
	seat   int
	blocks []*block
}

// epoch counts the blocks of one list of tellers.
type epoch struct {
	h        *history.History
	before   *epoch // nil for epoch 0 and for that of a re-seating
	anchor   history.Ref
	from     history.Ref // the leader of the last batch before: the anchor, but for a re-seating
	tellers  []record.Key
	f, q     int
	lenWave  int
	blocks   map[history.Ref]*block
	branches []*branch
	numbered map[int32]*branch
	top      rounds
	waves    [][]*leader
	approved [][]*leader // by wave, those that a block can ratify: one at most, unless more than f lie

	until  record.ID   // the stored anchor of the next epoch, which alone decides; zero: none
	hold   history.Ref // a leader to which what decides must go back; None: it need not
	last   *leader     // the final leader that decides
	handed []*leader

	planned bool      // the two below are up to date
	stay    int       // how many of handed are committed
	ahead   []*leader // committed after these, earliest first
}

// Quorum returns how many of so many tellers are enough.
func Quorum(m int) int { return (m+(m-1)/3)/2 + 1 }

func newEpoch(h *history.History, anchor history.Ref, tellers []record.Key) *epoch {
	m := len(tellers)
	e := &epoch{h: h, anchor: anchor, from: anchor, hold: history.None, tellers: slices.Clone(tellers),
		blocks: map[history.Ref]*block{}, numbered: map[int32]*branch{}}
	e.f = (m - 1) / 3
	e.q = Quorum(m)
	switch {
	case m == 1:
		e.lenWave = 1
	case e.f == 0:
		e.lenWave = 2
	default:
		e.lenWave = 3
	}
	return e
}

func (e *epoch) wave(round int) int { return (round - 1) / e.lenWave }

func (e *epoch) leaderSeat(wave int) int { return wave % len(e.tellers) }

// add counts a record if it is a block. All blocks in its past were added.
func (e *epoch) add(ref history.Ref, n history.Vertex) {
	seat := slices.Index(e.tellers, n.Device)
	prev := e.blocks[n.Prev]
	if seat < 0 || prev == nil && !e.begun(ref) {
		return
	}
	b := &block{ref: ref, seat: seat}
	if prev != nil {
		b.before, b.top = prev.round, prev.top
	}
	fresh := e.look(b, n.Prev)
	b.round = e.nextRound(b.top)
	b.top[seat] = int32(b.round)
	e.place(b, n.Seq)
	if l := e.lead(b); l != nil {
		fresh = append(fresh, l)
	}
	e.approve(b, fresh)
	e.support(b, prev)
}

// begun reports whether the past of a record shows that the epoch had begun
// before it.
func (e *epoch) begun(ref history.Ref) bool {
	if ref <= e.anchor || !e.h.InPast(e.anchor, ref) {
		return false
	}
	if e.before == nil {
		return true
	}
	anchor := e.before.leaderOf(e.anchor)
	if anchor == nil {
		return false
	}
	for _, wave := range e.before.approved[anchor.wave:] {
		for _, l := range wave {
			if l.final && e.before.enough(l.supports, ref) && e.before.goesBack(l, anchor) {
				return true
			}
		}
	}
	return false
}

// leaderOf returns the leader block that a record is, or nil.
func (e *epoch) leaderOf(ref history.Ref) *leader {
	if b := e.blocks[ref]; b != nil {
		return b.leads
	}
	return nil
}

// look finds out which rounds b has in its past, and returns the leaders there that
// prev does not have, if that is a block.
func (e *epoch) look(b *block, prev history.Ref) (fresh []*leader) {
	if b.before == 0 {
		prev = history.None
	}
	for _, br := range e.gained(prev, b.ref) {
		for _, c := range br.blocks[e.prefix(br, prev):e.prefix(br, b.ref)] {
			b.top[br.seat] = max(b.top[br.seat], int32(c.round))
			if c.leads != nil {
				fresh = append(fresh, c.leads)
			}
		}
	}
	return fresh
}

// gained returns the branches of which a record may have seen more than prev: all, where they are few.
func (e *epoch) gained(prev, ref history.Ref) (some []*branch) {
	if len(e.branches) <= MaxTellers {
		return e.branches
	}
	for _, no := range e.h.Gained(prev, ref) {
		if br := e.numbered[no]; br != nil {
			some = append(some, br)
		}
	}
	return some
}

// prefix returns how many of the blocks of a branch are in the past of ref.
func (e *epoch) prefix(br *branch, ref history.Ref) int {
	return min(max(0, int(e.h.Seen(ref, br.no))-int(br.from)+1), len(br.blocks))
}

// nextRound returns the round of a block with these rounds in its past.
func (e *epoch) nextRound(seen rounds) int {
	slices.Sort(seen[:])
	return int(seen[len(seen)-e.q]) + 1
}

// lead makes b a leader block if it is one.
func (e *epoch) lead(b *block) *leader {
	wave := e.wave(b.round)
	for len(e.waves) <= wave {
		e.waves, e.approved = append(e.waves, nil), append(e.approved, nil)
	}
	if b.seat != e.leaderSeat(wave) || b.before > wave*e.lenWave {
		return nil
	}
	l := &leader{block: b, wave: wave}
	b.leads = l
	e.waves[wave] = append(e.waves[wave], l)
	if e.f == 0 {
		e.approved[wave] = e.waves[wave]
	}
	e.elect(l) // a stored anchor need not be final
	return l
}

// place puts b at the end of its branch.
func (e *epoch) place(b *block, seq uint64) {
	no := e.h.Branch(b.ref)
	br := e.numbered[no]
	if br == nil {
		br = &branch{no: no, from: seq, seat: b.seat}
		e.branches, e.numbered[no] = append(e.branches, br), br
	}
	br.blocks, e.blocks[b.ref] = append(br.blocks, b), b
	e.top[b.seat] = max(e.top[b.seat], int32(b.round))
}

// approve notes which of the leaders that b is the first of its branch to see it approves. Where its past has
// enough approvals, so has all that sees b: its own is not kept.
func (e *epoch) approve(b *block, fresh []*leader) {
	if e.f == 0 {
		return
	}
	slices.SortStableFunc(fresh, func(a, b *leader) int { return a.wave - b.wave })
	for i, l := range fresh {
		rivals := fresh[max(i-1, 0):min(i+2, len(fresh))]
		if b.before > l.wave*e.lenWave { // else prev has seen no leader of that wave
			rivals = e.waves[l.wave]
		}
		rival := func(r *leader) bool { return r != l && r.wave == l.wave && e.h.InPast(r.ref, b.ref) }
		if e.enough(l.approvals, b.ref) || slices.ContainsFunc(rivals, rival) {
			continue
		}
		if l.approvals.add(b) && l.approvals.tellers == e.q {
			e.approved[l.wave] = append(e.approved[l.wave], l)
		}
	}
}

// ratifies reports whether a block ratifies l.
func (e *epoch) ratifies(ref history.Ref, l *leader) bool {
	return e.h.InPast(l.ref, ref) && (e.f == 0 || e.enough(l.approvals, ref))
}

// support notes what b supports: its prev had not passed the wave. As with approvals, what adds nothing to its past
// is not kept.
func (e *epoch) support(b, prev *block) {
	for wave := b.before / e.lenWave; wave <= e.wave(b.round); wave++ {
		for _, l := range e.approved[wave] {
			if e.enough(l.supports, b.ref) || !e.ratifies(b.ref, l) || prev != nil && e.ratifies(prev.ref, l) {
				continue
			}
			l.supports.add(b)
			l.final = l.supports.tellers >= e.q
			e.elect(l)
		}
	}
}

// enough reports whether blocks of q tellers are in the past of ref.
func (e *epoch) enough(w witnesses, ref history.Ref) bool {
	return w.reach(e.q, func(b *block) bool { return e.h.InPast(b.ref, ref) })
}
