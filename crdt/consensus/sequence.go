package consensus

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// elect makes l the deciding leader if it is the next epoch's stored anchor or,
// without such an anchor, the final leader of the latest wave.
func (e *epoch) elect(l *leader) {
	if e.until != (record.ID{}) {
		if e.last == nil && e.h.ID(l.ref) == e.until {
			e.last = l
			e.planned = false
		}
		return
	}
	if l.final && l != e.last && e.respectsHold(l) && e.outranks(l, e.last) {
		e.last = l
		e.planned = false
	}
}

// outranks reports whether l decides the log rather than other, which may be nil. The later wave wins, and within a
// wave the smaller ID.
func (e *epoch) outranks(l, other *leader) bool {
	switch {
	case other == nil:
		return true
	case l.wave != other.wave:
		return l.wave > other.wave
	}
	return e.smaller(l, other)
}

// respectsHold reports whether l goes back to the pinned leader, or none is
// pinned.
func (e *epoch) respectsHold(l *leader) bool {
	if e.hold == history.None {
		return true
	}
	if held := e.leaderOf(e.hold); held != nil {
		return e.descendsFrom(l, held)
	}
	return e.h.InPast(e.hold, l.ref) // not a leader of this epoch, which starts from it
}

// reelect chooses the deciding leader again from all leaders.
func (e *epoch) reelect() {
	if e.until != (record.ID{}) {
		return
	}
	e.last = nil
	e.planned = false
	for wave := range e.numWaves() {
		for _, l := range e.leadersIn(wave).leaders {
			e.elect(l)
		}
	}
}

func (e *epoch) smaller(a, b *leader) bool { return e.h.ID(a.ref).Compare(e.h.ID(b.ref)) < 0 }

// plan follows predecessors from the deciding leader back to a delivered one. It
// runs on demand, because many records may arrive between two reads.
func (e *epoch) plan() {
	if e.planned {
		return
	}
	e.ahead = nil
	e.stay = 0
	e.planned = true
	l := e.last
	for ; l != nil && l.place == 0; l = e.predecessor(l) {
		e.ahead = append(e.ahead, l)
	}
	slices.Reverse(e.ahead)
	if l != nil {
		e.stay = l.place
	}
}

// markDelivered records that the batch of l, which must be e.ahead[0], was
// delivered.
func (e *epoch) markDelivered(l *leader) {
	e.handed = append(e.handed, l.ref)
	l.place = len(e.handed)
	e.ahead = e.ahead[1:]
	e.stay = l.place
}

// isReverted reports whether a delivered batch is no longer committed.
func (e *epoch) isReverted() bool {
	e.plan()
	return e.stay < len(e.handed)
}

// predecessor returns the leader that l ratifies in the latest earlier wave that
// has one, or nil. It depends only on l's ancestors, so it is cached.
func (e *epoch) predecessor(l *leader) *leader {
	for wave := l.wave - 1; wave >= 0 && !l.judged && l.pred == nil; wave-- {
		for _, c := range e.leadersIn(wave).approved {
			if e.ratifies(l.ref, c) && (l.pred == nil || e.smaller(c, l.pred)) {
				l.pred = c
			}
		}
	}
	l.judged = true
	return l.pred
}

// descendsFrom reports whether earlier is l or is reached from it through
// predecessors.
func (e *epoch) descendsFrom(l, earlier *leader) bool {
	for l != nil && l.wave > earlier.wave {
		l = e.predecessor(l)
	}
	return l == earlier
}
