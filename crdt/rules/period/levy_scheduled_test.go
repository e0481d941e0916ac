package period_test

import (
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

func TestLaterDecisionOutlastsScheduledDues(t *testing.T) {
	for name, c := range map[string]struct {
		months int64
		later  period.LevyBody
		want   int64
	}{
		"changed": {0, period.LevyBody{Name: "Dues", Unit: "euro", Kind: ledger.LevyDues, Amount: 5}, -10},
		"ended":   {1, period.LevyBody{Name: "Dues"}, 0},
		"kept":    {1, period.LevyBody{Name: "Other", Unit: "euro", Kind: ledger.LevyDues, Amount: 1}, -102},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			table.Make(w.Books.InstructionTables())
			w.set(member.PeriodFirst, 0)
			w.levy(period.LevyBody{Name: "Dues", Unit: "euro", Kind: ledger.LevyDues, Amount: 100,
				From: int64(period.MonthOf(202701)) + c.months})
			w.set(member.PeriodFirst, 202701)
			w.must(w.next().SetLevy(c.later))
			w.close()
			w.close()
			w.balance(ana, c.want)
		})
	}
}
