package consensus_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"coop/crdt/consensus"
	"coop/crdt/history"
	"coop/internal/lab/tier"
)

// An argument checks the steps of docs/internals/safety.md against the verdicts of the real code.
type argument struct {
	failed         map[int]uint64 // for each step that failed, a seed
	finals, rivals int            // how often steps 3 and 2 had something to show
}

func (a *argument) check(t *testing.T, w *world) {
	holds := func(step int, ok bool) {
		if !ok {
			a.failed[step] = w.seed
		}
	}
	f, signed := newTellerMachine(t, w.tellers), w.sign(t)
	var earlier []map[history.Ref]consensus.Verdict
	for n, i := range w.shuffled(w.full(), rand.New(rand.NewPCG(w.seed, 7))) {
		if f.add(signed[i], i); n%20 != 0 && n != len(signed)-1 {
			continue
		}
		now := f.l.Verdicts()
		for epoch := range min(len(earlier), len(now)) {
			for ref, was := range earlier[epoch] {
				was.Final = was.Final || now[epoch][ref].Final
				holds(1, reflect.DeepEqual(was, now[epoch][ref]))
			}
		}
		earlier = now
	}
	for _, verdicts := range earlier {
		ratified := map[int]history.Ref{} // by wave
		for ref, b := range verdicts {
			for _, l := range b.Ratifies {
				rival, has := ratified[verdicts[l].Wave]
				holds(2, !has || rival == l)
				ratified[verdicts[l].Wave] = l
			}
			for other, o := range verdicts {
				if f.h.InPast(other, ref) {
					lost := func(l history.Ref) bool { return !slices.Contains(b.Ratifies, l) }
					holds(1, b.Round >= o.Round && !slices.ContainsFunc(o.Ratifies, lost))
				}
				if o.Final && o.Wave < b.Wave {
					a.finals++
					holds(3, slices.Contains(b.Ratifies, other))
					holds(4, !b.Leads || slices.Contains(b.LeadsBackTo, other))
				}
				if o.Leads && b.Leads && o.Wave == b.Wave && other < ref {
					a.rivals++
				}
			}
		}
	}
	holds(5, f.rollbacks == 0)
}

func TestStepsOfTheSafetyArgumentHold(t *testing.T) {
	tier.Long(t)
	for m := 4; m <= consensus.MaxTellers; m++ {
		a := argument{failed: map[int]uint64{}}
		for seed := range uint64(40) {
			a.check(t, newWorld(plan{tellers: m, devices: m, lying: faults(m), records: 30 + 15*m, changing: seed%4 == 0}, seed))
		}
		for step, seed := range a.failed {
			t.Errorf("%d tellers, seed %d: step %d fails", m, seed, step)
		}
		if a.finals == 0 || a.rivals == 0 {
			t.Errorf("%d tellers: %d blocks after a final leader and %d rival leaders; want some of each", m, a.finals, a.rivals)
		}
	}
}

// Each step after the first needs the bound on equivocation. That also shows that its check can fail.
func TestStepsOfTheSafetyArgumentFailBeyondTheBound(t *testing.T) {
	tier.Long(t)
	a := argument{failed: map[int]uint64{}}
	for seed := uint64(0); seed < 2000 && len(a.failed) < 4; seed++ {
		a.check(t, newWorld(plan{tellers: 4, devices: 4, lying: 3, tooMany: true, records: 120}, seed))
	}
	if _, first := a.failed[1]; first || len(a.failed) != 4 {
		t.Errorf("want steps 2 to 5 to fail, got these steps and seeds: %v", a.failed)
	}
}

func TestAnyTwoQuorumsShareAnHonestTeller(t *testing.T) {
	for m := 1; m <= consensus.MaxTellers; m++ {
		if q := consensus.Quorum(m); 2*q-m <= faults(m) || q > m-faults(m) {
			t.Errorf("%d tellers have a quorum of %d", m, q)
		}
	}
}
