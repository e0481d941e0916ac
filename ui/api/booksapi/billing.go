package booksapi

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/format/statement"
	"coop/node/service/accounts"
	"coop/node/service/billing"
	"coop/node/service/debts"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// ClientInvoice is all that is printed on an invoice or a credit note that Coop writes. Dates are YYYY-MM-DD.
	ClientInvoice struct {
		ID     record.ID `json:"id,omitzero"` // absent from a draft
		Client api.Who   `json:"client"`
		Kind   string    `json:"kind"`             // invoice, credit-note, write-off or waiver
		Number string    `json:"number,omitempty"` // absent until it is confirmed; only the first two kinds get one
		Day    string    `json:"day"`
		Due    string    `json:"due"`
		From   string    `json:"from"` // the first day of the period of service
		Until  string    `json:"until"`

		Seller    InvoiceParty `json:"seller"` // empty if a decision erased the details
		Buyer     InvoiceParty `json:"buyer"`
		Reference string       `json:"reference,omitempty"` // the client's own
		Note      string       `json:"note,omitempty"`
		Exemption string       `json:"exemption,omitempty"`
		Footer    string       `json:"footer,omitempty"`
		Language  string       `json:"language,omitempty"`

		Unit      string        `json:"unit"`
		Lines     []InvoiceLine `json:"lines"`
		Inclusive bool          `json:"inclusive"` // whether the lines include tax
		TaxName   string        `json:"tax_name,omitempty"`
		Taxes     []TaxedAmount `json:"taxes"` // empty if no line has tax
		Net       string        `json:"net"`
		Tax       string        `json:"tax"`
		Total     string        `json:"total"`
		Time      []BilledDay   `json:"time,omitempty"` // the hours behind the lines, if they add up to them

		Corrects *InvoiceLink  `json:"corrects,omitempty"`
		Cancels  bool          `json:"cancels,omitempty"`  // whether that invoice is billed again
		Replaces []InvoiceLink `json:"replaces,omitempty"` // the cancelled invoices whose place it takes
		Credits  []InvoiceLink `json:"credits,omitempty"`  // its credit notes and write-offs, newest first
		PayTo    *PayTo        `json:"pay_to,omitempty"`   // its code asks for what is left

		// An invoice has these once a part of it is paid, credited or written off.
		Settled string `json:"settled,omitempty"`
		Left    string `json:"left,omitempty"`
		Assumed bool   `json:"assumed,omitempty"` // whether they depend on payments which name no invoice
	}

	// InvoiceParty is the co-op or its client, as an invoice names them.
	InvoiceParty struct {
		Name      string `json:"name"`
		Address   string `json:"address,omitempty"`
		TaxNumber string `json:"tax_number,omitempty"`
	}

	// InvoiceLine is one line of a [ClientInvoice].
	InvoiceLine struct {
		Text     string `json:"text"`     // may be empty for time, and on a credit note
		Quantity string `json:"quantity"` // a decimal, or a time such as 6:20
		IsTime   bool   `json:"is_time,omitempty"`
		Price    string `json:"price"` // of one, or of an hour
		Tax      string `json:"tax"`   // a percentage
		Amount   string `json:"amount"`
		From     string `json:"from,omitempty"`
		Until    string `json:"until,omitempty"`
		NetPrice string `json:"net_price,omitempty"` // the price without tax, rounded, if it includes any
	}

	// BilledDay is the time that an invoice bills for one day.
	BilledDay struct {
		Day   string `json:"day"`
		Hours string `json:"hours"` // such as 6:20; negative for a correction
	}

	// InvoiceLink names a related invoice.
	InvoiceLink struct {
		ID     record.ID `json:"id"`
		Number string    `json:"number,omitempty"`
		Day    string    `json:"day"`
		Total  string    `json:"total"`
	}

	// PayTo is the bank account that a client is asked to pay.
	PayTo struct {
		BankDetails
		Code string `json:"code,omitempty"` // the text of an EPC069-12 QR code; only for euro accounts
	}

	// OverdueResponse lists the overdue invoices, the earliest due first.
	OverdueResponse struct {
		Invoices []OverdueInvoice `json:"invoices"`
	}

	// OverdueInvoice is an issued invoice that is not paid in full after its due date.
	OverdueInvoice struct {
		InvoiceLink
		Client  api.Who `json:"client"`
		Due     string  `json:"due"`
		Days    int     `json:"days"` // since it was due
		Left    string  `json:"left"`
		Unit    string  `json:"unit"`
		Assumed bool    `json:"assumed,omitempty"` // whether that depends on payments which name no invoice

		// Of a correction or withdrawal that is not booked, these are the status and approval as in an invoice.
		Status   string `json:"status,omitempty"`
		Approval string `json:"approval,omitempty"`
	}

	// PaymentReminder is all that is printed on a reminder to one client.
	PaymentReminder struct {
		Seller, Buyer    InvoiceParty
		Footer, Language string
		Invoices         []OverdueInvoice
		Total, Unit      string
		Reference        string // for the transfer
		PayTo            *PayTo
	}
)

