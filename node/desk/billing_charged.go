package desk

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
)

// ChargedTime is the part of an entry's time that one invoice or waiver took.
type ChargedTime struct {
	Invoice invoice.Invoice
	Line    invoice.Line // zero if the time was not charged by the hour
	Minutes int64
}

// TakenBack divides the time that an item takes back among the invoices that still have it, the latest first.
// An entry is on several if it was lengthened after it was billed.
func (d *Desk) TakenBack(client record.ID, item hours.Item) (parts []ChargedTime) {
	if item.Minutes >= 0 {
		return nil
	}
	all := &d.State.Invoices
	var credited int64 // by the invoices so far, and not yet found on an earlier one
	left := -item.Minutes
	for v := range d.invoicesSince(client, item.Day) {
		b, _ := all.Bills.Get(v.ID)
		for _, o := range all.HoursOf(v.ID) {
			if o.Entry != item.Entry || o.Day != item.Day || b.Freed {
				continue
			}
			if n := min(left, o.Minutes-credited); n > 0 {
				parts, left = append(parts, ChargedTime{v, d.lineOf(v, b, o), n}), left-n
			}
			credited = max(0, credited-o.Minutes)
		}
		if left == 0 {
			break
		}
	}
	return parts
}

// invoicesSince iterates over a client's invoices that can have the work of a day, the latest first.
func (d *Desk) invoicesSince(client record.ID, day bank.Day) iter.Seq[invoice.Invoice] {
	const maxDelay = 366 // days from signing an invoice until it has its place in the log
	return func(yield func(invoice.Invoice) bool) {
		for v := range d.State.Invoices.From(client) {
			if max(v.Day, bank.Day(ledger.DayAt(v.Time))) < day-maxDelay || !yield(v) {
				return
			}
		}
	}
}

// creditOf reports whether an item returned from a cancelled invoice. If another invoice has taken back some of that
// time, it also returns how much, and at which rates. Charging that part at those rates makes the two cancel out.
// Among several lines, it prefers the one with a name.
func (d *Desk) creditOf(client record.ID, item hours.Item, name string) (credit invoice.Line, returned bool) {
	all, billed := &d.State.Invoices, int64(0)
	for v := range d.invoicesSince(client, item.Day) {
		b, _ := all.Bills.Get(v.ID)
		for _, o := range all.HoursOf(v.ID) {
			switch {
			case o.Entry != item.Entry || o.Day != item.Day:
			case b.Freed:
				returned = returned || o == item
			default:
				billed += o.Minutes
				for _, l := range b.Lines {
					takes := l.Time && o.Minutes < 0 && l.Quantity <= o.Minutes && coversDay(l, o.Day)
					if takes && (!credit.Time || l.Text == name) {
						credit = d.inCurrentTerms(v, l)
					}
				}
			}
		}
	}
	if credit.Time {
		credit.Quantity = min(billed, 0)
	}
	return credit, returned
}

// chargeOf returns the latest invoice that billed the entry and day of an item, and its line for them. The line is zero
// if that time was not charged by the hour.
func (d *Desk) chargeOf(client record.ID, item hours.Item) (invoice.Invoice, invoice.Line) {
	all := &d.State.Invoices
	same := func(o hours.Item) bool { return o.Entry == item.Entry && o.Day == item.Day && o.Minutes > 0 }
	for v := range d.invoicesSince(client, item.Day) {
		b, _ := all.Bills.Get(v.ID)
		if i := slices.IndexFunc(all.HoursOf(v.ID), same); i >= 0 && !b.Freed {
			return v, d.lineOf(v, b, all.HoursOf(v.ID)[i])
		}
	}
	return invoice.Invoice{}, invoice.Line{}
}

// billedRate is [Desk.furtherRate] for an entry as an invoice took it.
func (d *Desk) billedRate(v invoice.Invoice, item hours.Item) invoice.Price {
	e, _ := d.State.Hours.Entries.Get(item.Entry)
	for was := range d.State.Hours.History(e) {
		if e = was; e.Status == hours.Confirmed && e.Time <= v.Time {
			break
		}
	}
	terms, _ := d.State.Invoices.Terms.Get(v.Supplier)
	return d.furtherRate(terms, e)
}

// lineOf returns the line of an invoice that charged one of its items, or zero. Among several for that day, it
// prefers the one with the text or the price of the entry's rate, and above all a typed one with exactly its time.
func (d *Desk) lineOf(v invoice.Invoice, b invoice.Bill, item hours.Item) (found invoice.Line) {
	terms, _ := d.State.Invoices.Terms.Get(v.Supplier)
	c, _ := d.State.Clients.Clients.Get(v.Supplier)
	rate, best := d.billedRate(v, item), 0
	for _, l := range b.Lines {
		fit := 1
		switch {
		case !l.Time || l.Quantity <= 0 || !coversDay(l, item.Day) || isCounted(rate):
			continue
		case l.First == 0 && l.Quantity == item.Minutes && !d.addsUp(v, b):
			fit = 4
		case text.Same(l.Text, cmp.Or(rate.Text, terms.Service)):
			fit = 3
		case !rate.Hourly && slices.ContainsFunc(terms.Prices, func(p invoice.Price) bool { return isRateOf(p, l) }):
			continue
		case l.Price == cmp.Or(rate.Amount, c.RateOn(item.Day)):
			fit = 2
		}
		if fit > best {
			found, best = l, fit
		}
	}
	return found
}

// addsUp reports whether the dated lines of an invoice charge at least the time that it took.
func (d *Desk) addsUp(v invoice.Invoice, b invoice.Bill) bool {
	var rest int64
	for _, item := range d.State.Invoices.HoursOf(v.ID) {
		rest += item.Minutes
	}
	for _, l := range b.Lines {
		if l.Time && l.First != 0 {
			rest -= l.Quantity
		}
	}
	return rest <= 0
}

// recordedFor returns the time that was recorded for a line of an invoice.
func (d *Desk) recordedFor(v invoice.Invoice, l invoice.Line) (minutes int64) {
	b, _ := d.State.Invoices.Bills.Get(v.ID)
	for _, item := range d.State.Invoices.HoursOf(v.ID) {
		if item.Minutes > 0 && coversDay(l, item.Day) && d.lineOf(v, b, item) == l {
			minutes += item.Minutes
		}
	}
	return minutes
}

// inCurrentTerms returns a line of an invoice with a price that includes tax if the client's prices do so now.
func (d *Desk) inCurrentTerms(v invoice.Invoice, l invoice.Line) invoice.Line {
	b, _ := d.State.Invoices.Bills.Get(v.ID)
	if terms, _ := d.State.Invoices.Terms.Get(v.Supplier); terms.Inclusive == b.Inclusive || l.Price <= 0 {
		return l
	}
	if !l.Fine {
		l.Price *= 100
	}
	from, to := int64(arith.Million), arith.Million+l.Rate
	if b.Inclusive {
		from, to = to, from
	}
	l.Price, _ = arith.MulDiv(l.Price, to, from, arith.HalfUp) // it at most doubles
	if l.Fine = l.Price%100 != 0; !l.Fine {
		l.Price /= 100
	}
	return l
}
