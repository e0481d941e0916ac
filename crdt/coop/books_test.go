package coop_test

import (
	"testing"
	"time"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
)

// TestMissedPeriodsCloseInTurn lets the tellers come back three months after periods began.
func TestMissedPeriodsCloseInTurn(t *testing.T) {
	_, desks := foundUpgraded(t, "Ana", "Bo", "Chi")
	ana := desks[0]
	unit := ana.c.People().Units[0].Code
	ana.decide(desks[1:],
		proposal.Effect{Kind: proposal.EffectBylaw, Name: member.PeriodFirst, Amount: 202701},
		proposal.NewEffect(proposal.EffectLevy, period.LevyBody{Name: "Dues", Unit: unit, Kind: "dues", Amount: 3000}))
	sync(desks...)
	now := time.Date(2027, 4, 30, 23, 0, 0, 0, time.UTC)
	for round := range 5 {
		commitAll(desks...)
		for _, d := range desks { // all three write before they hear of each other
			due, next := d.c.Due(d.device(), now)
			if done := round >= 3; done != (len(due) == 0) || done && !next.Equal(now.Add(time.Hour)) {
				t.Fatalf("round %d: %d records are due, and the next at %v", round, len(due), next)
			}
			for _, a := range due {
				d.act(a.Kind, a.Body)
			}
		}
		sync(desks...)
	}
	want, _ := ana.c.State().Books.Periods.Get(3)
	for _, d := range desks {
		s := d.c.State()
		got, _ := s.Books.Periods.Get(s.Books.Closed())
		balance := s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: d.id()}).Balance
		if got != want || balance != -9000 || s.Problems().Len() != 0 {
			t.Errorf("latest period %+v, balance %d, %d problems", got, balance, s.Problems().Len())
		}
	}
}