func getClientInvoice(pr *api.Presenter, q api.IDRequest) (ClientInvoice, error) {
	in, err := debts.FindInvoice(pr.State, q.ID)
	if err == nil && !pr.State.Invoices.Bills.Has(in.ID) {
		err = reason.New("billing/written-elsewhere")
	}
	if err != nil {
		return ClientInvoice{}, err
	}
	return clientInvoice(pr, in), nil
}

func clientInvoice(pr *api.Presenter, in invoice.Invoice) ClientInvoice {
	b, _ := pr.State.Invoices.Bills.Get(in.ID)
	out := describeBill(pr, in, b, billing.InvoiceDetails(pr.View, b), pr.State.Invoices.HoursOf(in.ID))
	for c := range pr.State.Invoices.CreditsOf(in.ID) {
		out.Credits = append(out.Credits, invoiceLink(pr, c))
	}
	if !b.Creditable() {
		return out
	}
	debt, _ := debts.Debt(pr.State, in.ID)
	if x := debts.OwedCacheOf(pr.View).Settlement(pr.State, debt, in.ID); x.Left != b.Total() {
		out.Settled, out.Left = pr.FormatAmount(b.Total()-x.Left, in.Unit), pr.FormatAmount(x.Left, in.Unit)
		out.Assumed, out.PayTo = x.Assumed, nil
		if x.Left > 0 {
			out.PayTo = payTo(pr, b.Bank, in.Unit, x.Left, out.Number)
		}
	}
	return out
}

func invoiceLink(pr *api.Presenter, in invoice.Invoice) InvoiceLink {
	return InvoiceLink{
		in.ID, debts.InvoiceNumber(pr.State, in), in.Day.String(), pr.FormatAmount(in.Direct.Total, in.Unit),
	}
}

// billKind returns [ClientInvoice.Kind].
func billKind(b invoice.Bill) string {
	switch {
	case b.WritesOff():
		return "write-off"
	case b.Creditable():
		return "invoice"
	case b.Total() < 0 || b.CancelsOut():
		return "credit-note"
	}
	return "waiver"
}

