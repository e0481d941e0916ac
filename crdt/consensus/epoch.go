package consensus

import (
	"slices"

	"coop/crdt/column"
	"coop/crdt/history"
	"coop/crdt/record"
)

// block is a teller's record within one epoch. It has no pointers, so that a cache
// can be used in place.
type block struct {
	ref    history.Ref
	leads  bool // whether it is a leader block
	_      [3]byte
	seat   int
	round  int
	before int    // the round of the device's previous record
	top    rounds // the highest rounds among its ancestors and itself
}

// rounds holds the highest round of each teller, by seat, or 0 for none.
type rounds [MaxTellers]int32

// leader is a leader block. Only the first approving and supporting blocks of each
// chain branch are kept, because any descendant of a later one also descends from
// those.
type leader struct {
	ref       history.Ref
	wave      int
	approvals witnesses
	supports  witnesses
	final     bool
	place     int // position among the delivered leaders, from 1, or 0 if undelivered
	judged    bool
	pred      *leader // the predecessor; valid once judged is set
}

// wave holds the leader blocks of one wave, in order of admission.
type wave struct {
	leaders  []*leader
	approved []*leader // those that can be ratified: at most one, unless more than f tellers equivocate
}

// branch is an unforked run of one teller's blocks. The ancestors of any record
// include a prefix of it, and its rounds never decrease.
type branch struct {
	no     int32  // the branch's number in the history
	from   uint64 // sequence number of the first block
	seat   int
	blocks column.List[block]
}

// epoch tracks the blocks of one list of tellers.
type epoch struct {
	h          *history.History
	before     *epoch // the previous epoch; nil for epoch 0 and after a forced change
	anchor     history.Ref
	from       history.Ref // the last leader before the epoch: the anchor, except after a forced change
	tellers    []record.Key
	f, q       int
	waveRounds int
	branches   []*branch
	numbered   map[int32]*branch
	top        rounds
	waves      map[int]wave // read through leadersIn, which loads cached waves
	kept       keptWaves

	until  record.ID     // the next epoch's stored anchor, which overrides finality, or zero
	hold   history.Ref   // a leader from which the deciding leader must descend, or None
	last   *leader       // the deciding leader, from which the committed sequence follows
	handed []history.Ref // the delivered leaders, in order; may point into a cache

	planned bool      // whether stay and ahead are up to date
	stay    int       // length of the prefix of handed that is still committed
	ahead   []*leader // committed leaders after that prefix, earliest first
}

// Quorum returns the quorum size q for m tellers.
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

// numWaves returns the number of waves that have started.
func (e *epoch) numWaves() int { return (int(slices.Max(e.top[:])) + e.waveRounds - 1) / e.waveRounds }

// block returns the block for a record, or nil if it is not one or ref is None.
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

// add processes a record if it is a block of this epoch. All blocks among its
// ancestors must have been added.
func (e *epoch) add(ref history.Ref, n history.Vertex) {
	seat := slices.Index(e.tellers, n.Device)
	prev := e.block(n.Prev)
	if seat < 0 || (prev == nil && !e.begun(ref)) {
		return
	}
	b := &block{ref: ref, seat: seat}
	if prev != nil {
		b.before = prev.round
		b.top = prev.top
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

// begun reports whether a record's ancestors prove that the epoch had started.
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
			if l.final && e.before.hasQuorum(l.supports, ref) && e.before.descendsFrom(l, anchor) {
				return true
			}
		}
	}
	return false
}

// leaderOf returns the leader for a record, or nil if it is not a leader block.
func (e *epoch) leaderOf(ref history.Ref) *leader {
	b := e.block(ref)
	if b == nil || !b.leads {
		return nil
	}
	all := e.leadersIn(e.wave(b.round)).leaders
	at, _ := slices.BinarySearchFunc(all, ref, func(l *leader, ref history.Ref) int { return l.ref.Compare(ref) })
	return all[at]
}

// scanAncestors updates b.top from b's ancestors. It returns the leaders among
// them that prev had not seen, or all of them if prev is not a block.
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

// gained returns the branches on which ref may have seen more than prev. If there
// are few branches, it returns them all, which is cheaper than comparing.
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

// prefix returns how many of a branch's blocks are ancestors of ref.
func (e *epoch) prefix(br *branch, ref history.Ref) int {
	return min(max(0, int(e.h.Seen(ref, br.no))-int(br.from)+1), br.blocks.Len())
}

// nextRound returns the round of a block whose ancestors have the given rounds.
func (e *epoch) nextRound(seen rounds) int {
	slices.Sort(seen[:])
	return int(seen[len(seen)-e.q]) + 1
}

// leads reports whether b is a leader block.
func (e *epoch) leads(b *block) bool {
	wave := e.wave(b.round)
	return b.seat == e.leaderSeat(wave) && b.before <= wave*e.waveRounds
}

// addLeader registers b as a leader block of its wave.
func (e *epoch) addLeader(b *block) *leader {
	l := &leader{ref: b.ref, wave: e.wave(b.round)}
	e.waves[l.wave] = e.withLeader(e.leadersIn(l.wave), l)
	e.elect(l) // a stored anchor need not be final
	return l
}

// withLeader returns w with l added.
func (e *epoch) withLeader(w wave, l *leader) wave {
	w.leaders = append(w.leaders, l)
	if e.f == 0 {
		w.approved = w.leaders
	} else if l.approvals.tellers >= e.q {
		w.approved = append(w.approved, l)
	}
	return w
}

// appendBlock appends b to its branch.
func (e *epoch) appendBlock(b *block, seq uint64) {
	no := e.h.Branch(b.ref)
	br := e.numbered[no]
	if br == nil {
		br = &branch{no: no, from: seq, seat: b.seat}
		e.branches = append(e.branches, br)
		e.numbered[no] = br
	}
	br.blocks.Add(*b)
	e.top[b.seat] = max(e.top[b.seat], int32(b.round))
}

// approve records which of the fresh leaders b approves. They are the ones that b
// is the first on its branch to see. If b's ancestors already hold a quorum of
// approvals, so do those of all its descendants, and its own is not stored.
func (e *epoch) approve(b *block, fresh []*leader) {
	if e.f == 0 {
		return
	}
	slices.SortStableFunc(fresh, func(a, b *leader) int { return a.wave - b.wave })
	for i, l := range fresh {
		rivals := fresh[max(i-1, 0):min(i+2, len(fresh))]
		if b.before > l.wave*e.waveRounds { // otherwise prev has seen no leader of that wave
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

// support records the leaders that b supports, in the waves that prev had not
// finished. As in approve, support that adds nothing to that of b's ancestors is
// not stored.
func (e *epoch) support(b, prev *block) {
	for wave := b.before / e.waveRounds; wave <= e.wave(b.round); wave++ {
		for _, l := range e.leadersIn(wave).approved {
			if e.hasQuorum(l.supports, b.ref) {
				continue
			}
			firstToRatify := e.ratifies(b.ref, l) && (prev == nil || !e.ratifies(prev.ref, l))
			if !firstToRatify {
				continue
			}
			l.supports.add(witness{b.ref, int32(b.seat)})
			l.final = l.supports.tellers >= e.q
			e.elect(l)
		}
	}
}

// hasQuorum reports whether the ancestors of ref include witnesses from q tellers.
func (e *epoch) hasQuorum(w witnesses, ref history.Ref) bool {
	return w.reach(e.q, func(b witness) bool { return e.h.InPast(b.ref, ref) })
}
