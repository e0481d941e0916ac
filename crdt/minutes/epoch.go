package minutes

import (
	"slices"

	"coop/crdt/column"
	"coop/crdt/history"
	"coop/crdt/record"
)

// block is a block of one epoch. It has no pointers, so that a cache can have it as it is.
type block struct {
	ref    history.Ref
	leads  bool // it is a leader block
	_      [3]byte
	seat   int
	round  int
	before int    // the round of prev
	top    rounds // in its past, itself too
}

// rounds has the greatest round of some blocks of each teller, by seat; 0: there is none.
type rounds [MaxTellers]int32

// leader is a leader block. Of the blocks that approve or support it, the first
// ones on each branch are kept: what has a later one in its past has those.
type leader struct {
	ref       history.Ref
	wave      int
	approvals witnesses
	supports  witnesses
	final     bool
	place     int // counted from 1 in what was handed out; 0: was not
	judged    bool
	pred      *leader // once judged
}

// wave is the leader blocks of one wave, in the order of admission.
type wave struct {
	leaders  []*leader
	approved []*leader // those that a block can ratify: one at most, unless more than f lie
}

// branch is an unforked run of one teller's blocks: of each record's past it
// holds a first part, and its rounds never fall.
type branch struct {
	no     int32  // in the history
	from   uint64 // seq of the first block
	seat   int
	blocks column.List[block]
}

// epoch counts the blocks of one list of tellers.
type epoch struct {
	h          *history.History
	before     *epoch // nil for epoch 0 and for that of a re-seating
	anchor     history.Ref
	from       history.Ref // the leader of the last batch before: the anchor, but for a re-seating
	tellers    []record.Key
	f, q       int
	waveRounds int
	branches   []*branch
	numbered   map[int32]*branch
	top        rounds
	waves      map[int]wave // see in
	kept       keptWaves

	until  record.ID     // the stored anchor of the next epoch, which alone decides; zero: none
	hold   history.Ref   // a leader to which what decides must go back; None: it need not
	last   *leader       // the final leader that decides
	handed []history.Ref // leaders, each behind the one before; it may lie in a cache

	planned bool      // the two below are up to date
	stay    int       // how many of handed are committed
	ahead   []*leader // committed after these, earliest first
}

// Quorum returns how many of so many tellers are enough.
func Quorum(m int) int { return (m+(m-1)/3)/2 + 1 }

func newEpoch(h *history.History, anchor history.Ref, tellers []record.Key) *epoch {
	m := len(tellers)
	e := &epoch{h: h, anchor: anchor, from: anchor, hold: history.None, tellers: slices.Clone(tellers),
		waves: map[int]wave{}, numbered: map[int32]*branch{}}
	e.f = (m - 1) / 3
	e.q = Quorum(m)
	switch {
	case m == 1:
		e.waveRounds = 1
	case e.f == 0:
		e.waveRounds = 2
	default:
		e.waveRounds = 3
	}
	return e
}

func (e *epoch) wave(round int) int { return (round - 1) / e.waveRounds }

func (e *epoch) leaderSeat(wave int) int { return wave % len(e.tellers) }

// lenWaves returns how many waves have begun.
func (e *epoch) numWaves() int { return (int(slices.Max(e.top[:])) + e.waveRounds - 1) / e.waveRounds }

// block returns the block that a record is, or nil. None is no record.
func (e *epoch) block(ref history.Ref) *block {
	if ref == history.None {
		return nil
	}
	br := e.numbered[e.h.Branch(ref)]
	if br == nil {
		return nil
	}
	if at := int(e.h.At(ref).Seq) - int(br.from); at >= 0 && at < br.blocks.Len() {
		return br.blocks.At(at)
	}
	return nil
}