func describeBill(
	pr *api.Presenter, in invoice.Invoice, b invoice.Bill, d invoice.Details, items []hours.Item,
) ClientInvoice {
	out := ClientInvoice{
		ID: in.ID, Client: pr.Who(in.Supplier), Kind: billKind(b), Number: debts.InvoiceNumber(pr.State, in),
		Day: in.Day.String(), Due: b.Due.String(), From: b.First.String(), Until: b.Last.String(),
		Seller: InvoiceParty(d.Seller), Buyer: InvoiceParty(d.Buyer), Reference: d.Reference, Note: d.Note,
		Footer: d.Footer, Language: d.Language, Unit: in.Unit, Lines: invoiceLines(pr, b.Lines, in.Unit),
		Inclusive: b.Inclusive, TaxName: d.TaxName, Taxes: []TaxedAmount{}, Time: billedDays(b, items),
	}
	for i, l := range b.Lines {
		if b.Inclusive && l.Rate > 0 {
			out.Lines[i].NetPrice = unitPrice(pr, invoice.Including(l.Price, l.Rate).Net, l.Fine, in.Unit)
		}
	}
	var net, tax int64
	taxes := b.Taxes()
	for _, t := range taxes {
		net, tax = net+t.Net, tax+t.Tax
		if t.Rate == 0 {
			out.Exemption = d.Exemption
		} else {
			out.Taxes = TaxedAmounts(pr, taxes, in.Unit)
		}
	}
	out.Net = pr.FormatAmount(net, in.Unit)
	out.Tax = pr.FormatAmount(tax, in.Unit)
	out.Total = pr.FormatAmount(net+tax, in.Unit)
	if of, ok := pr.State.Invoices.Invoices.Get(b.Corrects); ok {
		out.Corrects, out.Cancels = new(invoiceLink(pr, of)), b.Frees
	}
	for _, id := range b.Replaces {
		if of, ok := pr.State.Invoices.Invoices.Get(id); ok {
			out.Replaces = append(out.Replaces, invoiceLink(pr, of))
		}
	}
	if net+tax > 0 {
		out.PayTo = payTo(pr, b.Bank, in.Unit, net+tax, out.Number)
	}
	return out
}

func invoiceLines(pr *api.Presenter, lines []invoice.Line, unit string) []InvoiceLine {
	all := make([]InvoiceLine, len(lines))
	for i, l := range lines {
		quantity := ledger.FormatAmount(l.Quantity, member.Unit{Scale: 3})
		all[i] = InvoiceLine{
			Text: l.Text, Quantity: strings.TrimSuffix(strings.TrimRight(quantity, "0"), "."), IsTime: l.Time,
			Price: unitPrice(pr, l.Price, l.Fine, unit), Tax: category.Percent(l.Rate),
			Amount: pr.FormatAmount(l.Amount(), unit),
		}
		if l.Time {
			all[i].Quantity = FormatBilledTime(l.Quantity)
		}
		if l.First != 0 {
			all[i].From, all[i].Until = l.First.String(), l.Last.String()
		}
	}
	return all
}

// unitPrice formats a price. A fine one such as 1.1250 keeps its last zero, without which it would look like thousands.
func unitPrice(pr *api.Presenter, n int64, fine bool, unit string) string {
	if !fine {
		return pr.FormatAmount(n, unit)
	}
	u, _ := pr.State.People.Unit(unit)
	u.Scale += 2
	price := ledger.FormatAmount(n, u)
	if strings.HasPrefix(price, "0.") {
		return strings.TrimSuffix(price, "0")
	}
	return price
}

// FormatBilledTime formats minutes as hours and minutes, such as "7:30". They may be negative.
func FormatBilledTime(minutes int64) string {
	if minutes < 0 {
		return "-" + work.FormatMinutes(-minutes)
	}
	return work.FormatMinutes(minutes)
}

// billedDays sums by day the hours that the dated lines of b charge. It returns nil if the treasurer changed their
// time, because the client could then not check one against the other.
func billedDays(b invoice.Bill, items []hours.Item) (all []BilledDay) {
	lines := slices.DeleteFunc(slices.Clone(b.Lines), func(l invoice.Line) bool { return !l.Time || l.First == 0 })
	var unexplained, sum int64
	for _, l := range lines {
		unexplained += l.Quantity
	}
	var day bank.Day
	for _, item := range items {
		if !slices.ContainsFunc(lines, func(l invoice.Line) bool { return l.First <= item.Day && item.Day <= l.Last }) {
			continue
		}
		if item.Day != day {
			all = append(all, BilledDay{Day: item.Day.String()})
			day = item.Day
			sum = 0
		}
		sum, unexplained = sum+item.Minutes, unexplained-item.Minutes
		all[len(all)-1].Hours = FormatBilledTime(sum)
	}
	if unexplained != 0 {
		return nil
	}
	return all
}

