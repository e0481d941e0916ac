package api

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/year"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/node/report"
	"coop/node/wish"
	"coop/ui/api/internal/facts"
)

type (
	// TaxedAmount is the part of an amount that has one tax rate.
	TaxedAmount struct {
		Rate  string `json:"rate"` // a percentage
		Net   string `json:"net"`
		Tax   string `json:"tax"`
		Gross string `json:"gross"`
	}

	// TaxReportQ selects the days of a tax report. The default is the quarter of the month that is usually billed.
	TaxReportQ struct {
		From  string `json:"from,omitempty"`  // the first day
		Until string `json:"until,omitempty"` // the last day
		Basis string `json:"basis,omitempty"` // invoice (the default) or payment: the day on which an invoice counts
		Unit  string `json:"unit,omitempty"`  // defaults to that of the bank account
	}

	// TaxReportA has the figures for a tax return.
	TaxReportA struct {
		TaxReportQ
		Name      string        `json:"name"` // of the tax
		Sales     []TaxedAmount `json:"sales"`
		Purchases []TaxedAmount `json:"purchases"`
		Due       string        `json:"due"`  // the tax on sales less that on purchases
		Paid      string        `json:"paid"` // to the tax office in these days, less refunds
		Owed      string        `json:"owed"` // the liability in the books, over all time
		Items     []TaxItem     `json:"items"`
		Warnings  []*Said       `json:"warnings,omitempty"`
		// the entries that would move the tax of orders and the shop out of income and spending
		Moves   []wish.AddBookEntry `json:"moves,omitempty"`
		Unrated []UnratedIncome     `json:"unrated,omitempty"` // the income that sales leaves out
		// what those entries would take from the surplus
		Unbooked string `json:"unbooked,omitempty"`
		// the sales and purchases that have no tax rate; its sales add up to unrated
		LeftOut          []LeftOut `json:"left_out,omitempty"`
		LeftOutSales     string    `json:"left_out_sales,omitempty"`
		LeftOutPurchases string    `json:"left_out_purchases,omitempty"`

		Filed []TaxReturn `json:"filed,omitempty"` // the recorded returns that cover any of these days
		// the changes to earlier returns that no recorded return has corrected; absent if filed has any
		Corrections []TaxCorrection `json:"corrections,omitempty"`
		Total       string          `json:"total,omitempty"` // due, with the corrections
	}

	// UnratedIncome is the income of one category that has no tax rate.
	UnratedIncome struct {
		Category Category    `json:"category"`
		Fund     *Who        `json:"fund,omitempty"` // absent for the treasury
		Amount   string      `json:"amount"`
		Waiting  bool        `json:"waiting,omitempty"` // whether an entry for its tax lacks the second signature
		Offers   []RateOffer `json:"offers,omitempty"`
	}

	// RateOffer is the entry that would take the tax at one rate out of an [UnratedIncome].
	RateOffer struct {
		Rate  string            `json:"rate"` // a percentage
		Entry wish.AddBookEntry `json:"entry"`
	}

	// TaxItem is the contribution of one invoice or entry to the tax at one rate.
	TaxItem struct {
		TaxedAmount
		ID       record.ID `json:"id,omitzero"`
		Kind     string    `json:"kind"` // invoice, entry, or goods for all sales from orders and the shop
		Text     string    `json:"text,omitempty"`
		Day      string    `json:"day"`
		Purchase bool      `json:"purchase"`
		Assumed  bool      `json:"assumed,omitempty"` // whether the day of its payment is a guess
	}
)

func taxedAmount(v *View, t invoice.Taxed, unit string) TaxedAmount {
	return TaxedAmount{
		category.Percent(t.Rate), v.amount(t.Net, unit), v.amount(t.Tax, unit), v.amount(t.Gross(), unit),
	}
}

func taxedAmounts(v *View, taxes []invoice.Taxed, unit string) []TaxedAmount {
	return convertAll(taxes, func(t invoice.Taxed) TaxedAmount { return taxedAmount(v, t, unit) })
}

// complete fills in the defaults of q, and returns its days.
func (q *TaxReportQ) complete(v *View) (first, last bank.Day, err error) {
	quarter := year.MonthOf(v.UsualBillingDay()) / 3 * 3
	start, end := bank.DayOf(quarter.Start()), bank.DayOf((quarter+3).Start())-1
	if q.From+q.Until != "" {
		start, end = max(1, v.State.Invoices.Tax().From), v.Today()
	}
	from, wrongFrom := parse.Day(cmp.Or(q.From, start.String()))
	until, wrongUntil := parse.Day(cmp.Or(q.Until, end.String()))
	unit, wrongUnit := desk.FindTaxUnit(v.State, q.Unit)
	first, last = bank.DayOf(from), bank.DayOf(until)
	*q = TaxReportQ{first.String(), last.String(), cmp.Or(q.Basis, "invoice"), unit}
	switch err = cmp.Or(wrongFrom, wrongUntil, wrongUnit); {
	case err != nil:
	case first > last:
		err = reason.New("billing/period")
	case q.Basis != "invoice" && q.Basis != "payment":
		err = reason.New("request/field", "basis")
	}
	return first, last, err
}

