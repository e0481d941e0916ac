package minutes

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// Reseat returns the branch that continues after a forced change of the tellers.
func Reseat(below *Minutes, after, by history.Ref, tellers []record.Key, anchors ...record.ID) *Minutes {
	m := empty(below.h, anchors)
	m.base, m.batches = below.upTo(after)
	m.open(by, tellers).from = after
	m.Add(below.added - 1)
	return m
}

func (m *Minutes) Again() *Minutes {
	again := empty(m.h, m.ownAnchors())
	again.base = m.base
	again.hold = m.hold
	again.holdIn = m.holdIn
	again.batches = m.batches
	for k := range m.epochs {
		again.batches -= len(m.committed(k))
	}
	first := m.epochs[0]
	again.open(first.anchor, first.tellers).from = first.from
	again.Add(m.added - 1)
	return again
}

func (m *Minutes) Begun() bool {
	return m.stored > 0 || len(m.anchors) > 0 || len(m.epochs[0].handed) > 0
}

func (m *Minutes) Since(leader, unheard history.Ref) []history.Ref {
	if last := m.lastWithout(leader, unheard); last != leader {
		return m.between(leader, last)
	}
	return nil
}

func (m *Minutes) lastWithout(leader, unheard history.Ref) history.Ref {
	in, _ := m.Place(leader)
	last := leader
	for k := max(in, 0); k < len(m.epochs); k++ {
		for _, l := range m.committed(k) {
			switch {
			case m.h.InPast(unheard, l.ref):
				return last
			case !m.h.InPast(l.ref, leader) && m.epochs[k].finalWithout(l, unheard):
				last = l.ref
			}
		}
	}
	return last
}

func (e *epoch) finalWithout(l *leader, unheard history.Ref) bool {
	heard := func(b *block) bool { return e.h.InPast(unheard, b.ref) }
	return e.tellersOf(slices.DeleteFunc(slices.Clone(l.supports), heard), history.None) >= e.q
}

func (m *Minutes) Place(ref history.Ref) (epoch int, ok bool) {
	if ref == m.epochs[0].from {
		return -1, true
	}
	for k := range m.epochs {
		if slices.ContainsFunc(m.committed(k), func(l *leader) bool { return l.ref == ref }) {
			return k, true
		}
	}
	return 0, false
}

func (m *Minutes) committed(k int) []*leader {
	e := m.epochs[k]
	if k == len(m.epochs)-1 {
		return e.handed
	}
	var back []*leader
	for l := e.leaderOf(m.epochs[k+1].anchor); l != nil; l = e.predecessor(l) {
		back = append(back, l)
	}
	slices.Reverse(back)
	return back
}

func (m *Minutes) upTo(after history.Ref) (epochs []Epoch, batches int) {
	in, ok := m.Place(after)
	if !ok {
		panic("minutes: a re-seating goes on from what is not committed")
	}
	epochs, batches = slices.Clone(m.base), m.batches+1
	if in < 0 && m.base == nil {
		epochs = []Epoch{m.epochs[0].told()}
	}
	for k, e := range m.epochs {
		for _, l := range m.committed(k) {
			if k > in || (k == in && m.h.InPast(after, l.ref) && l.ref != after) {
				batches--
			}
		}
		if k <= in {
			epochs = append(epochs, e.told())
		}
	}
	return epochs, batches
}

func (m *Minutes) Hold(leader history.Ref, epoch int) (changed bool) {
	if epoch < 0 {
		leader, epoch = history.None, 0
	}
	if m.hold == leader && m.holdIn == epoch {
		return false
	}
	before := m.holdIn
	m.hold, m.holdIn = leader, epoch
	for k, e := range m.epochs {
		if k == before || k == epoch {
			e.hold = history.None
			if k == epoch {
				e.hold = leader
			}
			e.electAnew()
		}
	}
	return true
}

func (m *Minutes) Held() history.Ref { return m.hold }
