package books

import (
	"slices"

	"coop/crdt/rules/ledger"
	"coop/ui/api"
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
	api.InvoicesA
	Overdue            []api.OverdueInvoice // they come first, and are not among the others
	Query              api.InvoicesQ
	Suppliers          []api.Who // nil if the list is too short to need a search
	MayEnter, MayIssue bool      // whether the user may enter a received or an issued invoice
}

func showInvoices(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	d := invoicesPage{Query: api.InvoicesQ{
		Supplier: r.Query("supplier"), Search: r.Query("q"), Page: api.Page{After: r.Query("after")},
	}}
	d.MayEnter, d.MayIssue = checkInvoiceAuthor(v, false) == nil, checkInvoiceAuthor(v, true) == nil
	if d.InvoicesA, err = api.InvoicesR.Answer(v, d.Query); err != nil {
		return out, err
	}
	if r.URL.RawQuery != "" || len(d.Invoices) > maxUnfilteredInvoices {
		d.Suppliers = ownersOfKind(v, ledger.OwnerSupplier)
	}
	if d.Query.Search == "" {
		d.putOverdueFirst(v)
	}
	return kit.Page{Template: "invoices", Title: "Invoices", Data: d, Style: invoiceStyle}, nil
}

// putOverdueFirst moves the overdue invoices to the top of the first page.
func (d *invoicesPage) putOverdueFirst(v *api.View) {
	overdue, _ := api.OverdueR.Answer(v, api.Nothing{}) // without it, they stay in their places
	for _, o := range overdue.Invoices {
		if d.Query.Supplier != "" && d.Query.Supplier != o.Client.ID.String() {
			continue
		}
		d.Invoices = slices.DeleteFunc(d.Invoices, func(in api.Invoice) bool { return in.ID == o.ID })
		if d.Query.After == "" {
			d.Overdue = append(d.Overdue, o)
		}
	}
}

func showInvoice(v *api.View, r *kit.Visit) (kit.Page, error) {
	in, err := api.InvoiceR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err == nil && in.Billed != "" {
		return showClientInvoice(v, r, in)
	}
	return kit.Page{Template: "invoice", Title: "Invoice", Data: in, Style: invoiceStyle, Live: "invoice"}, err
}
