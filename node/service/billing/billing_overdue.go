package billing

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/node/service/debts"
	"coop/node/view"
)

// defaultDaysToPay applies to an invoice that was written elsewhere, for a customer who is not a client.
const defaultDaysToPay = 30

// OverdueInvoice is an issued invoice that is not paid in full after its due date.
type OverdueInvoice struct {
	invoice.Invoice
	Due     bank.Day
	Left    int64
	Assumed bool // see [debts.Settlement]
}

// OverdueInvoices returns the overdue invoices, the earliest due first. Every page of a treasurer asks for them, and
// finding them may read a client's whole account, so they are kept until the state or the day changes.
func OverdueInvoices(v *view.View) []OverdueInvoice {
	s, today := v.State, v.Today()
	// The tables tell a preview from the present state.
	version := [...]any{v.Coop.Changed(), today, s.Ledger.Accounts.Identity(), s.Invoices.Invoices.Identity()}
	return slices.Clone(view.Derive(v, "overdue invoices", version, func() []OverdueInvoice {
		return InvoicesDueBefore(v, today)
	}))
}

// InvoicesDueBefore returns the invoices that will be overdue on a day unless they are paid, the earliest due first.
func InvoicesDueBefore(v *view.View, day bank.Day) (all []OverdueInvoice) {
	s := v.State
	for _, party := range currentTraders(v) {
		k := party.account
		if party.due >= day || !mayOwe(s, k) {
			continue
		}
		for _, o := range debts.OwedCacheOf(v).In(s, k) {
			v, _ := s.Invoices.Invoices.Get(o.Cause)
			if due := dueDay(s, v); o.Left < 0 && v.Direct.Issued && due < day {
				all = append(all, OverdueInvoice{v, due, -o.Left, o.Assumed})
			}
		}
	}
	slices.SortFunc(all, func(a, b OverdueInvoice) int {
		return cmp.Or(cmp.Compare(a.Due, b.Due), cmp.Compare(a.Rank, b.Rank))
	})
	return all
}

// A trader is the account of a supplier or a customer, with a day before which none of its invoices is due.
type trader struct {
	account ledger.AccountKey
	due     bank.Day
}

// currentTraders returns all traders but the settled jobs. There can be hundreds of other jobs, and few are overdue.
func currentTraders(v *view.View) []trader {
	s := v.State
	version := [...]any{s.Ledger.Owners.Identity(), s.Ledger.Accounts.Identity(), s.Invoices.Bills.Identity()}
	return view.Derive(v, "traders", version, func() (all []trader) {
		for id, party := range s.Ledger.CurrentOwners() {
			if party.Kind == ledger.OwnerSupplier {
				job, _ := s.Clients.BookedJobs.Get(id)
				bill, _ := s.Invoices.Bills.Get(job.Bill)
				all = append(all, trader{ledger.AccountKey{Unit: party.Unit, Owner: id}, bill.Due})
			}
		}
		return all
	})
}

// mayOwe reports whether a party can have an unpaid invoice from the co-op, which may owe it more in turn.
func mayOwe(s *coop.State, k ledger.AccountKey) bool {
	if balance := s.Ledger.Account(k).Balance; balance <= 0 {
		return balance < 0
	}
	for v := range view.FirstOf(s.Invoices.From(k.Owner), debts.MaxUnpaid) {
		if v.Direct.Issued {
			return true
		}
	}
	return false
}

func dueDay(s *coop.State, v invoice.Invoice) bank.Day {
	if b, ok := s.Invoices.Bills.Get(v.ID); ok {
		return b.Due
	}
	if c, ok := s.Clients.Clients.Get(v.Supplier); ok {
		return v.Day + bank.Day(c.Days)
	}
	return v.Day + defaultDaysToPay
}
