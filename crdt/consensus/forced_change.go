package consensus

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// ForcedChange returns the branch of the log that the forced change by starts. It continues
// from after, a leader of below that [Log.Place] must find, and has all
// records added that below has. The anchors are those stored earlier for its later
// epochs. It panics unless there are 1 to [MaxTellers] distinct tellers.
func ForcedChange(below *Log, after, by history.Ref, tellers []record.Key, anchors ...record.ID) *Log {
	l := empty(below.h, anchors)
	l.base, l.batches = below.upTo(after)
	l.openEpoch(by, tellers).from = after
	l.Add(below.added - 1)
	return l
}

// Again returns a copy of the log with the same stored anchors and no batches
// delivered.
func (l *Log) Again() *Log {
	again := empty(l.h, l.ownAnchors())
	again.base = l.base
	again.hold = l.hold
	again.holdIn = l.holdIn
	again.batches = l.batches
	for k := range l.epochs {
		again.batches -= len(l.epochs[k].handed)
	}
	first := l.epochs[0]
	again.openEpoch(first.anchor, first.tellers).from = first.from
	again.Add(l.added - 1)
	return again
}

// Begun reports whether a log started by a forced change has ever had a batch of its
// own.
func (l *Log) Begun() bool {
	return l.stored > 0 || len(l.anchors) > 0 || len(l.epochs[0].handed) > 0
}

// Between returns the records of the batches after leader from, up to and
// including leader to, in log order. Each must be a delivered leader or the start
// of the log. The cost is proportional to the result.
func (l *Log) Between(from, to history.Ref) []history.Ref {
	var batches [][]history.Ref
	for to != from {
		in, _ := l.Place(to)
		e := l.epochs[in]
		before := e.from
		if place := e.leaderOf(to).place; place > 1 {
			before = e.handed[place-2]
		}
		batches = append(batches, l.between(before, to))
		to = before
	}
	slices.Reverse(batches)
	return slices.Concat(batches...)
}

// LastWithout returns the last leader, no earlier than the given one, that was
// final even for a node that had not seen the record unheard. Leaders that descend
// from that record form a suffix of the log, which is skipped by binary search.
func (l *Log) LastWithout(leader, unheard history.Ref) history.Ref {
	for k := len(l.epochs) - 1; k >= 0; k-- {
		if l.h.InPast(unheard, l.epochs[k].anchor) {
			continue
		}
		all := l.epochs[k].handed
		heard := l.firstWith(unheard, all)
		for _, ref := range slices.Backward(all[:heard]) {
			switch {
			case l.h.InPast(ref, leader):
				return leader
			case l.epochs[k].finalWithout(l.epochs[k].leaderOf(ref), unheard):
				return ref
			}
		}
	}
	return leader
}

// CommittedWithout is like [Log.LastWithout], but also finds an anchor that is not final itself.
// It was committed as the predecessor of a leader that the change of epoch then discarded.
func (l *Log) CommittedWithout(from, unheard history.Ref) history.Ref {
	last := l.LastWithout(from, unheard)
	for _, e := range l.epochs[1:] {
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
func (l *Log) Place(ref history.Ref) (epoch int, ok bool) {
	if ref == l.epochs[0].from {
		return -1, true
	}
	for k, e := range l.epochs {
		if l := e.leaderOf(ref); l != nil && l.place > 0 {
			return k, true
		}
	}
	return 0, false
}

// upTo returns the epochs up to that of the leader after, and the number of
// batches with which a forced change at that leader starts.
func (l *Log) upTo(after history.Ref) (epochs []Epoch, batches int) {
	in, ok := l.Place(after)
	if !ok {
		panic("minutes: a re-seating goes on from what is not committed")
	}
	epochs = slices.Clone(l.base)
	batches = l.batches + 1
	if in < 0 && l.base == nil {
		epochs = []Epoch{l.epochs[0].describe()}
	}
	for k, e := range l.epochs {
		for _, ref := range l.epochs[k].handed {
			laterInEpoch := k == in && l.h.InPast(after, ref) && ref != after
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

// Hold pins the leader from which a forced change continues, in the epoch that
// [Log.Place] returned. Only leaders that go back to it may then decide that
// epoch, so the old tellers cannot undo it by equivocating. [history.None] removes
// the pin. Hold reports whether the pin changed, in which case batches may be
// reverted.
func (l *Log) Hold(leader history.Ref, epoch int) (changed bool) {
	if epoch < 0 {
		leader, epoch = history.None, 0
	}
	if l.hold == leader && l.holdIn == epoch {
		return false
	}
	before := l.holdIn
	l.hold, l.holdIn = leader, epoch
	for k, e := range l.epochs {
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
func (l *Log) Held() history.Ref { return l.hold }