func getTaxReport(v *View, q TaxReportQ) (out TaxReportA, err error) {
	first, last, err := q.complete(v)
	if err == nil && v.State.Invoices.Tax().From == 0 {
		err = reason.New("tax/not-started")
	}
	if err != nil {
		return out, err
	}
	days := invoice.ReturnDays{Unit: q.Unit, First: first, Last: last, ByPayment: q.Basis == "payment"}
	books := v.TaxBooks(q.Unit)
	r := books.Report(days)
	figures := r.Figures()
	sums := taxFigures(v, figures, q.Unit)
	out = TaxReportA{
		TaxReportQ: q, Name: v.State.Invoices.Tax().Name, Sales: sums.Sales, Purchases: sums.Purchases, Due: sums.Due,
		Paid: v.amount(r.Paid, q.Unit), Owed: v.amount(r.Owed, q.Unit),
		Items: []TaxItem{}, Moves: taxMoves(v, r, q.Unit, min(last, v.Today())), Warnings: taxWarnings(v, r, q.Unit),
	}
	if days.ByPayment {
		out.Warnings = appendEach(out.Warnings, facts.TaxByPaymentWarnings(v.Desk, q.Unit, first, last), v.localize)
	}
	out.Warnings = appendEach(out.Warnings, facts.LateTaxWarnings(v.Desk, days), v.localize)
	out.addReturns(v, books, days, figures)
	for _, u := range r.Unrated {
		out.Unrated = append(out.Unrated, unratedIncome(v, u, q.Unit, min(last, v.Today())))
	}
	for _, item := range r.Items {
		out.Items = append(out.Items, taxItem(v, item, q.Unit))
	}
	if len(out.Moves) > 0 {
		out.Unbooked = v.amount(r.InIncome-r.InSpending, q.Unit)
	}
	out.addLeftOut(v, r, min(last, v.Today()))
	return out, nil
}

// taxWarnings says why the figures may still change, or differ from the accounts.
func taxWarnings(v *View, r report.Tax, unit string) (all []*Said) {
	var assumed, pending, held bool
	for _, item := range r.Items {
		in, isInvoice := v.State.Invoices.Invoices.Get(item.ID)
		_, committed := v.State.Minuted.Invoices.Version(in.ID, in.Record)
		assumed, pending = assumed || item.Assumed, pending || (isInvoice && !committed)
		if item.PartRefund {
			back := reason.Amount{N: -item.Gross(), Unit: unit}
			all = append(all, v.localize(reason.New("tax/part-refund", back, item.Day.String())))
		}
		if item.ID == (record.ID{}) && item.Rate == 0 {
			all = append(all, v.localize(reason.New("tax/zero-goods", reason.Amount{N: item.Net, Unit: unit})))
		}
	}
	if r.Unpaid != 0 {
		all = append(all, v.localize(reason.New("tax/unpaid-sales", reason.Amount{N: r.Unpaid, Unit: unit})))
	}
	for c := range v.State.Allowances.Unreviewed() {
		in, _ := v.State.Invoices.Invoices.Get(c.Cause)
		waits := c.Status == allowance.Waiting && c.To == in.Supplier
		held = held || (waits && c.Unit == unit && len(v.State.Invoices.TaxesOf(in)) > 0)
	}
	if assumed {
		all = append(all, v.localize(reason.New("tax/assumed")))
	}
	if pending || v.State.Bank.Bookings.Len() != v.State.Minuted.Bank.Bookings.Len() {
		all = append(all, v.localize(reason.New("tax/pending")))
	}
	if held {
		all = append(all, v.localize(reason.New("tax/held")))
	}
	return all
}

func taxItem(v *View, item report.TaxItem, unit string) TaxItem {
	out := TaxItem{
		TaxedAmount: taxedAmount(v, item.Taxed, unit), ID: item.ID, Kind: "goods", Day: item.Day.String(),
		Purchase: item.Purchase, Assumed: item.Assumed,
	}
	if in, ok := v.State.Invoices.Invoices.Get(item.ID); ok {
		out.Kind, out.Text = "invoice", invoiceText(v, in)
	} else if item.ID != (record.ID{}) {
		booking, _ := v.State.Bank.Bookings.Get(item.ID)
		entry, _ := v.State.Bank.Entries.Get(item.ID)
		out.Kind, out.Text = "entry", v.Attached(cmp.Or(booking.Document, entry.Document)).Text()
	}
	return out
}

func invoiceText(v *View, in invoice.Invoice) string {
	return strings.TrimSpace(v.name(in.Supplier) + " " + desk.InvoiceNumber(v.State, in))
}

func taxMoves(v *View, r report.Tax, unit string, day bank.Day) (all []wish.AddBookEntry) {
	for _, m := range r.Moves() {
		all = append(all, taxEntry(v, m, unit, day))
	}
	return all
}

func taxEntry(v *View, m report.TaxMove, unit string, day bank.Day) wish.AddBookEntry {
	m = m.Positive()
	return wish.AddBookEntry{
		Amount: v.amount(m.Amount, unit), Unit: unit, From: string(m.Credit), To: string(m.Debit), Day: day.String(),
	}
}

func unratedIncome(v *View, u report.Unrated, unit string, day bank.Day) UnratedIncome {
	out := UnratedIncome{Category: v.category(u.Category), Amount: v.amount(u.Amount, unit), Waiting: u.Waiting}
	out.Fund = v.optionalWho(u.Fund)
	if !u.Waiting {
		out.Offers = rateOffers(v, u.Part, u.Fund, unit, day)
	}
	return out
}

// rateOffers returns the entries that would take the tax at each rate out of some income. Spending is negative income.
func rateOffers(v *View, income category.Part, fund record.ID, unit string, day bank.Day) (all []RateOffer) {
	for _, rate := range v.State.Invoices.Tax().Rates {
		tax := invoice.Including(income.Amount, rate).Tax
		if tax == 0 {
			continue
		}
		e := taxEntry(v, report.TaxMove{Amount: tax, Credit: category.TaxAt(rate), Debit: income.Category}, unit, day)
		if fund != (record.ID{}) {
			e.Fund = fund.String()
		}
		all = append(all, RateOffer{category.Percent(rate), e})
	}
	return all
}
