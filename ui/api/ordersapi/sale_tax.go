package ordersapi

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/sale"
	"coop/node/report"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// TaxReceipt has what a business needs, besides the goods, to deduct the tax of a sale.
type TaxReceipt struct {
	Number  string                 `json:"number"`
	Day     string                 `json:"day"` // of the hand-over
	Seller  booksapi.InvoiceParty  `json:"seller"`
	Taxes   []booksapi.TaxedAmount `json:"taxes"`
	Unrated string                 `json:"unrated,omitempty"` // the part of the total that has no known rate
	Text    []string               `json:"text"`              // all of this as lines to print

	Rates   []string `json:"rates"`             // for each line of the sale, in percent; empty if unknown
	Payment string   `json:"payment,omitempty"` // what is due and how to pay it, or that it is paid
}

// SaleAdjustment is something that a seller added to the price of the goods, or took off.
type SaleAdjustment struct {
	Text   string `json:"text"`
	Amount string `json:"amount"`
}

// saleAdjustments lists the corrections that say what they are for or followed the day of the hand-over, and their sum.
func saleAdjustments(pr *api.Presenter, x sale.Sale) (all []SaleAdjustment, sum int64) {
	h, _ := pr.State.Sales.HistoryOf(x.ID)
	bill, _ := pr.State.Sales.BillOf(x.ID)
	add := func(text *reason.Reason, n int64) {
		sum += n
		if n != 0 {
			all = append(all, SaleAdjustment{api.Heading(pr.Speaker, text), pr.FormatAmount(n, x.Unit)})
		}
	}
	handed, rounding := report.HandOverDay(x, sellingZone(pr)), int64(0)
	for _, c := range h.Corrections {
		switch day := c.Day.String(); {
		case c.Line > 0:
			add(reason.New("reply/corrected-line", day, presentSaleLine(pr, x.Lines[c.Line-1]).Name()), c.Amount(bill))
		case c.Rated && c.Change > 0 && c.Rate == 0:
			add(reason.New("reply/delivery"), c.Change)
		case c.Rated && c.Change > 0:
			add(reason.New("reply/delivery-rate", day, pr.Language.Number(category.Percent(c.Rate))), c.Change)
		case c.Rated:
			add(reason.New("reply/corrected-rate", day, pr.Language.Number(category.Percent(c.Rate))), c.Change)
		case c.Coin > 0:
			rounding += c.Change
		case handed != 0 && c.Day > handed:
			add(reason.New("reply/corrected", day), c.Change)
		}
	}
	add(reason.New("reply/rounding"), rounding)
	return all, sum
}

// sellingZone returns the time zone in which sales are dated.
func sellingZone(pr *api.Presenter) *time.Location {
	return view.ZoneOf(pr.State.People)
}

// presentTaxReceipt returns nil unless the goods were handed over while the co-op charged tax. The sale must be
// committed, because its number can change until then.
func presentTaxReceipt(pr *api.Presenter, now sale.Sale) *TaxReceipt {
	x, _ := pr.State.Sales.AsSold(now)
	books, tax := report.BooksOf(&pr.State.Acts, x.Unit), pr.State.Invoices.Tax()
	day := report.HandOverDay(x, sellingZone(pr))
	if len(tax.Rates) == 0 || day == 0 || day < tax.From || !pr.State.Committed.Sales.Sales.Has(x.ID) {
		return nil
	}
	setup, _ := booksapi.GetBillingSetup(pr, api.Nothing{}) // it never fails
	h, _ := pr.State.Sales.HistoryOf(x.ID)
	was := h.Issuer // the settings only fill its gaps
	setup.Name, setup.Address = cmp.Or(was.Name, setup.Name), cmp.Or(was.Address, setup.Address)
	setup.TaxNumber, setup.Footer = cmp.Or(was.TaxNumber, setup.TaxNumber), cmp.Or(was.Footer, setup.Footer)
	taxes, unrated := books.SaleTaxes(x)
	r := &TaxReceipt{Number: "S-" + strconv.FormatInt(x.Number+1, 10), Day: day.String(), Seller: setup.InvoiceParty,
		Taxes: booksapi.TaxedAmounts(pr, taxes, x.Unit)}
	add := func(line *reason.Reason) { r.Text = append(r.Text, api.Heading(pr.Speaker, line)) }
	money := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: x.Unit} }
	name := pr.Language.TaxName(tax.Name)
	for i, t := range taxes {
		add(reason.New("reply/tax", name, pr.Language.Number(r.Taxes[i].Rate), money(t.Net), money(t.Tax)))
	}
	if unrated != 0 {
		r.Unrated = pr.FormatAmount(unrated, x.Unit)
		add(reason.New("reply/unrated", money(unrated)))
	}
	add(reason.New("reply/receipt", r.Number, r.Day))
	if now.Status == sale.Cancelled {
		cancelled := bank.DayOf(time.UnixMilli(now.Closed).In(sellingZone(pr)))
		add(reason.New("reply/credited", cancelled.String(), money(x.Amount)))
	}
	r.Text = slices.AppendSeq(r.Text, strings.SplitSeq(strings.TrimSpace(setup.Name+"\n"+setup.Address), "\n"))
	if setup.TaxNumber != "" {
		add(reason.New("reply/tax-number", setup.TaxNumber))
	}
	if setup.Footer != "" {
		r.Text = append(r.Text, strings.Split(setup.Footer, "\n")...)
	}
	r.Rates = make([]string, len(now.Lines))
	for i, rate := range books.SaleRates(now) {
		if rate >= 0 {
			r.Rates[i] = category.Percent(rate)
		}
	}
	var public PublicReceipt
	replyWriter{Presenter: pr, zone: sellingZone(pr)}.addSale(&public, now, nil)
	r.Payment = public.Payment
	return r
}
