package books

import (
	"slices"

	"coop/crdt/rules/ledger"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

const (
	invoicesPath = "/invoices"
	invoiceStyle = "invoice"

	// maxUnfilteredInvoices is how many invoices the list has before it offers a search.
	maxUnfilteredInvoices = 10
)

// invoicesPage is the list of all invoices, received and issued.
type invoicesPage struct {
	booksapi.InvoicesResponse
	Overdue            []booksapi.OverdueInvoice // they come first, and are not among the others
	Query              booksapi.InvoicesRequest
	Suppliers          []api.Who // nil if the list is too short to need a search
	MayEnter, MayIssue bool      // whether the user may enter a received or an issued invoice
}

func showInvoices(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := invoicesPage{Query: booksapi.InvoicesRequest{
		Supplier: r.Query("supplier"), Search: r.Query("q"), Page: api.Page{After: r.Query("after")},
	}}
	d.MayEnter, d.MayIssue = checkInvoiceAuthor(pr, false) == nil, checkInvoiceAuthor(pr, true) == nil
	if d.InvoicesResponse, err = booksapi.InvoicesRoute.Answer(pr, d.Query); err != nil {
		return out, err
	}
	if r.URL.RawQuery != "" || len(d.Invoices) > maxUnfilteredInvoices {
		d.Suppliers = ownersOfKind(pr, ledger.OwnerSupplier)
	}
	if d.Query.Search == "" {
		d.putOverdueFirst(pr)
	}
	for i := range d.Invoices {
		addCustomerName(pr, &d.Invoices[i].Supplier)
	}
	for i := range d.Overdue {
		addCustomerName(pr, &d.Overdue[i].Client)
	}
	return kit.Page{Template: "invoices", Title: "Invoices", Data: d, Style: invoiceStyle}, nil
}

// addCustomerName starts the name of a job's account with that of its customer, if the user can read it.
func addCustomerName(pr *api.Presenter, account *api.Who) {
	if c := booksapi.JobCustomerOf(pr, account.ID); c != nil && c.Name != "" {
		account.Name = c.Name + " · " + account.Name
	}
}

// putOverdueFirst moves the overdue invoices to the top of the first page.
func (d *invoicesPage) putOverdueFirst(pr *api.Presenter) {
	overdue, _ := booksapi.OverdueRoute.Answer(pr, api.Nothing{}) // without it, they stay in their places
	for _, o := range overdue.Invoices {
		if d.Query.Supplier != "" && d.Query.Supplier != o.Client.ID.String() {
			continue
		}
		d.Invoices = slices.DeleteFunc(d.Invoices, func(in booksapi.Invoice) bool { return in.ID == o.ID })
		if d.Query.After == "" {
			d.Overdue = append(d.Overdue, o)
		}
	}
}

func showInvoice(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	in, err := booksapi.InvoiceRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if err == nil && in.Billed != "" {
		return showClientInvoice(pr, r, in)
	}
	return kit.Page{Template: "invoice", Title: "Invoice", Data: in, Style: invoiceStyle, Live: "invoice"}, err
}
