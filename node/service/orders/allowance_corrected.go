package orders

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/service/debts"
)

// ChangedInvoice returns an invoice that was corrected or withdrawn after it caused a cost.
func ChangedInvoice(s *coop.State, c allowance.Cost) (invoice.Invoice, bool) {
	changedSince := func(v invoice.Invoice) bool { return v.Record != v.ID && v.Time > c.Time }
	if v, ok := s.Invoices.Invoices.Get(c.Cause); ok {
		return v, changedSince(v)
	}
	if c.To == (record.ID{}) {
		return invoice.Invoice{}, false
	}
	for v := range s.Invoices.From(c.To) {
		if _, covers := v.For(c.Cause); covers && changedSince(v) {
			return v, true
		}
	}
	return invoice.Invoice{}, false
}

// TakenBack returns how much of a spent cost the co-op no longer bears, because its invoice was lowered or withdrawn.
// The rules count the whole cost towards the allowance until it is reviewed. It returns 0 if the supplier has been paid
// more than they are owed now, because that money is gone.
func TakenBack(s *coop.State, c allowance.Cost) int64 {
	if c.Status != allowance.Spent || s.Ledger.KindOf(c.To) != ledger.OwnerSupplier {
		return 0
	}
	if _, changed := ChangedInvoice(s, c); !changed {
		return 0
	}
	borne, known := borneCost(s, c)
	if !known || s.Ledger.Account(ledger.AccountKey{Unit: c.Unit, Owner: c.To}).Balance < 0 {
		return 0
	}
	for earlier := range s.Allowances.Of(c.Cause) { // a reduction takes back the newest costs first
		isPosted := earlier.Status == allowance.Spent || earlier.Status == allowance.Approved
		if isPosted && earlier.To == c.To && earlier.Rank < c.Rank {
			borne -= earlier.Amount
		}
	}
	return c.Amount - debts.Clamp(borne, c.Amount)
}

// borneCost returns what the cause of c costs the co-op now with that payee. The result is false unless c is part of a
// debt, and not of a change to what the co-op is owed.
func borneCost(s *coop.State, c allowance.Cost) (int64, bool) {
	held := s.Allowances.Held(c.Cause, c.To)
	if latest, ok := s.Invoices.Invoices.Get(c.Cause); ok {
		for v := range s.Invoices.Versions(latest) {
			if v.Owed() < 0 {
				return 0, false
			}
		}
		if latest.Supplier != c.To {
			return 0, true
		}
		return latest.Owed() - held, true
	}
	o, ok := s.Orders.Orders.Get(c.Cause)
	if !ok || (c.Label != order.LabelInvoice && c.Label != order.LabelSupplier) {
		return 0, false
	}
	summary := SummarizeOrder(&s.Acts, o)
	return summary.Supplier - held - summary.Members, true
}
