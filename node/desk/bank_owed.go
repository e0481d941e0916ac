package desk

import (
	"cmp"
	"math"
	"slices"

	"coop/crdt/allowance"
	"coop/crdt/bank"
	"coop/crdt/coop"
	"coop/crdt/fund"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
)

// Bank lines post to a supplier's or a member's account, and name no invoice or claim. Which of those are paid is
// therefore derived: equal amounts pair up first, and other payments go to the oldest debts.

const (
	maxOwedScan     = 500 // entries of an account
	maxOwedInvoices = 50  // a supplier's latest invoices, among which those of unsettled orders are looked for
	maxEarlyDays    = 60  // how long before the day of a claim a transfer of its amount can be for it
)

// Owed is a debt with the part of it that is not paid. Both are negative if the co-op is owed the money.
type Owed struct {
	Cause       record.ID // an invoice without an order, an order, a claim or a decision; zero for a payment
	Day         bank.Day
	Total, Left int64
}

// OwedCache computes the debts of each account once. Its zero value is empty, and it must be used with only one state.
type OwedCache struct{ byAccount map[ledger.AccountKey][]Owed }

// In returns the debts in a supplier's account since it was last settled, or the claims in a person's, oldest first.
// Earlier debts are paid. The caller must not change the result.
func (c *OwedCache) In(s *coop.State, k ledger.AccountKey) []Owed {
	if c.byAccount == nil {
		c.byAccount = map[ledger.AccountKey][]Owed{}
	}
	if _, ok := c.byAccount[k]; !ok {
		c.byAccount[k] = owedIn(s, k)
	}
	return c.byAccount[k]
}

// owedIn is [OwedCache.In] without the cache.
func owedIn(s *coop.State, k ledger.AccountKey) []Owed {
	isPerson := s.People.Members.Has(k.Owner)
	var all []Owed
	add := func(cause record.ID, day bank.Day, n int64) {
		i := slices.IndexFunc(all, func(o Owed) bool { return o.Cause == cause })
		if i < 0 || cause == (record.ID{}) {
			i, all = len(all), append(all, Owed{Cause: cause, Day: day})
		}
		all[i].Total, all[i].Left = all[i].Total+n, all[i].Left+n
	}
	scanned := 0
	for at, e := range s.Ledger.Entries.Down(ledger.EntryKey{Account: k, Number: math.MaxUint64}) {
		if at.Account != k || !isPerson && e.Balance == 0 {
			break
		}
		if scanned++; scanned > maxOwedScan {
			if !isPerson {
				add(record.ID{}, 0, e.Balance)
			}
			break
		}
		p, _ := s.Ledger.Payments.Get(e.Payment)
		if cause, counts := debtCause(s, p, isPerson); counts {
			add(cause, s.YearEnv().DateOf(p).Day, e.Change)
		}
	}
	if slices.Reverse(all); !isPerson {
		visitUnposted(s, k, add)
	}
	slices.SortStableFunc(all, func(a, b Owed) int { return cmp.Compare(a.Day, b.Day) })
	offset(all, isPerson)
	return slices.DeleteFunc(all, func(o Owed) bool { return o.Cause == record.ID{} || o.Total == 0 })
}

// debtCause returns the debt that a payment belongs to, or zero if it pays debts. The result is false if it does
// neither.
func debtCause(s *coop.State, p ledger.Payment, ofPerson bool) (cause record.ID, counts bool) {
	label, _ := s.Ledger.Labels.Get(p.ID)
	booked, _ := s.Bank.Bookings.Get(p.ID)
	purpose := s.Bank.PurposeOf(booked.Line)
	switch {
	case booked.Cancelled():
		return cause, false
	case label == bank.LabelLine || label == bank.LabelReassigned || label == bank.LabelSupplierCost:
		plain := len(purpose.Split) == 0 && purpose.Returns == record.ID{} && !purpose.ForSale()
		return cause, plain && (!ofPerson || s.People.Members.Has(p.From))
	case label == bank.LabelPayout:
		declined := s.Ledger.Payments.Has(ledger.DerivedID(p.For, bank.LabelPayoutDeclined, record.ID{}))
		return cause, !declined && !s.Bank.Payouts.Has(p.For)
	}
	return p.For, !ofPerson || label == fund.LabelExpense
}

// visitUnposted visits what a supplier has invoiced for orders in progress, and the costs that await a review.
func visitUnposted(s *coop.State, k ledger.AccountKey, visit func(cause record.ID, day bank.Day, n int64)) {
	if !s.People.Has(member.Invoices) {
		return
	}
	for v := range firstOf(s.Invoices.From(k.Owner), maxOwedInvoices) {
		for _, p := range v.Parts {
			if o, _ := s.Orders.Orders.Get(p.Order); !v.Withdrawn && v.Unit == k.Unit && !o.Status.Final() {
				visit(p.Order, v.Day, p.Amounts.Total)
			}
		}
	}
	for c := range s.Allowances.Unreviewed() {
		if c.Status == allowance.Waiting && c.To == k.Owner && c.Unit == k.Unit {
			v, _ := s.Invoices.Invoices.Get(c.Cause)
			visit(c.Cause, cmp.Or(v.Day, s.YearEnv().DeliveryDay(c.Cause)), c.Amount)
		}
	}
}

// offset sets amounts with opposite signs against each other. A person also withdraws money for other reasons, so only
// a transfer of a claim's own amount can precede it.
func offset(all []Owed, ofPerson bool) {
	for _, exact := range []bool{true, false} {
		for i := range all {
			for j := 0; j < len(all) && all[i].Left > 0; j++ {
				debt, credit := &all[i], &all[j]
				early := ofPerson && credit.Day < debt.Day && (!exact || credit.Day+maxEarlyDays < debt.Day)
				if credit.Left < 0 && !early && (!exact || credit.Left == -debt.Left) {
					n := min(debt.Left, -credit.Left)
					debt.Left, credit.Left = debt.Left-n, credit.Left+n
				}
			}
		}
	}
}
