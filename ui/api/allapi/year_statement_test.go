package allapi_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/ui/api/booksapi"
)

// TestStatementFollowsAccountingDay dates some payments in the past, and compares each day's statement with a plain
// sum.
func TestStatementFollowsAccountingDay(t *testing.T) {
	const days, perDay = 15, 40
	pr := longLedger(t, days*perDay, 0, func(i int) time.Time { return ledgerStart.AddDate(0, 0, i/perDay) })
	r := rand.New(rand.NewPCG(1, 2))
	var counts, changes [days]int64
	pr.State.Ledger.DateChanges(func(c *ledger.Change) (stated int64) {
		day, change := int(c.Payment.Number)/perDay, c.Payment.Amount
		if r.IntN(30) == 0 || day == 9 {
			day = r.IntN(day + 1)
			stated = int64(bank.DayOf(ledgerStart.AddDate(0, 0, day)))
		}
		if c.Payment.From == pr.Me.ID {
			change = -change
		}
		counts[day], changes[day] = counts[day]+1, changes[day]+change
		return stated
	})
	balance := int64(0)
	for day := range days {
		balance += changes[day]
		want := ledger.FormatAmount(balance, pr.State.People.Units[0])
		s, err := booksapi.StatementRoute.Answer(pr, booksapi.StatementRequest{From: ledgerDay(day), To: ledgerDay(day)})
		if err != nil || s.After != want || int64(len(s.Movements)) != counts[day] {
			t.Fatalf("day %d: %d movements to %s, want %d to %s: %v", day, len(s.Movements), s.After, counts[day], want, err)
		}
		for _, m := range s.Movements {
			if got := m.Date().Format(time.DateOnly); got != ledgerDay(day) {
				t.Errorf("the statement of %s has a movement of %s", ledgerDay(day), got)
			}
		}
	}
}
