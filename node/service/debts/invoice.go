package debts

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/node/view"
)

// InvoiceNumber returns the number of an invoice. One that Coop gives out is empty until it is committed, because
// another treasurer's invoice may still take it.
func InvoiceNumber(s *coop.State, v invoice.Invoice) string {
	if s.Invoices.Bills.Has(v.ID) {
		v, _ = s.Committed.Invoices.Invoices.Get(v.ID)
	}
	return v.Number
}

// FindInvoice returns the invoice that Coop gave the number typed, or else the one whose ID starts with it.
func FindInvoice(s *coop.State, typed string) (invoice.Invoice, error) {
	if v, _ := s.Invoices.WithNumber(typed); s.Invoices.Bills.Has(v.ID) {
		return v, nil
	}
	return view.FindRow(s.Invoices.Invoices, typed, reason.New("invoice/none", typed))
}

// InvoiceTotal returns the total of an invoice, with its unit.
func InvoiceTotal(v invoice.Invoice) reason.Amount {
	return reason.Amount{N: v.Sum().Total, Unit: v.Unit}
}

// OwedAfterCredits is like [invoice.Invoice.Owed], less the credit notes and write-offs that name v and are posted.
// A withdrawal, or a correction in a customer's favour, also counts only once it is posted.
func OwedAfterCredits(s *coop.State, v invoice.Invoice) int64 {
	owed := v.Owed()
	if followsLedger(v) {
		owed -= s.Allowances.Held(v.ID, v.Supplier)
	}
	for c := range s.Invoices.CreditsOf(v.ID) {
		owed += c.Owed() - s.Allowances.Held(c.ID, c.Supplier)
	}
	return owed
}

// CreditedAfter returns the part of [OwedAfterCredits] that comes from credit notes after a day.
func CreditedAfter(s *coop.State, id record.ID, day bank.Day) (owed int64) {
	for c := range s.Invoices.CreditsOf(id) {
		if c.Day > day {
			owed += c.Owed() - s.Allowances.Held(c.ID, c.Supplier)
		}
	}
	return owed
}

// IsCredit reports whether id is a credit note or a write-off that counts as part of the invoice that it reduces.
func IsCredit(s *coop.State, id record.ID) bool { return s.Invoices.DebtOf(id) != id }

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
			if held && (IsCostOfChange(c, v) || (v.Withdrawn && v.IsDirect() && c.To == v.Supplier)) {
				return c, true
			}
		}
	}
	return allowance.Cost{}, false
}

// IsCostOfChange reports whether c arose from a correction or withdrawal that made v.
func IsCostOfChange(c allowance.Cost, v invoice.Invoice) bool {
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
	case ApprovesOwnCosts(s.People, c.By):
		return reason.New("allowance/own-withdrawal")
	}
	return reason.New("invoice/withdrawal-waits")
}
