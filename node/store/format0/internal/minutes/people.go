package minutes

import (
	"coop/crdt/history"
	"coop/crdt/record"
)

type Waiting struct {
	Needs  int
	Of     int
	SeenBy []record.Key
}

func (m *Minutes) Status(ref history.Ref) Waiting {
	e := m.top()
	var seen [MaxTellers]bool
	for _, br := range e.branches {
		if m.h.InPast(ref, br.blocks[len(br.blocks)-1].ref) {
			seen[br.seat] = true
		}
	}
	w := Waiting{Needs: e.q, Of: len(e.tellers)}
	for seat, t := range e.tellers {
		if seen[seat] {
			w.SeenBy = append(w.SeenBy, t)
		}
	}
	return w
}

func (m *Minutes) InBatch(ref history.Ref) int {
	if m.h.InPast(ref, m.epochs[0].from) {
		return 0
	}
	var leaders []*leader
	for k := range m.epochs {
		leaders = append(leaders, m.committed(k)...)
	}
	for i, l := range leaders {
		if m.h.InPast(ref, l.ref) {
			return m.batches - len(leaders) + i + 1
		}
	}
	return 0
}
