package report

import (
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
)

// addInvoicedTax adds the taxes of a version of an invoice on its date. If a write-off was lowered or withdrawn because
// the customer paid after all, the difference counts when they paid, so that the earlier return stays right.
func (b Books) addInvoicedTax(r *Tax, v invoice.Invoice, during dayRange) {
	taxes := b.postedTaxes
	for day := b.recoveredOn(v); day != 0; day = b.recoveredOn(v) {
		was, _ := b.acts.Invoices.Version(v.ID, v.Previous)
		if during.Contains(day) {
			r.add(TaxItem{ID: v.ID, Day: day}, taxes(v), 1)
			r.add(TaxItem{ID: v.ID, Day: day}, b.acts.Invoices.TaxesOf(was), -1)
		}
		v, taxes = was, b.acts.Invoices.TaxesOf
	}
	if during.Contains(v.Day) {
		r.add(TaxItem{ID: v.ID, Day: v.Day, Purchase: !v.Direct.Issued}, taxes(v), 1)
	}
}

// recoveredOn returns the day of the customer's last payment between a posted write-off and its version v, if v gives
// up less than the version before. Otherwise it returns 0.
func (b Books) recoveredOn(v invoice.Invoice) (day bank.Day) {
	if !v.Direct.Issued || v.Direct.Total >= 0 || b.categoryAccount(v.Direct.Category).Section != Spending {
		return 0
	}
	was, changed := b.acts.Invoices.Version(v.ID, v.Previous)
	if !changed || (!v.Withdrawn && v.Direct.Total <= was.Direct.Total) {
		return 0
	}
	posted := false
	for _, p := range b.acts.Ledger.Statement(ledger.AccountKey{Unit: v.Unit, Owner: v.Supplier}, 0) {
		l, isLine := b.acts.Bank.LineOf(p.ID)
		if posted = posted || p.For == v.ID; isLine && l.Amount > 0 && l.Day > was.Day &&
			int64(l.Day) <= ledger.DayAt(v.Time)+1 && posted {
			day = max(day, l.Day)
		}
	}
	return day
}
