package consensus

import "coop/crdt/history"

// A Verdict is what an epoch has concluded about one block.
type Verdict struct {
	Round, Wave  int
	Leads, Final bool
	Ratifies     []history.Ref // leader blocks
	LeadsBackTo  []history.Ref // for a leader block, itself and its chain of predecessors
}

// Verdicts returns the verdict on each block of each epoch.
func (l *Log) Verdicts() (all []map[history.Ref]Verdict) {
	for _, e := range l.epochs {
		verdicts := map[history.Ref]Verdict{}
		for ref := range history.Ref(e.h.Len()) {
			if b := e.block(ref); b != nil {
				verdicts[ref] = e.verdict(b)
			}
		}
		all = append(all, verdicts)
	}
	return all
}

func (e *epoch) verdict(b *block) Verdict {
	own := e.leaderOf(b.ref)
	v := Verdict{Round: b.round, Wave: e.wave(b.round), Leads: b.leads, Final: b.leads && own.final}
	for wave := range e.numWaves() {
		for _, l := range e.leadersIn(wave).leaders {
			if e.ratifies(b.ref, l) {
				v.Ratifies = append(v.Ratifies, l.ref)
			}
			if b.leads && e.descendsFrom(own, l) {
				v.LeadsBackTo = append(v.LeadsBackTo, l.ref)
			}
		}
	}
	return v
}
