package billing

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/debts"
	"coop/node/view"
)

// CreditInvoice issues a credit note for an invoice that Coop numbered, or writes it off as a bad debt. Beyond the
// user's allowance, it takes effect once a second person approves it.
type CreditInvoice struct {
	Invoice string `json:"invoice"`          // its number, or an ID prefix
	Amount  string `json:"amount,omitempty"` // with tax; defaults to all of it or, for a write-off, to what is unpaid
	Tax     string `json:"tax,omitempty"`    // the amount's rate; by default the invoice's rates share it
	Note    string `json:"note,omitempty"`   // the reason, which the client sees
	Day     string `json:"day,omitempty"`    // defaults to today
	Number  string `json:"number,omitempty"` // starts a series for credit notes, which later ones continue

	Rebill   bool `json:"rebill,omitempty"`    // frees its hours and fees for a new invoice
	WriteOff bool `json:"write_off,omitempty"` // books it as spending, without a document for the client
}

func (cmd CreditInvoice) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := cmd.Prepare(a.View)
	return issue(a, p, err)
}

// Prepare returns the credit note that cmd would issue.
func (cmd CreditInvoice) Prepare(v *view.View) (p PreparedInvoice, err error) {
	a := &command.Author{View: v}
	inv, unknown := debts.FindInvoice(v.State, cmd.Invoice)
	day, wrongDay := a.ReadEntryDay(cmd.Day)
	of, _ := v.State.Invoices.Bills.Get(inv.ID)
	switch err := cmp.Or(unknown, wrongDay); {
	case err != nil:
		return p, err
	case !of.Creditable():
		return p, reason.New("billing/not-creditable")
	case day < inv.Day:
		return p, reason.New("billing/credit-day", inv.Day.String())
	case cmd.Rebill && cmd.WriteOff:
		return p, reason.New("billing/frees-part")
	}
	c, _ := v.State.Clients.Clients.Get(inv.Supplier)
	c.ID, c.Unit = inv.Supplier, inv.Unit
	p = newInvoice(a, InvoiceDraft{Client: c}, cmd.Note)
	if was := InvoiceDetails(v, of); was.Buyer.Name != "" { // it must name whom the invoice named
		p.Details.Buyer = was.Buyer
		p.Details.Reference = was.Reference
		p.Details.Exemption = was.Exemption
	}
	b := invoice.Bill{First: of.First, Last: of.Last, Due: day, Corrects: inv.ID}
	if b.Series, err = CreditSeries(v, day, strings.TrimSpace(cmd.Number)); err != nil {
		return p, err
	}
	p.Body.Day = day
	p.Body.Category = inv.Direct.Category
	b.Frees = cmd.Rebill
	if cmd.WriteOff {
		p.Body.Category = category.OtherSpending
		b.First = day
		b.Last = day
		b.Series = ""
	}
	b.Lines, b.Inclusive, err = cmd.readLines(a, inv, of)
	p.Body.Bill = b
	return p, err
}

// readLines mirrors the lines of an invoice that is credited whole. Otherwise it returns one line for each rate.
func (cmd CreditInvoice) readLines(
	a *command.Author, v invoice.Invoice, of invoice.Bill,
) (lines []invoice.Line, inclusive bool, err error) {
	if of.CancelsOut() {
		if cmd.WriteOff || strings.TrimSpace(cmd.Amount+cmd.Tax) != "" {
			return nil, false, reason.New("billing/zero-whole")
		}
		if len(slices.Collect(a.State.Invoices.CreditsOf(v.ID))) == 0 {
			return of.Reversed(), of.Inclusive, nil
		}
	}
	byRate, rest := uncredited(a, v)
	if strings.TrimSpace(cmd.Tax) != "" {
		rate, err := accounts.FindTaxRate(a.State, cmd.Tax)
		if err != nil {
			return nil, false, err
		}
		byRate, rest = map[int64]int64{rate: byRate[rate]}, byRate[rate]
	}
	n, most := rest, rest
	if cmd.WriteOff {
		debt, _ := debts.Debt(a.State, v.ID)
		most = min(rest, new(debts.OwedCache).Settlement(a.State, debt, v.ID).Left)
		n = most
	}
	if strings.TrimSpace(cmd.Amount) != "" {
		n, err = a.ReadSignedAmount(cmd.Amount, v.Unit)
	}
	switch n = max(n, -n); {
	case err != nil:
		return nil, false, err
	case most <= 0:
		return nil, false, reason.New("billing/nothing-left")
	case n == 0 || n > most:
		return nil, false, reason.New("billing/credit-range", reason.Amount{N: most, Unit: v.Unit})
	case n == v.Direct.Total:
		return of.Reversed(), of.Inclusive, nil
	}
	var sum, credited int64
	for _, rate := range slices.Sorted(maps.Keys(byRate)) { // the running sum makes the shares add up
		sum += byRate[rate]
		if share := (invoice.Taxed{Net: sum}).Share(n, rest).Net - credited; share != 0 {
			lines = append(lines, invoice.Line{Quantity: -invoice.One, Price: share, Rate: rate})
			credited += share
		}
	}
	return lines, true, nil
}

// uncredited returns what can still be credited of an invoice, with tax.
func uncredited(a *command.Author, v invoice.Invoice) (byRate map[int64]int64, sum int64) {
	byRate = map[int64]int64{}
	for _, part := range append(slices.Collect(a.State.Invoices.CreditsOf(v.ID)), v) {
		for _, t := range a.State.Invoices.TaxesOf(part) {
			byRate[t.Rate], sum = byRate[t.Rate]+t.Gross(), sum+t.Gross()
		}
	}
	return byRate, sum
}

// invoiceReducedBy returns the invoice that billed the hours which a draft takes back, if it has that much left.
func invoiceReducedBy(a *command.Author, x InvoiceDraft, amount int64) record.ID {
	for _, item := range x.Hours {
		for _, part := range takenBack(a.View, x.Client.ID, item) {
			if _, rest := uncredited(a, part.Invoice); rest >= amount {
				return part.Invoice.ID
			}
		}
	}
	return record.ID{}
}

// writeOffProblem returns a reason if a draft takes back hours of an invoice with a write-off. The client would be
// credited with money that they never paid.
func writeOffProblem(a *command.Author, x InvoiceDraft) *reason.Reason {
	for _, item := range x.Hours {
		for _, part := range takenBack(a.View, x.Client.ID, item) {
			for credit := range a.State.Invoices.CreditsOf(part.Invoice.ID) {
				if b, _ := a.State.Invoices.Bills.Get(credit.ID); b.WritesOff() && part.Line.Price != 0 {
					return reason.New("billing/written-off", part.Invoice.Number)
				}
			}
		}
	}
	return nil
}
