package invoice

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// The labels of the payments of an invoice without an order, which is their cause. Credit notes, corrections and
// withdrawals can post in the other direction.
const (
	LabelReceived = "invoice/received" // from a fund to a supplier
	LabelIssued   = "invoice/issued"   // from a customer to a fund
)

// post makes the ledger follow an invoice without an order from the version old, which may be zero, to v.
func (x act) post(v, old Invoice) (err error) {
	before := old.Owed()
	switch {
	case !old.IsDirect():
	case x.undoesReview(v, old):
		err = reason.New("invoice/approved")
	case x.changesOnlyFund(v, old):
		err = cmp.Or(x.move(v, old), x.Allowances.Count(x.People, x.payment(v, "fund", max(before, -before))))
	case v.Supplier != old.Supplier || v.Unit != old.Unit || v.Direct.Fund != old.Direct.Fund:
		err, before = x.takeBack(old), 0
	case v.Day != old.Day || v.Direct.Category != old.Direct.Category || x.changesTax(v, old):
		err = x.move(v, old)
	}
	if err != nil {
		return err
	}
	for l := range table.Linked(x.payments, v.ID) {
		booking, _ := x.Bank.Bookings.Get(l.ID)
		booking.Document = v.Document // no total depends on it
		x.Bank.Bookings.Put(l.ID, booking)
	}
	return x.revise(v, x.payment(v, "difference", v.Owed()), before)
}

// changesOnlyFund reports whether a correction gives a posted debt to another fund and leaves its party. The co-op owes
// as much as before, so the debt must not wait for the review, or leave the books if that declines it.
func (x act) changesOnlyFund(v, old Invoice) bool {
	return x.People.Has(member.SettledBooks) && v.Direct.Fund != old.Direct.Fund && v.Supplier == old.Supplier &&
		v.Unit == old.Unit && x.Allowances.Held(old.ID, old.Supplier) == 0
}

// undoesReview reports whether a buyer would take more than an allowance out of its place in the books, which someone
// else entered or approved. Only a treasurer may do that.
func (x act) undoesReview(v, old Invoice) bool {
	if !x.People.Enforces(member.TwoWayCosts) || x.by.Holds(member.Treasurer) {
		return false
	}
	posted := old.Owed() - x.Allowances.Held(old.ID, old.Supplier)
	checked := max(posted, -posted) - x.Allowances.Unchecked(old.ID, old.Supplier, x.by.ID)
	moved := v.Supplier != old.Supplier || v.Unit != old.Unit || v.Day != old.Day ||
		v.Direct.Fund != old.Direct.Fund || v.Direct.Category != old.Direct.Category || x.changesTax(v, old)
	return checked > x.People.SpendingAllowance(old.Unit) && (moved || v.Owed() < posted)
}

func (x act) changesTax(v, old Invoice) bool { return !slices.Equal(x.TaxesOf(v), x.TaxesOf(old)) }

// payment describes one step of the act, which goes from v's fund to its other party.
func (x act) payment(v Invoice, step string, amount int64) ledger.Derived {
	d := ledger.Derived{
		Cause: v.ID, Label: LabelReceived, Party: ledger.PartyOf(x.record.ID, step), By: x.by.ID, From: v.Direct.Fund,
		To: v.Supplier, Unit: v.Unit, Amount: amount, Time: x.record.Time, Overdraw: true,
	}
	if v.Direct.Issued {
		d.Label = LabelIssued
	}
	return d
}

// revise changes what the co-op owes for v from before to d.Amount. No member's payment covers a rise, so it is a
// cost even if it only reduces what a customer owes.
func (x act) revise(v Invoice, d ledger.Derived, before int64) error {
	posted := before - x.Allowances.Held(v.ID, v.Supplier)
	err := x.Allowances.Revise(x.People, x.Ledger, d, before, posted)
	x.book(x.Env, v, ledger.DerivedID(d.Cause, d.Label, d.Party))
	return err
}

// takeBack undoes the postings of a version whose accounts change. None of that may wait for approval, because an
// approved cost is booked by the current version.
func (x act) takeBack(old Invoice) error {
	err := x.revise(old, x.payment(old, "old", 0), old.Owed())
	if err == nil && x.Allowances.Held(old.ID, old.Supplier) > 0 {
		return reason.New("invoice/withdraw-first")
	}
	return err
}

// move gives what is posted for old the day, category and tax of v. It costs the co-op nothing.
func (x act) move(v, old Invoice) error {
	posted := old.Owed() - x.Allowances.Held(old.ID, old.Supplier)
	post := func(as Invoice, d ledger.Derived) error {
		if d.Amount < 0 {
			d.From, d.To, d.Amount = d.To, d.From, -d.Amount
		}
		err := x.Ledger.PostDerived(x.People, d)
		x.book(x.Env, as, ledger.DerivedID(d.Cause, d.Label, d.Party))
		return err
	}
	return cmp.Or(post(old, x.payment(old, "old", -posted)), post(v, x.payment(v, "new", posted)))
}

// BookApproved gives a cost that was posted on approval the day, category and document of its invoice. It does
// nothing for any other cost.
func (s *State) BookApproved(env Env, cost record.ID) {
	c, _ := env.Allowances.Costs.Get(cost)
	if v, ok := s.Invoices.Get(c.Cause); ok {
		s.book(env, v, c.LatePayment())
	}
}

// book stores the booking of a payment of v, if the payment exists and has none.
func (s *State) book(env Env, v Invoice, payment record.ID) {
	if p, ok := env.Ledger.Payments.Get(payment); ok && !env.Bank.Bookings.Has(payment) {
		split := s.splitOf(env, v, p)
		env.Bank.Bookings.Put(payment, bank.Booking{Day: s.AccountingDay(v), Split: split, Document: v.Document})
		s.payments.Put(table.Link{Under: v.ID, ID: payment}, true)
	}
}
