package activity

import (
	"fmt"
	"maps"
	"math"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/year"
)

var yearWriters = map[string]writer{
	year.KindSign: func(a *Actor) any {
		y := a.financialYear()
		b := year.SignBody{First: y.First, Until: y.Until}
		if !a.chance(8) {
			b.Digest = a.YearEnv().Digest(y)
		}
		return b
	},
}

// financialYear returns last year or, now and then, the current one.
func (a *Actor) financialYear() year.Year {
	y := a.YearEnv().Of(bank.DayOf(time.UnixMilli(a.Now).UTC()))
	if a.varies(6) {
		return y
	}
	return a.YearEnv().Before(y)
}

func adoptAccounts(a *Actor) any {
	y := a.financialYear()
	return year.AdoptBody{First: y.First, Until: y.Until, Digest: a.YearEnv().Digest(y)}
}

func openingSheet(a *Actor) any {
	b := year.OpeningBody{Day: firstDay - 1 - bank.Day(a.IntN(2)), Unit: a.People.Units[0].Code}
	b.Items = []year.OpeningItem{
		{Account: a.somebodyWho(member.Member.Full).ID, Amount: a.signedAmount()},
		{Category: category.Stock, Amount: a.amount()},
	}
	if a.Books.Classes.Has(shareCode) {
		b.Items = append(b.Items, year.OpeningItem{Account: b.Items[0].Account, Class: shareCode, Amount: a.Int64N(3)})
	}
	return b
}

// checkYears checks that the monthly totals add up to the payments as they are booked, and that the signatures that
// stand, including those of final years, are of the current figures.
func checkYears(s *coop.Acts) error {
	e := s.YearEnv()
	for _, y := range s.Years.Signed() {
		for _, signature := range s.Years.SignaturesOf(y) {
			if signature.Digest != e.Digest(y) {
				return fmt.Errorf("the figures of %s changed under a signature", y.Name())
			}
		}
	}
	want, got := map[year.Flow]int64{}, map[year.Flow]int64{}
	for _, p := range s.Ledger.Payments.All() {
		for flow, amount := range e.FlowsOf(p) {
			want[flow] += amount
			if !agreesWithBooking(s, p, flow, amount) {
				return fmt.Errorf("the totals do not follow the booking of %s", p.ID.Short())
			}
		}
	}
	for _, unit := range s.People.Units {
		for flow, total := range s.Years.Flows(unit.Code, 0, math.MaxInt64) {
			got[flow] = total.Amount
		}
	}
	if !maps.Equal(got, want) {
		return fmt.Errorf("the monthly totals are %v, but the payments add up to %v", got, want)
	}
	return nil
}

func agreesWithBooking(s *coop.Acts, p ledger.Payment, flow year.Flow, amount int64) bool {
	b, _ := s.Bank.Bookings.Get(p.ID)
	found := len(b.Split) == 0 && flow.Category == ""
	for _, part := range b.Split {
		found = found || (part.Category == flow.Category && part.Amount == amount)
	}
	return (found && b.ReversedBy == record.ID{}) || s.YearEnv().IsFinal(p.ID)
}
