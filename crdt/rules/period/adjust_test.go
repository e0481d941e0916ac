package period_test

import (
	"testing"

	"coop/crdt/rules/period"
)

func TestRefundLeavesOutWhatADecisionReturned(t *testing.T) {
	for _, isCurrent := range []bool{false, true} {
		w := newWorld(t)
		if w.People.Rules = 4; isCurrent {
			w.People.Rules = 5
		}
		w.derive("gift", treasury, ana, 1000)
		w.derive("gift", treasury, bo, 1000)
		id := w.pay(ana, bo, 300)
		w.must(w.next().Adjust(period.AdjustBody{From: bo, To: ana, Unit: "euro", Amount: 200, Corrects: id}))
		w.must(w.reverse(id, 100))
		if err := w.reverse(id, 1); (err != nil) != isCurrent {
			t.Errorf("under rules %d, refunding more gives %v", w.People.Rules, err)
		}
	}
}
