package books

import (
	"cmp"
	"html/template"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/internal/parse"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const (
	printTemplate = "billing-print"

	maxPrinted = 200 // invoices on one page
)

// printPage has documents for clients, each in its reader's language.
type printPage struct {
	Heading template.HTML
	Sheets  []template.HTML
	Day     string // set if it has the invoices of a day
	Drafts  bool   // whether any lacks its number so far
	Assumed bool   // see [booksapi.OverdueInvoice]

	Customer *booksapi.JobCustomer // of the invoice or the reminder; it is not printed

	// Only the page of one invoice has these.
	Invoice *booksapi.InvoiceResponse
	Printed booksapi.ClientInvoice
}

// letter is the data of a document for a client.
type letter[T any] struct {
	Of      T
	Letter  bool // whether the paper is US Letter
	Account string
	Code    template.HTML // the QR code, or ""
}

func renderLetter[T any](
	pr *api.Presenter, r *kit.Request, name, language string, of T, to *booksapi.PayTo,
) (template.HTML, error) {
	d := letter[T]{Of: of, Letter: pr.State.Invoices.Setup().Letter}
	if to != nil {
		d.Account = to.IBAN
		for i := (len(to.IBAN) - 1) / 4 * 4; i > 0 && to.HasIBAN(); i -= 4 {
			d.Account = d.Account[:i] + " " + d.Account[i:]
		}
	}
	if to != nil && to.Code != "" {
		var err error
		if d.Code, err = shared.DrawPaymentCode(to.Code, r.Say("QR code for your banking app")); err != nil {
			return "", err
		}
	}
	return r.RenderIn(pr, language, printTemplate, name, d)
}

func renderInvoice(pr *api.Presenter, r *kit.Request, in booksapi.ClientInvoice) (template.HTML, error) {
	sheet := struct {
		booksapi.ClientInvoice
		Paid bool
	}{in, booksapi.IsPaid(pr, in)}
	return renderLetter(pr, r, "invoice-sheet", in.Language, sheet, in.PayTo)
}

// add appends an invoice, unless it is a write-off or a waiver, which are not for the client.
func (d *printPage) add(pr *api.Presenter, r *kit.Request, id record.ID) (err error) {
	d.Printed, err = booksapi.ClientInvoiceRoute.Answer(pr, api.IDRequest{ID: id.String()})
	if err != nil || (d.Printed.Kind != "invoice" && d.Printed.Kind != "credit-note") {
		return err
	}
	sheet, err := renderInvoice(pr, r, d.Printed)
	d.Sheets, d.Drafts = append(d.Sheets, sheet), d.Drafts || d.Printed.Number == ""
	d.Assumed = d.Assumed || d.Printed.Assumed
	return err
}

// showClientInvoice is the page of an invoice that Coop wrote. Its title becomes the name of a saved PDF file.
func showClientInvoice(pr *api.Presenter, r *kit.Request, in booksapi.InvoiceResponse) (kit.Page, error) {
	d := printPage{Invoice: &in, Customer: booksapi.JobCustomerOf(pr, in.Supplier.ID)}
	err := d.add(pr, r, in.ID)
	page := kit.Page{Template: printTemplate, Title: "Invoice {0}", TitleArg: in.Number, Data: d, Style: billingStyle}
	page.Live = "invoice sheets"
	if in.Billed == "credit-note" {
		page.Title = "Credit note {0}"
	}
	return page, err
}

func showInvoicesOfDay(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	day, err := parse.Day(cmp.Or(r.Query("day"), r.Today()))
	d := printPage{Heading: r.Say("Invoices of {0}", r.FormatDay(day)), Day: bank.DayOf(day).String()}
	for in := range pr.State.Invoices.From(record.ID{}) {
		wanted := in.Day == bank.DayOf(day) && !in.Withdrawn && pr.State.Invoices.Bills.Has(in.ID)
		if wanted && len(d.Sheets) < maxPrinted {
			err = cmp.Or(err, d.add(pr, r, in.ID))
		}
	}
	slices.Reverse(d.Sheets)
	page := kit.Page{Template: printTemplate, Title: "Invoices", Data: d, Style: billingStyle}
	if d.Drafts {
		page.Live = "invoice sheets"
	}
	return page, err
}

func showPaymentReminder(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	reminder, err := booksapi.PresentPaymentReminder(pr, r.PathValue("id"))
	if err != nil {
		return kit.Page{}, err
	}
	sheet, err := renderLetter(pr, r, "reminder-sheet", reminder.Language, reminder, reminder.PayTo)
	d := printPage{Heading: r.Say("Payment reminder"), Sheets: []template.HTML{sheet}}
	d.Customer = booksapi.JobCustomerOf(pr, reminder.Invoices[0].Client.ID)
	d.Assumed = slices.ContainsFunc(reminder.Invoices, func(o booksapi.OverdueInvoice) bool { return o.Assumed })
	return kit.Page{Template: printTemplate, Title: "Payment reminder", Data: d, Style: billingStyle}, err
}
