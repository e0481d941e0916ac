package minutes

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

func (e *epoch) elect(l *leader) {
	if e.until != (record.ID{}) {
		if e.last == nil && e.h.ID(l.ref) == e.until {
			e.last, e.planned = l, false
		}
		return
	}
	if l.final && l != e.last && e.holds(l) && (e.last == nil || l.wave > e.last.wave ||
		(l.wave == e.last.wave && e.smaller(l, e.last))) {
		e.last, e.planned = l, false
	}
}

func (e *epoch) holds(l *leader) bool {
	if e.hold == history.None {
		return true
	}
	if held := e.leaderOf(e.hold); held != nil {
		return e.goesBack(l, held)
	}
	return e.h.InPast(e.hold, l.ref)
}

func (e *epoch) electAnew() {
	if e.until != (record.ID{}) {
		return
	}
	e.last, e.planned = nil, false
	for _, wave := range e.waves {
		for _, l := range wave {
			e.elect(l)
		}
	}
}

func (e *epoch) smaller(a, b *leader) bool { return e.h.ID(a.ref).Compare(e.h.ID(b.ref)) < 0 }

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

func (e *epoch) hand(l *leader) {
	e.handed = append(e.handed, l)
	l.place = len(e.handed)
	e.ahead, e.stay = e.ahead[1:], l.place
}

func (e *epoch) brokenOff() bool {
	e.plan()
	return e.stay < len(e.handed)
}

func (e *epoch) predecessor(l *leader) *leader {
	for wave := l.wave - 1; wave >= 0 && !l.judged && l.pred == nil; wave-- {
		for _, c := range e.waves[wave] {
			if e.ratifies(l.ref, c) && (l.pred == nil || e.smaller(c, l.pred)) {
				l.pred = c
			}
		}
	}
	l.judged = true
	return l.pred
}

func (e *epoch) goesBack(l, earlier *leader) bool {
	for l != nil && l.wave > earlier.wave {
		l = e.predecessor(l)
	}
	return l == earlier
}
