package books_test

import (
	"testing"

	"coop/crdt/books"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/table"
)

func TestLaterDecisionOutlastsScheduledDues(t *testing.T) {
	for name, c := range map[string]struct {
		months int64
		later  books.LevyBody
		want   int64
	}{
		"changed": {0, books.LevyBody{Name: "Dues", Unit: "euro", Kind: ledger.LevyDues, Amount: 5}, -10},
		"ended":   {1, books.LevyBody{Name: "Dues"}, 0},
		"kept":    {1, books.LevyBody{Name: "Other", Unit: "euro", Kind: ledger.LevyDues, Amount: 1}, -102},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			table.Make(w.Books.InstructionTables())
			w.set(member.PeriodFirst, 0)
			w.levy(books.LevyBody{Name: "Dues", Unit: "euro", Kind: ledger.LevyDues, Amount: 100,
				From: int64(books.MonthOf(202701)) + c.months})
			w.set(member.PeriodFirst, 202701)
			w.must(w.next().SetLevy(c.later))
			w.close()
			w.close()
			w.balance(ana, c.want)
		})
	}
}
