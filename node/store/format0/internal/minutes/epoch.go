package minutes

import (
	"slices"
	"sort"

	"coop/crdt/history"
	"coop/crdt/record"
)

// block is a teller's record, with its round.
type block struct {
	ref    history.Ref
	seat   int
	round  int
	before int
	branch int
	at     int
	seen   []int
	leads  *leader
}

// leader is a block that orders its causal history once it is final.
type leader struct {
	*block
	wave      int
	approvals []*block
	supports  []*block
	final     bool
	place     int
	judged    bool
	pred      *leader
}

type branch struct {
	seat   int
	blocks []*block
}

// epoch is a stretch of the log with one set of tellers.
type epoch struct {
	h        *history.History
	before   *epoch
	anchor   history.Ref
	from     history.Ref
	tellers  []record.Key
	f, q     int
	lenWave  int
	blocks   map[history.Ref]*block
	branches []*branch
	waves    [][]*leader

	until  record.ID
	hold   history.Ref
	last   *leader
	handed []*leader

	planned bool
	stay    int
	ahead   []*leader
}

func newEpoch(h *history.History, anchor history.Ref, tellers []record.Key) *epoch {
	m := len(tellers)
	e := &epoch{h: h, anchor: anchor, from: anchor, hold: history.None, tellers: slices.Clone(tellers),
		blocks: map[history.Ref]*block{}}
	e.f = (m - 1) / 3
	e.q = (m+e.f)/2 + 1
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

func (e *epoch) add(ref history.Ref, n history.Vertex) {
	seat := slices.Index(e.tellers, n.Device)
	prev := e.blocks[n.Prev]
	if seat < 0 || (prev == nil && !e.begun(ref)) {
		return
	}
	b := &block{ref: ref, seat: seat}
	if prev != nil {
		b.before = prev.round
	}
	fresh := e.look(b, prev)
	b.round = e.nextRound(func(i int) int { return b.seen[i] })
	if l := e.lead(b); l != nil {
		fresh = append(fresh, l)
	}
	e.place(b, prev)
	e.approve(b, fresh)
	e.support(b)
}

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
	for _, wave := range e.before.waves[anchor.wave:] {
		for _, l := range wave {
			if l.final && e.before.tellersOf(l.supports, ref) >= e.before.q && e.before.goesBack(l, anchor) {
				return true
			}
		}
	}
	return false
}

func (e *epoch) leaderOf(ref history.Ref) *leader {
	if b := e.blocks[ref]; b != nil {
		return b.leads
	}
	return nil
}

func (e *epoch) look(b, prev *block) []*leader {
	var fresh []*leader
	b.seen = make([]int, len(e.branches))
	for i, br := range e.branches {
		from := 0
		if prev != nil && i < len(prev.seen) {
			from = prev.seen[i]
		}
		b.seen[i] = from + e.prefix(br.blocks[from:], b.ref)
		for _, c := range br.blocks[from:b.seen[i]] {
			if c.leads != nil {
				fresh = append(fresh, c.leads)
			}
		}
	}
	return fresh
}

func (e *epoch) prefix(blocks []*block, ref history.Ref) int {
	reach := 1
	for reach <= len(blocks) && e.h.InPast(blocks[reach-1].ref, ref) {
		reach *= 2
	}
	low := reach / 2
	rest := blocks[low:min(reach, len(blocks))]
	return low + sort.Search(len(rest), func(i int) bool { return !e.h.InPast(rest[i].ref, ref) })
}

func (e *epoch) rounds(count func(branch int) int) []int {
	greatest := make([]int, len(e.tellers))
	for i, br := range e.branches {
		if n := count(i); n > 0 {
			greatest[br.seat] = max(greatest[br.seat], br.blocks[n-1].round)
		}
	}
	return greatest
}

func (e *epoch) nextRound(count func(branch int) int) int {
	rounds := e.rounds(count)
	slices.Sort(rounds)
	return rounds[len(rounds)-e.q] + 1
}

func (e *epoch) lead(b *block) *leader {
	wave := e.wave(b.round)
	for len(e.waves) <= wave {
		e.waves = append(e.waves, nil)
	}
	if b.seat != e.leaderSeat(wave) || b.before > wave*e.lenWave {
		return nil
	}
	l := &leader{block: b, wave: wave}
	b.leads = l
	e.waves[wave] = append(e.waves[wave], l)
	return l
}

func (e *epoch) place(b, prev *block) {
	b.branch = len(e.branches)
	if prev != nil && prev.at == len(e.branches[prev.branch].blocks)-1 {
		b.branch, b.at = prev.branch, prev.at+1
	} else {
		e.branches = append(e.branches, &branch{seat: b.seat})
	}
	e.branches[b.branch].blocks = append(e.branches[b.branch].blocks, b)
	e.blocks[b.ref] = b
}

func (e *epoch) approve(b *block, fresh []*leader) {
	for _, l := range fresh {
		rival := func(r *leader) bool { return r != l && e.h.InPast(r.ref, b.ref) }
		if !slices.ContainsFunc(e.waves[l.wave], rival) {
			l.approvals = append(l.approvals, b)
		}
	}
}

func (e *epoch) ratifies(ref history.Ref, l *leader) bool {
	return e.h.InPast(l.ref, ref) && (e.f == 0 || e.tellersOf(l.approvals, ref) >= e.q)
}

func (e *epoch) support(b *block) {
	for wave := b.before / e.lenWave; wave <= e.wave(b.round); wave++ {
		for _, l := range e.waves[wave] {
			earlier := func(s *block) bool { return s.seat == b.seat && e.h.InPast(s.ref, b.ref) }
			if e.ratifies(b.ref, l) && !slices.ContainsFunc(l.supports, earlier) {
				l.supports = append(l.supports, b)
				l.final = l.final || e.tellersOf(l.supports, history.None) >= e.q
			}
			e.elect(l)
		}
	}
}

func (e *epoch) tellersOf(blocks []*block, ref history.Ref) int {
	var seats [MaxTellers]bool
	n := 0
	for _, b := range blocks {
		if !seats[b.seat] && (ref == history.None || e.h.InPast(b.ref, ref)) {
			seats[b.seat] = true
			n++
		}
	}
	return n
}