// add counts a record if it is a block. All blocks in its past were added.
func (e *epoch) add(ref history.Ref, n history.Vertex) {
	seat := slices.Index(e.tellers, n.Device)
	prev := e.block(n.Prev)
	if seat < 0 || prev == nil && !e.begun(ref) {
		return
	}
	b := &block{ref: ref, seat: seat}
	if prev != nil {
		b.before, b.top = prev.round, prev.top
	}
	fresh := e.scanAncestors(b, n.Prev)
	b.round = e.nextRound(b.top)
	b.top[seat] = int32(b.round)
	b.leads = e.leads(b)
	e.appendBlock(b, n.Seq)
	if b.leads {
		fresh = append(fresh, e.addLeader(b))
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
	for wave := anchor.wave; wave < e.before.numWaves(); wave++ {
		for _, l := range e.before.leadersIn(wave).approved {
			if l.final && e.before.hasQuorum(l.supports, ref) && e.before.goesBack(l, anchor) {
				return true
			}
		}
	}
	return false
}

// leaderOf returns the leader block that a record is, or nil.
func (e *epoch) leaderOf(ref history.Ref) *leader {
	b := e.block(ref)
	if b == nil || !b.leads {
		return nil
	}
	all := e.leadersIn(e.wave(b.round)).leaders
	at, _ := slices.BinarySearchFunc(all, ref, func(l *leader, ref history.Ref) int { return l.ref.Compare(ref) })
	return all[at]
}

// look finds out which rounds b has in its past, and returns the leaders there that
// prev does not have, if that is a block.
func (e *epoch) scanAncestors(b *block, prev history.Ref) (fresh []*leader) {
	if b.before == 0 {
		prev = history.None
	}
	for _, br := range e.gained(prev, b.ref) {
		for i, end := e.prefix(br, prev), e.prefix(br, b.ref); i < end; i++ {
			c := br.blocks.At(i)
			b.top[br.seat] = max(b.top[br.seat], int32(c.round))
			if c.leads {
				fresh = append(fresh, e.leaderOf(c.ref))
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
	return min(max(0, int(e.h.Seen(ref, br.no))-int(br.from)+1), br.blocks.Len())
}

// nextRound returns the round of a block with these rounds in its past.
func (e *epoch) nextRound(seen rounds) int {
	slices.Sort(seen[:])
	return int(seen[len(seen)-e.q]) + 1
}

// leads reports whether b is a leader block.
func (e *epoch) leads(b *block) bool {
	wave := e.wave(b.round)
	return b.seat == e.leaderSeat(wave) && b.before <= wave*e.waveRounds
}

// lead counts a leader block.
func (e *epoch) addLeader(b *block) *leader {
	l := &leader{ref: b.ref, wave: e.wave(b.round)}
	e.waves[l.wave] = e.withLeader(e.leadersIn(l.wave), l)
	e.elect(l) // a stored anchor need not be final
	return l
}

// with returns a wave that has one more leader.
func (e *epoch) withLeader(w wave, l *leader) wave {
	if w.leaders = append(w.leaders, l); e.f == 0 {
		w.approved = w.leaders
	} else if l.approvals.tellers >= e.q {
		w.approved = append(w.approved, l)
	}
	return w
}

// place puts b at the end of its branch.
func (e *epoch) appendBlock(b *block, seq uint64) {
	no := e.h.Branch(b.ref)
	br := e.numbered[no]
	if br == nil {
		br = &branch{no: no, from: seq, seat: b.seat}
		e.branches, e.numbered[no] = append(e.branches, br), br
	}
	br.blocks.Add(*b)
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
		if b.before > l.wave*e.waveRounds { // else prev has seen no leader of that wave
			rivals = e.leadersIn(l.wave).leaders
		}
		rival := func(r *leader) bool { return r != l && r.wave == l.wave && e.h.InPast(r.ref, b.ref) }
		if e.hasQuorum(l.approvals, b.ref) || slices.ContainsFunc(rivals, rival) {
			continue
		}
		if l.approvals.add(witness{b.ref, int32(b.seat)}) && l.approvals.tellers == e.q {
			w := e.leadersIn(l.wave)
			e.waves[l.wave] = wave{w.leaders, append(w.approved, l)}
		}
	}
}

// ratifies reports whether a block ratifies l.
func (e *epoch) ratifies(ref history.Ref, l *leader) bool {
	return e.h.InPast(l.ref, ref) && (e.f == 0 || e.hasQuorum(l.approvals, ref))
}

// support notes what b supports: its prev had not passed the wave. As with approvals, what adds nothing to its past
// is not kept.
func (e *epoch) support(b, prev *block) {
	for wave := b.before / e.waveRounds; wave <= e.wave(b.round); wave++ {
		for _, l := range e.leadersIn(wave).approved {
			if e.hasQuorum(l.supports, b.ref) || !e.ratifies(b.ref, l) || prev != nil && e.ratifies(prev.ref, l) {
				continue
			}
			l.supports.add(witness{b.ref, int32(b.seat)})
			l.final = l.supports.tellers >= e.q
			e.elect(l)
		}
	}
}

// enough reports whether blocks of q tellers are in the past of ref.
func (e *epoch) hasQuorum(w witnesses, ref history.Ref) bool {
	return w.reach(e.q, func(b witness) bool { return e.h.InPast(b.ref, ref) })
}
