package books

import (
	"cmp"

	"coop/crdt/invoice"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const issuedInvoicePath = "/invoices/issued"

// directInvoiceForm is the form that enters or corrects an invoice without an order.
type directInvoiceForm struct {
	api.Invoice   // the initial values; its Status is empty for a new invoice
	Parties       []api.Who
	Funds         []api.Fund
	Categories    []api.Category
	Late          *api.Said // see [api.InvoiceA]
	AskAdditional bool      // whether the form was refused because it seems to repeat another invoice
}

// checkInvoiceAuthor returns an error unless the user may enter an invoice without an order.
func checkInvoiceAuthor(v *api.View, issued bool) error {
	people := v.State.People
	terms := invoice.Direct{Fund: people.Coop, Issued: issued}
	return cmp.Or(people.Need(member.Invoices), invoice.CheckAuthor(people, v.Me, terms))
}

func showNewInvoice(v *api.View, r *kit.Visit) (kit.Page, error) {
	return showDirectInvoiceForm(v, r, api.Invoice{
		Issued: r.URL.Path == issuedInvoicePath, Day: r.Today(), Unit: shared.LikeliestCurrency(desk.Units(v.State)),
		Fund: &api.Who{ID: v.State.People.Coop},
	}, nil)
}

func showDirectInvoiceForm(v *api.View, r *kit.Visit, before api.Invoice, late *api.Said) (kit.Page, error) {
	funds, err := api.FundsR.Answer(v, api.Nothing{})
	d := directInvoiceForm{
		Invoice: before, Parties: ownersOfKind(v, ledger.OwnerSupplier), Funds: funds.Funds,
		Categories: v.Categories(), Late: late,
		AskAdditional: r.Typed("additional") != "" || r.Err != nil && api.AsError(r.Err).Code == "invoice/twice",
	}
	err = cmp.Or(checkInvoiceAuthor(v, before.Issued), err)
	return kit.Page{Template: "invoice-direct", Title: "Invoice", Data: d, Style: invoiceStyle}, err
}

func bookInvoice(v *kit.Visit) (string, error) {
	w := wish.BookInvoice{
		Corrects: v.PathValue("id"), Version: v.Typed("version"), Issued: v.URL.Path == issuedInvoicePath,
		Party: cmp.Or(v.Typed("name"), v.Typed("party")), New: v.Typed("name") != "", Unit: v.Typed("unit"),
		Total: v.Typed("total"), Credit: v.Typed("credit") != "", Number: new(v.Typed("number")), Day: v.Typed("day"),
		Category: new(v.Typed("category")), Fund: v.Typed("fund"), Additional: v.Typed("additional") != "",
		Attached: postedAttached(v), Tax: v.Edited("tax"), Reduces: new(v.Typed("reduces")),
	}
	if w.Corrects != "" {
		return v.SignAndConfirm(w, v.Say("The invoice is corrected."), "/invoices/"+w.Corrects)
	}
	return v.SignAndOpen("/invoices/", w)
}
