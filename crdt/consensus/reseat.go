package consensus

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// ForcedChange returns the branch of the log that the re-seating by starts. It continues
// from after, a leader of below that [Log.Place] must find, and has all
// records added that below has. The anchors are those stored earlier for its later
// epochs. It panics unless there are 1 to [MaxTellers] distinct tellers.
func ForcedChange(below *Log, after, by history.Ref, tellers []record.Key, anchors ...record.ID) *Log {
	m := empty(below.h, anchors)
	m.base, m.batches = below.upTo(after)
	m.openEpoch(by, tellers).from = after
	m.Add(below.added - 1)
	return m
}

// Again returns a copy of the log with the same stored anchors and no batches
// delivered.
func (m *Log) Again() *Log {
	again := empty(m.h, m.ownAnchors())
	again.base = m.base
	again.hold = m.hold
	again.holdIn = m.holdIn
	again.batches = m.batches
	for k := range m.epochs {
		again.batches -= len(m.epochs[k].handed)
	}
	first := m.epochs[0]
	again.openEpoch(first.anchor, first.tellers).from = first.from
	again.Add(m.added - 1)
	return again
}

// Begun reports whether a log started by a re-seating has ever had a batch of its
// own.
func (m *Log) Begun() bool {
	return m.stored > 0 || len(m.anchors) > 0 || len(m.epochs[0].handed) > 0
}

// Between returns the records of the batches after leader from, up to and
// including leader to, in log order. Each must be a delivered leader or the start
// of the log. The cost is proportional to the result.
func (m *Log) Between(from, to history.Ref) []history.Ref {
	var batches [][]history.Ref
	for to != from {
		in, _ := m.Place(to)
		e := m.epochs[in]
		before := e.from
		if place := e.leaderOf(to).place; place > 1 {
			before = e.handed[place-2]
		}
		batches = append(batches, m.between(before, to))
		to = before
	}
	slices.Reverse(batches)
	return slices.Concat(batches...)
}

// LastWithout returns the last leader, no earlier than the given one, that was
// final even for a node that had not seen the record unheard. Leaders that descend
// from that record form a suffix of the log, which is skipped by binary search.
func (m *Log) LastWithout(leader, unheard history.Ref) history.Ref {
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

// CommittedWithout is like [Log.LastWithout], but also finds an anchor that is not final itself.
// It was committed as the predecessor of a leader that the change of epoch then discarded.
func (m *Log) CommittedWithout(from, unheard history.Ref) history.Ref {
	last := m.LastWithout(from, unheard)
	for _, e := range m.epochs[1:] {
		if e.anchor > last && e.before.commitsWithout(e.before.leaderOf(e.anchor), unheard) {
			last = e.anchor
		}
	}
	return last
}

// commitsWithout reports whether a leader that is final without unheard leads back to l.
func (e *epoch) commitsWithout(l *leader, unheard history.Ref) bool {
	for wave := l.wave; wave < e.numWaves() && !e.h.InPast(unheard, l.ref); wave++ {
		for _, later := range e.leadersIn(wave).approved {
			if e.finalWithout(later, unheard) && e.descendsFrom(later, l) {
				return true
			}
		}
	}
	return false
}

// finalWithout reports whether l is final when blocks that descend from unheard
// are ignored.
func (e *epoch) finalWithout(l *leader, unheard history.Ref) bool {
	return l.supports.reach(e.q, func(b witness) bool { return !e.h.InPast(unheard, b.ref) })
}

// Place returns the epoch of a delivered leader, counted from this log's first, or
// -1 for the start of the log. It returns false for any other record.
func (m *Log) Place(ref history.Ref) (epoch int, ok bool) {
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

// upTo returns the epochs up to that of the leader after, and the number of
// batches with which a re-seating at that leader starts.
func (m *Log) upTo(after history.Ref) (epochs []Epoch, batches int) {
	in, ok := m.Place(after)
	if !ok {
		panic("minutes: a re-seating goes on from what is not committed")
	}
	epochs = slices.Clone(m.base)
	batches = m.batches + 1
	if in < 0 && m.base == nil {
		epochs = []Epoch{m.epochs[0].describe()}
	}
	for k, e := range m.epochs {
		for _, l := range m.epochs[k].handed {
			laterInEpoch := k == in && m.h.InPast(after, l) && l != after
			if k > in || laterInEpoch {
				batches--
			}
		}
		if k <= in {
			epochs = append(epochs, e.describe())
		}
	}
	return epochs, batches
}

// Hold pins the leader from which a re-seating continues, in the epoch that
// [Log.Place] returned. Only leaders that go back to it may then decide that
// epoch, so the old tellers cannot undo it by equivocating. [history.None] removes
// the pin. Hold reports whether the pin changed, in which case batches may be
// reverted.
func (m *Log) Hold(leader history.Ref, epoch int) (changed bool) {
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

// Held returns the leader pinned by [Log.Hold], or [history.None].
func (m *Log) Held() history.Ref { return m.hold }
