package report

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// LateTax is a change to the tax of a day whose year was already closed. The accounts count it in a later year, but
// [Books.Tax] counts it on that day, so it is in no later report.
type LateTax struct {
	Invoice record.ID // zero for a bank entry, a claim or an entry between categories
	Day     bank.Day
	Time    int64 // of the change, in Unix milliseconds
	Due     int64 // what it adds to the tax by invoice date

	Paying bool // whether it is the payment of an invoice or a sale, which changes only the tax by day of payment
}

// LateTax returns the changes to the tax of closed years, the earliest first.
func (b Books) LateTax() []LateTax {
	all := slices.Concat(b.lateBookedTax(), b.lateEnteredTax(), b.lateOrderTax())
	slices.SortStableFunc(all, func(x, y LateTax) int {
		return cmp.Or(cmp.Compare(x.Time, y.Time), cmp.Compare(x.Day, y.Day), x.Invoice.Compare(y.Invoice))
	})
	// A correction takes back the old tax and adds the new one.
	var merged []LateTax
	for _, c := range all {
		if n := len(merged) - 1; n >= 0 && merged[n].isPartOfChange(c) {
			merged[n].Due += c.Due
		} else {
			merged = append(merged, c)
		}
	}
	return slices.DeleteFunc(merged, func(c LateTax) bool { return c.Due == 0 && !c.Paying })
}

func (c LateTax) isPartOfChange(o LateTax) bool {
	c.Due = o.Due
	return c == o
}

// lateBookedTax covers the payments of bank lines, claims and invoices without an order.
func (b Books) lateBookedTax() (all []LateTax) {
	for id, booking := range table.Scan(b.acts.Bank.Bookings) {
		tax := statedTax(booking.Split)
		isLine := booking.Line != bank.Key{}
		if tax == 0 && (!isLine || booking.Line.Day > b.acts.Years.FinalThrough()) {
			continue
		}
		p, _ := b.acts.Ledger.Payments.Get(id)
		if p.Unit != b.unit {
			continue
		}
		date := b.years.DateOf(p)
		c := LateTax{Day: date.Day, Time: p.Time, Due: -b.outward(p) * tax}
		isLate := date.Late()
		if v, ok := b.acts.Invoices.Invoices.Get(p.For); ok && tax != 0 {
			c.Invoice = v.ID
			if b.acts.Invoices.Bills.Has(v.ID) { // the accounts go by the day of its work
				c.Day = v.Day
				isLate = isLate || b.wasAdopted(v.Day, p.Time)
			}
			if p.Time >= v.Time {
				c.Day = cmp.Or(b.recoveredOn(v), c.Day)
			}
		}
		if isLate && c.Day < date.Counts {
			c.Paying = tax == 0 && b.paysTaxed(p, booking)
			all = append(all, c)
		}
	}
	return all
}

// statedTax returns the tax that a split includes. One that has nothing else pays the tax office.
func statedTax(split category.Split) (tax int64) {
	includes := false
	for _, p := range split {
		if _, rated := p.Category.TaxRate(); rated {
			tax += p.Amount
		}
		includes = includes || !isTaxPart(p)
	}
	if !includes {
		return 0
	}
	return tax
}

// paysTaxed reports whether a bank line's payment is for a sale, or of someone who has an invoice with tax.
func (b Books) paysTaxed(p ledger.Payment, booking bank.Booking) bool {
	for _, party := range []record.ID{p.From, p.To} {
		for v := range b.acts.Invoices.From(party) {
			if len(b.acts.Invoices.TaxesOf(v)) > 0 {
				return true
			}
		}
	}
	return b.acts.Bank.PurposeOf(booking.Line).ForSale()
}

// lateEnteredTax covers the entries between categories.
func (b Books) lateEnteredTax() (all []LateTax) {
	for _, item := range b.enteredTax(dayRange{1, bank.MaxDay}) {
		if e, _ := b.acts.Bank.Entries.Get(item.ID); e.Counts != e.Day {
			all = append(all, LateTax{Day: e.Day, Time: e.Time, Due: Tax{Items: []TaxItem{item}}.Figures().Due})
		}
	}
	return all
}

// lateOrderTax covers the invoices of orders. Their tax is only stored, so no payment shows when it changed.
func (b Books) lateOrderTax() (all []LateTax) {
	add := func(v invoice.Invoice, time, sign int64) {
		if v.Withdrawn || !b.wasAdopted(v.Day, time) {
			return
		}
		for _, t := range b.acts.Invoices.TaxesOf(v) {
			all = append(all, LateTax{Invoice: v.ID, Day: v.Day, Time: time, Due: -sign * t.Tax})
		}
	}
	for latest := range b.acts.Invoices.From(record.ID{}) {
		if latest.IsDirect() || latest.Unit != b.unit {
			continue
		}
		for v := range b.acts.Invoices.Versions(latest) {
			add(v, v.Time, 1)
			if was, ok := b.acts.Invoices.Version(v.ID, v.Previous); ok {
				add(was, v.Time, -1)
			}
		}
	}
	return all
}

// wasAdopted reports whether the accounts of a day's year were adopted before a time in Unix milliseconds.
func (b Books) wasAdopted(day bank.Day, time int64) bool {
	if day > b.acts.Years.FinalThrough() {
		return false
	}
	adoption, _ := b.acts.Years.AdoptionOf(b.years.Of(day))
	return adoption.Time <= time
}
