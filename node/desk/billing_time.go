package desk

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/bank"
	"coop/crdt/hours"
	"coop/crdt/invoice"
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// PriceForHours returns a client's price with a name on a day, by the hour or by quantity, or zero.
func (d *Desk) PriceForHours(client record.ID, name string, day bank.Day) invoice.Price {
	t, _ := d.State.Invoices.Terms.Get(client)
	for _, p := range pricesOn(t, day) {
		if !p.Monthly && text.Same(p.Text, name) {
			return p
		}
	}
	return invoice.Price{}
}

// furtherRate returns the price that an entry names, or else its worker's own rate, or zero.
func (d *Desk) furtherRate(t invoice.Terms, e hours.Entry) (found invoice.Price) {
	if name := d.State.Hours.PurposeOf(e).Price; name != "" {
		return d.PriceForHours(t.Client, name, e.Day)
	}
	for _, p := range pricesOn(t, e.Day) {
		if slices.Contains(p.Workers, e.Worker) && p.From >= found.From {
			found = p
		}
	}
	return found
}

// settledTime returns, by entry, the time that x takes back although it was waived or billed at an agreed price. If it
// has only moved to another day, it is not billed again.
func (d *Desk) settledTime(x InvoiceDraft) map[record.ID]int64 {
	settled := map[record.ID]int64{}
	for _, item := range x.Hours {
		if item.Minutes >= 0 || x.hasRetainer(item.Day) {
			continue
		}
		if _, charged := d.ChargeOf(x.Client.ID, item); charged.Price == 0 {
			settled[item.Entry] -= item.Minutes
		}
	}
	return settled
}

// draftTime adds an item to the line for its month and rates, unless another price pays for it. Reductions of time that
// was billed get lines of their own, at the rates that were charged.
func (d *Desk) draftTime(x *InvoiceDraft, item hours.Item) {
	e, _ := d.State.Hours.Entries.Get(item.Entry)
	rate := x.rates[e.ID]
	if name := d.State.Hours.PurposeOf(e).Price; name != "" && rate.Text == "" && item.Minutes > 0 {
		x.doubt(reason.New("hours/no-price", name, item.Day.String()))
	}
	if isCounted(rate) {
		rate = invoice.Price{}
	}
	l := invoice.Line{
		Text: cmp.Or(rate.Text, x.Terms.Service), Time: true, Quantity: item.Minutes, First: item.Day, Last: item.Day,
		Price: cmp.Or(rate.Amount, x.Client.RateOn(item.Day)), Fine: rate.Fine,
		Rate: d.TaxRateOn(item.Day, cmp.Or(rate.Tax, x.Terms.Tax)),
	}
	var charged invoice.Line
	if e.Version > 0 || item.Minutes < 0 {
		charged = d.inCurrentTerms(d.ChargeOf(x.Client.ID, item))
	}
	if e.Version > 0 && item.Minutes > 0 {
		credit, returned := d.creditOf(x.Client.ID, item, l.Text)
		if again := l; credit.Quantity < 0 {
			again.Quantity, again.Price, again.Fine = min(l.Quantity, -credit.Quantity), credit.Price, credit.Fine
			again.Rate = credit.Rate
			x.addTime(again)
			if l.Quantity -= again.Quantity; l.Quantity == 0 {
				return
			}
		}
		if returned {
			charged = invoice.Line{}
		}
	}
	switch prices := pricesOn(x.Terms, item.Day); {
	case item.Minutes > 0 && charged.Price > 0:
		l.Price, l.Fine = charged.Price, charged.Fine
	case item.Minutes < 0:
		if l.Price, l.Fine, l.Rate = charged.Price, charged.Fine, charged.Rate; l.Price == 0 {
			return
		}
		l.Quantity = max(l.Quantity, -charged.Quantity)
	case rate.Hourly:
	case isCounted(x.rates[e.ID]),
		slices.ContainsFunc(prices, func(p invoice.Price) bool { return p.Covers || l.Price == 0 && !p.Hourly }):
		return
	case l.Price == 0:
		x.Problem = cmp.Or(x.Problem, reason.New("billing/no-rate", x.Client.ID, item.Day.String()))
	}
	x.addTime(l)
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

// addTime adds the time of one day to the line for its month and rates.
func (x *InvoiceDraft) addTime(l invoice.Line) {
	month, _ := MonthAround(l.First)
	for i, o := range slices.Backward(x.Lines) {
		alike := o.Text == l.Text && o.Price == l.Price && o.Fine == l.Fine && o.Rate == l.Rate
		if o.First >= month && alike && (o.Quantity < 0) == (l.Quantity < 0) {
			x.Lines[i].Quantity, x.Lines[i].Last = o.Quantity+l.Quantity, l.Last
			return
		}
	}
	x.Lines = append(x.Lines, l)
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

// ChargeOf returns the latest invoice that billed the entry and day of an item, and its line for them. The line is zero
// if that time was not charged by the hour.
func (d *Desk) ChargeOf(client record.ID, item hours.Item) (invoice.Invoice, invoice.Line) {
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

// isCounted reports whether a result of [Desk.furtherRate] is a price by quantity, such as a day rate.
func isCounted(p invoice.Price) bool { return p.Text != "" && !p.Hourly }

func isRateOf(p invoice.Price, l invoice.Line) bool { return p.Hourly && text.Same(p.Text, l.Text) }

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

func coversDay(l invoice.Line, day bank.Day) bool {
	return l.First == 0 || l.First <= day && day <= l.Last
}

// hasRetainer reports whether a monthly fee covers the ordinary hours of a day.
func (x InvoiceDraft) hasRetainer(day bank.Day) bool {
	return slices.ContainsFunc(pricesOn(x.Terms, day), func(p invoice.Price) bool { return p.Covers })
}
