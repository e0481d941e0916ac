package billing

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/node/service/work"
	"coop/node/view"
)

// furtherRate returns the price that an entry names, or else its worker's own rate, or zero.
func furtherRate(v *view.View, t invoice.Terms, e hours.Entry) (found invoice.Price) {
	if name := v.State.Hours.PurposeOf(e).Price; name != "" {
		return work.PriceForHours(v, t.Client, name, e.Day)
	}
	for _, p := range work.PricesOn(t, e.Day) {
		if slices.Contains(p.Workers, e.Worker) && p.From >= found.From {
			found = p
		}
	}
	return found
}

// settledTime returns, by entry, the time that x takes back although it was waived or billed at an agreed price. If it
// has only moved to another day, it is not billed again.
func settledTime(v *view.View, x InvoiceDraft) map[record.ID]int64 {
	settled := map[record.ID]int64{}
	for _, item := range x.Hours {
		if item.Minutes >= 0 || x.hasRetainer(item.Day) {
			continue
		}
		for _, part := range takenBack(v, x.Client.ID, item) {
			if part.Line.Price == 0 {
				settled[item.Entry] += part.Minutes
			}
		}
	}
	return settled
}

// draftTime adds an item to the line for its month and rates, unless another price pays for it. Reductions of time that
// was billed get lines of their own, at the rates that were charged.
func draftTime(v *view.View, x *InvoiceDraft, item hours.Item) {
	e, _ := v.State.Hours.Entries.Get(item.Entry)
	rate := x.rates[e.ID]
	if name := v.State.Hours.PurposeOf(e).Price; name != "" && rate.Text == "" && item.Minutes > 0 {
		x.doubt(reason.New("hours/no-price", name, item.Day.String()))
	}
	if isCounted(rate) {
		rate = invoice.Price{}
	}
	l := invoice.Line{
		Text: cmp.Or(rate.Text, x.Terms.Service), Time: true, Quantity: item.Minutes, First: item.Day, Last: item.Day,
		Price: cmp.Or(rate.Amount, x.Client.RateOn(item.Day)), Fine: rate.Fine,
		Rate: TaxRateOn(v, item.Day, cmp.Or(rate.Tax, x.Terms.Tax)),
	}
	if item.Minutes < 0 {
		draftReduction(v, x, item, l)
		return
	}
	var charged invoice.Line
	if e.Version > 0 {
		inv, line := chargeOf(v, x.Client.ID, item)
		charged = inCurrentTerms(v, inv, line)
		if charged.Price == 0 {
			charged = agreedOnFormerDay(v, *x, item)
		}
		credit, returned := creditOf(v, x.Client.ID, item, l.Text)
		again := l
		if credit.Quantity < 0 {
			again.Quantity = min(l.Quantity, -credit.Quantity)
			again.Price = credit.Price
			again.Fine = credit.Fine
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
	switch prices := work.PricesOn(x.Terms, item.Day); {
	case charged.Price > 0:
		l.Price, l.Fine = charged.Price, charged.Fine
	case rate.Hourly:
	case isCounted(x.rates[e.ID]),
		slices.ContainsFunc(prices, func(p invoice.Price) bool { return p.Covers || (l.Price == 0 && !p.Hourly) }):
		return
	case l.Price == 0:
		x.Problem = cmp.Or(x.Problem, reason.New("billing/no-rate", x.Client.ID, item.Day.String()))
	}
	x.addTime(l)
}

// agreedOnFormerDay returns the line that charged an entry before its date was corrected, unless that had the usual
// rate of its day.
func agreedOnFormerDay(v *view.View, x InvoiceDraft, item hours.Item) invoice.Line {
	for _, o := range x.Hours {
		if o.Entry != item.Entry {
			continue
		}
		for _, part := range takenBack(v, x.Client.ID, o) {
			if part.Line.Price != cmp.Or(billedRate(v, part.Invoice, o).Amount, x.Client.RateOn(o.Day)) {
				return inCurrentTerms(v, part.Invoice, part.Line)
			}
		}
	}
	return invoice.Line{}
}

// draftReduction adds lines like l for the time that an item takes back, as far as it was charged.
func draftReduction(v *view.View, x *InvoiceDraft, item hours.Item, l invoice.Line) {
	for _, part := range takenBack(v, x.Client.ID, item) {
		if was := inCurrentTerms(v, part.Invoice, part.Line); was.Price != 0 {
			l.Quantity = -min(part.Minutes, was.Quantity)
			l.Price = was.Price
			l.Fine = was.Fine
			l.Rate = was.Rate
			if x.rateOf(was) != "" {
				l.Text = was.Text
			}
			x.addTime(l)
		}
	}
}

// addTime adds the time of one day to the line for its month and rates.
func (x *InvoiceDraft) addTime(l invoice.Line) {
	month, _ := view.MonthAround(l.First)
	for i, o := range slices.Backward(x.Lines) {
		alike := o.Text == l.Text && o.Price == l.Price && o.Fine == l.Fine && o.Rate == l.Rate
		if o.First >= month && alike && (o.Quantity < 0) == (l.Quantity < 0) {
			x.Lines[i].Quantity, x.Lines[i].Last = o.Quantity+l.Quantity, l.Last
			return
		}
	}
	x.Lines = append(x.Lines, l)
}

// isCounted reports whether a result of [furtherRate] is a price by quantity, such as a day rate.
func isCounted(p invoice.Price) bool { return p.Text != "" && !p.Hourly }

func isRateOf(p invoice.Price, l invoice.Line) bool { return p.Hourly && text.Same(p.Text, l.Text) }

func coversDay(l invoice.Line, day bank.Day) bool {
	return l.First == 0 || (l.First <= day && day <= l.Last)
}

// hasRetainer reports whether a monthly fee covers the ordinary hours of a day.
func (x InvoiceDraft) hasRetainer(day bank.Day) bool {
	return slices.ContainsFunc(work.PricesOn(x.Terms, day), func(p invoice.Price) bool { return p.Covers })
}
