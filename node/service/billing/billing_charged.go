package billing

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
	"coop/node/view"
)

// ChargedTime is the part of an entry's time that one invoice or waiver took.
type ChargedTime struct {
	Invoice invoice.Invoice
	Line    invoice.Line // zero if the time was not charged by the hour
	Minutes int64
}

// takenBack divides the time that an item takes back among the invoices that still have it, the latest first.
// An entry is on several if it was lengthened after it was billed.
func takenBack(v *view.View, client record.ID, item hours.Item) (parts []ChargedTime) {
	if item.Minutes >= 0 {
		return nil
	}
	all := &v.State.Invoices
	var credited int64 // by the invoices so far, and not yet found on an earlier one
	left := -item.Minutes
	for inv := range invoicesSince(v, client, item.Day) {
		b, _ := all.Bills.Get(inv.ID)
		for _, o := range all.HoursOf(inv.ID) {
			if o.Entry != item.Entry || o.Day != item.Day || b.Freed {
				continue
			}
			if n := min(left, o.Minutes-credited); n > 0 {
				parts, left = append(parts, ChargedTime{inv, lineOf(v, inv, b, o), n}), left-n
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
func invoicesSince(v *view.View, client record.ID, day bank.Day) iter.Seq[invoice.Invoice] {
	const maxDelay = 366 // days from signing an invoice until it has its place in the log
	return func(yield func(invoice.Invoice) bool) {
		for v := range v.State.Invoices.From(client) {
			if max(v.Day, bank.Day(ledger.DayAt(v.Time))) < day-maxDelay || !yield(v) {
				return
			}
		}
	}
}

// creditOf reports whether an item returned from a cancelled invoice. If another invoice has taken back some of that
// time, it also returns how much, and at which rates. Charging that part at those rates makes the two cancel out.
// Among several lines, it prefers the one with a name.
func creditOf(v *view.View, client record.ID, item hours.Item, name string) (credit invoice.Line, returned bool) {
	all, billed := &v.State.Invoices, int64(0)
	for inv := range invoicesSince(v, client, item.Day) {
		b, _ := all.Bills.Get(inv.ID)
		for _, o := range all.HoursOf(inv.ID) {
			switch {
			case o.Entry != item.Entry || o.Day != item.Day:
			case b.Freed:
				returned = returned || o == item
			default:
				billed += o.Minutes
				for _, l := range b.Lines {
					takes := l.Time && o.Minutes < 0 && l.Quantity <= o.Minutes && coversDay(l, o.Day)
					if takes && (!credit.Time || l.Text == name) {
						credit = inCurrentTerms(v, inv, l)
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
func chargeOf(v *view.View, client record.ID, item hours.Item) (invoice.Invoice, invoice.Line) {
	all := &v.State.Invoices
	same := func(o hours.Item) bool { return o.Entry == item.Entry && o.Day == item.Day && o.Minutes > 0 }
	for inv := range invoicesSince(v, client, item.Day) {
		b, _ := all.Bills.Get(inv.ID)
		if i := slices.IndexFunc(all.HoursOf(inv.ID), same); i >= 0 && !b.Freed {
			return inv, lineOf(v, inv, b, all.HoursOf(inv.ID)[i])
		}
	}
	return invoice.Invoice{}, invoice.Line{}
}

// billedRate is [furtherRate] for an entry as an invoice took it.
func billedRate(v *view.View, inv invoice.Invoice, item hours.Item) invoice.Price {
	e, _ := v.State.Hours.Entries.Get(item.Entry)
	for was := range v.State.Hours.History(e) {
		if e = was; e.Status == hours.Confirmed && e.Time <= inv.Time {
			break
		}
	}
	terms, _ := v.State.Invoices.Terms.Get(inv.Supplier)
	return furtherRate(v, terms, e)
}

// lineOf returns the line of an invoice that charged one of its items, or zero. Among several for that day, it
// prefers the one with the text or the price of the entry's rate, and above all a typed one with exactly its time.
func lineOf(v *view.View, inv invoice.Invoice, b invoice.Bill, item hours.Item) (found invoice.Line) {
	terms, _ := v.State.Invoices.Terms.Get(inv.Supplier)
	c, _ := v.State.Clients.Clients.Get(inv.Supplier)
	rate, best := billedRate(v, inv, item), 0
	for _, l := range b.Lines {
		fit := 1
		switch {
		case !l.Time || l.Quantity <= 0 || !coversDay(l, item.Day) || isCounted(rate):
			continue
		case l.First == 0 && l.Quantity == item.Minutes && !addsUp(v, inv, b):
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
func addsUp(v *view.View, inv invoice.Invoice, b invoice.Bill) bool {
	var rest int64
	for _, item := range v.State.Invoices.HoursOf(inv.ID) {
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
func recordedFor(v *view.View, inv invoice.Invoice, l invoice.Line) (minutes int64) {
	b, _ := v.State.Invoices.Bills.Get(inv.ID)
	for _, item := range v.State.Invoices.HoursOf(inv.ID) {
		if item.Minutes > 0 && coversDay(l, item.Day) && lineOf(v, inv, b, item) == l {
			minutes += item.Minutes
		}
	}
	return minutes
}

// inCurrentTerms returns a line of an invoice with a price that includes tax if the client's prices do so now.
func inCurrentTerms(v *view.View, inv invoice.Invoice, l invoice.Line) invoice.Line {
	b, _ := v.State.Invoices.Bills.Get(inv.ID)
	if terms, _ := v.State.Invoices.Terms.Get(inv.Supplier); terms.Inclusive == b.Inclusive || l.Price <= 0 {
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
