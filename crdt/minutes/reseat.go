package minutes

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// Reseat returns the minutes that go on from others behind one of their leaders,
// which Place finds, with the epoch that a re-seating begins. All that was added
// to the others is added. Anchors are those that were stored earlier of the
// epochs after it. It panics unless there are 1 to MaxTellers different tellers.
func Reseat(below *Minutes, after, by history.Ref, tellers []record.Key, anchors ...record.ID) *Minutes {
	m := empty(below.h, anchors)
	m.base, m.batches = below.upTo(after)
	m.openEpoch(by, tellers).from = after
	m.Add(below.added - 1)
	return m
}

// Again returns these minutes with no batch handed out yet, and the same anchors
// stored.
func (m *Minutes) Again() *Minutes {
	again := empty(m.h, m.ownAnchors())
	again.base, again.hold, again.holdIn, again.batches = m.base, m.hold, m.holdIn, m.batches
	for k := range m.epochs {
		again.batches -= len(m.epochs[k].handed)
	}
	first := m.epochs[0]
	again.openEpoch(first.anchor, first.tellers).from = first.from
	again.Add(m.added - 1)
	return again
}

// Begun reports whether minutes that a re-seating began have, or had, a batch of
// their own.
func (m *Minutes) Begun() bool {
	return m.stored > 0 || len(m.anchors) > 0 || len(m.epochs[0].handed) > 0
}

// Between returns the records of the batches behind one leader up to another, in their order. Both were handed out, or
// are where the minutes begin. It costs what it returns.
func (m *Minutes) Between(from, to history.Ref) []history.Ref {
	var batches [][]history.Ref
	for to != from {
		in, _ := m.Place(to)
		e := m.epochs[in]
		before := e.from
		if place := e.leaderOf(to).place; place > 1 {
			before = e.handed[place-2]
		}
		batches, to = append(batches, m.between(before, to)), before
	}
	slices.Reverse(batches)
	return slices.Concat(batches...)
}

// LastWithout returns the last leader, from this one on, that was final also for those
// who had not heard of a record. Once a leader has that in its past, so have all after
// it: it costs little where those are many.
func (m *Minutes) LastWithout(leader, unheard history.Ref) history.Ref {
	for k := len(m.epochs) - 1; k >= 0; k-- {
		if m.h.InPast(unheard, m.epochs[k].anchor) {
			continue
		}
		all := m.epochs[k].handed
		heard := m.firstWith(unheard, all)
		for _, l := range slices.Backward(all[:heard]) {
			switch {
			case m.h.InPast(l, leader):
				return leader
			case m.epochs[k].finalWithout(m.epochs[k].leaderOf(l), unheard):
				return l
			}
		}
	}
	return leader
}

// finalWithout reports whether a leader is final by those blocks alone that do not
// have a record in their past.
func (e *epoch) finalWithout(l *leader, unheard history.Ref) bool {
	return l.supports.reach(e.q, func(b witness) bool { return !e.h.InPast(unheard, b.ref) })
}

// Place finds a leader among those of the batches that were handed out: in which
// epoch, counted from the one in which these minutes begin. Their beginning is
// before them all, -1.
func (m *Minutes) Place(ref history.Ref) (epoch int, ok bool) {
	if ref == m.epochs[0].from {
		return -1, true
	}
	for k, e := range m.epochs {
		if l := e.leaderOf(ref); l != nil && l.place > 0 {
			return k, true
		}
	}
	return 0, false
}

// upTo returns the epochs up to the one in which a leader is, and how many
// batches there are for one who goes on from it with a re-seating.
func (m *Minutes) upTo(after history.Ref) (epochs []Epoch, batches int) {
	in, ok := m.Place(after)
	if !ok {
		panic("minutes: a re-seating goes on from what is not committed")
	}
	epochs, batches = slices.Clone(m.base), m.batches+1
	if in < 0 && m.base == nil {
		epochs = []Epoch{m.epochs[0].describe()}
	}
	for k, e := range m.epochs {
		for _, l := range m.epochs[k].handed {
			if k > in || k == in && m.h.InPast(after, l) && l != after {
				batches--
			}
		}
		if k <= in {
			epochs = append(epochs, e.describe())
		}
	}
	return epochs, batches
}

// Hold lets only those leaders of an epoch decide that go back to this one, from
// which a re-seating goes on; see Place. So old tellers can fork no more behind
// its back. None holds nothing. It reports whether this is new: then something
// may be taken back.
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
			e.reelect()
		}
	}
	return true
}

// Held returns what Hold holds, or None.
func (m *Minutes) Held() history.Ref { return m.hold }