// payTo describes the bank details in a document or, if it has none, today's. Without a reference there is no code.
func payTo(pr *api.Presenter, doc record.ID, unit string, amount int64, reference string) *PayTo {
	account := billing.InvoiceAccount(pr.View, unit)
	details := cmp.Or(accounts.BankDetailsOf(pr.View, doc), accounts.BankDetailsOf(pr.View, account.Details))
	if details.IBAN == "" {
		return nil
	}
	out := &PayTo{BankDetails: BankDetails{
		Holder: text.Line(details.Holder), IBAN: text.Line(details.IBAN), BIC: statement.NormalizeAccount(details.BIC),
	}}
	u, _ := pr.State.People.Unit(unit)
	if sum, ok := epcAmount(amount, u); ok && reference != "" && account.Currency == "EUR" && out.HasIBAN() {
		out.Code = epcCode(out.BankDetails, sum, "", text.Begin(reference, maxEPCText-1))
	}
	return out
}

func listOverdue(pr *api.Presenter, _ api.Nothing) (OverdueResponse, error) {
	out := OverdueResponse{Invoices: []OverdueInvoice{}}
	for _, o := range billing.OverdueInvoices(pr.View) {
		out.Invoices = append(out.Invoices, overdueInvoice(pr, o))
	}
	return out, nil
}

func overdueInvoice(pr *api.Presenter, o billing.OverdueInvoice) OverdueInvoice {
	out := OverdueInvoice{
		InvoiceLink: invoiceLink(pr, o.Invoice), Client: pr.Who(o.Supplier), Due: o.Due.String(),
		Days: int(pr.Today() - o.Due), Left: pr.FormatAmount(o.Left, o.Unit), Unit: o.Unit, Assumed: o.Assumed,
	}
	if c, held := debts.ChangeAwaiting(pr.State, o.Invoice); held {
		out.Status, out.Approval = invoiceStatus(o.Invoice), string(c.Status)
	}
	return out
}

// PresentPaymentReminder returns a reminder of all that is overdue from the client of an invoice. It has today's
// addresses.
func PresentPaymentReminder(pr *api.Presenter, typed string) (out PaymentReminder, err error) {
	in, err := debts.FindInvoice(pr.State, typed)
	if err != nil {
		return out, err
	}
	c, _ := pr.State.Clients.Clients.Get(in.Supplier)
	c.Name = view.NameOf(pr.State, in.Supplier)
	d := billing.InvoiceParties(pr.View, c)
	if pr.State.Ledger.IsJobAccount(in.Supplier) {
		b, _ := pr.State.Invoices.Bills.Get(in.ID)
		d.Buyer = billing.InvoiceDetails(pr.View, b).Buyer // only its invoice can name the customer
	}
	out = PaymentReminder{
		Seller: InvoiceParty(d.Seller), Buyer: InvoiceParty(d.Buyer), Footer: d.Footer, Language: d.Language,
	}
	var sum int64
	for _, o := range billing.OverdueInvoices(pr.View) {
		if row := overdueInvoice(pr, o); o.Supplier == in.Supplier && row.Number != "" {
			out.Invoices, sum = append(out.Invoices, row), sum+o.Left
			out.Reference = strings.TrimSpace(out.Reference + " " + row.Number)
		}
	}
	if sum == 0 {
		return out, reason.New("billing/not-overdue", in.Supplier)
	}
	out.Total = pr.FormatAmount(sum, in.Unit)
	out.Unit = in.Unit
	out.PayTo = payTo(pr, record.ID{}, in.Unit, sum, out.Reference)
	return out, nil
}

// IsPaid reports whether payments or a deposit have settled an invoice that no credit note or write-off reduces.
func IsPaid(pr *api.Presenter, in ClientInvoice) bool {
	if b, _ := pr.State.Invoices.Bills.Get(in.ID); b.CancelsOut() {
		return b.Creditable() && len(in.Credits) == 0
	}
	debt, _ := debts.Debt(pr.State, in.ID)
	return debt.Total > 0 && len(in.Credits) == 0 &&
		debts.OwedCacheOf(pr.View).Settlement(pr.State, debt, in.ID).Left == 0
}
