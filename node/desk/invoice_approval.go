package desk

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/invoice"
)

// One signature corrects or withdraws an invoice, but a change that costs the co-op more than its author's allowance is
// posted only after a second. Until then the change shows as waiting, and a withdrawn invoice still counts.

// ChangeAwaiting returns the waiting or declined cost of the correction or withdrawal that made v.
func ChangeAwaiting(s *coop.State, v invoice.Invoice) (allowance.Cost, bool) {
	if v.Record == v.ID {
		return allowance.Cost{}, false
	}
	for _, part := range causesOf(s, v.ID) {
		for c := range s.Allowances.Of(part.Order) {
			held := c.Status == allowance.Waiting || c.Status == allowance.Declined
			if held && (isCostOfChange(c, v) || (v.Withdrawn && v.IsDirect() && c.To == v.Supplier)) {
				return c, true
			}
		}
	}
	return allowance.Cost{}, false
}

// isCostOfChange reports whether c arose from a correction or withdrawal that made v.
func isCostOfChange(c allowance.Cost, v invoice.Invoice) bool {
	return v.Record != v.ID && c.To == v.Supplier && c.By == v.By && c.Time == v.Time
}

// followsLedger reports whether v counts only as far as it is posted. A supplier's invoice is owed at once instead.
func followsLedger(v invoice.Invoice) bool {
	return (v.IsDirect() && v.Withdrawn) || (v.Direct.Issued && v.Direct.Total > 0)
}

// HeldWithdrawal says that the withdrawal of v is waiting or was declined. Otherwise it returns nil.
func HeldWithdrawal(s *coop.State, v invoice.Invoice) *reason.Reason {
	switch c, held := ChangeAwaiting(s, v); {
	case !held || !v.Withdrawn:
		return nil
	case c.Status == allowance.Declined:
		return reason.New("invoice/withdrawal-declined", c.Reviewer)
	}
	return reason.New("invoice/withdrawal-waits")
}

// unapprovedWithdrawal returns an invoice with the party and number of v that was withdrawn and still counts.
func unapprovedWithdrawal(s *coop.State, v invoice.Invoice) (invoice.Invoice, bool) {
	number := invoice.PlainNumber(v.Number)
	if number == "" || v.Supplier == (record.ID{}) {
		return invoice.Invoice{}, false
	}
	for o := range s.Invoices.From(v.Supplier) {
		if o.Withdrawn && o.IsDirect() && o.Direct.Issued == v.Direct.Issued &&
			invoice.PlainNumber(o.Number) == number && s.Allowances.Held(o.ID, o.Supplier) > 0 {
			return o, true
		}
	}
	return invoice.Invoice{}, false
}

// describeInvoiceCost says what a cost of an invoice without an order is for, so that nobody approves a withdrawal in
// the belief that it is the invoice.
func (v *View) describeInvoiceCost(c allowance.Cost) *reason.Reason {
	switch inv, _ := v.State.Invoices.Invoices.Get(c.Cause); {
	case !isCostOfChange(c, inv):
		return v.describeInvoice(inv.ID)
	case inv.Withdrawn:
		return reason.New("invoice/withdrawal-of", v.describeInvoice(inv.ID))
	}
	return reason.New("invoice/correction-of", v.describeInvoice(c.Cause))
}
