package web

import (
	"cmp"

	"coop/crdt/invoice"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

const issuedInvoicePath = "/invoices/issued"

// directInvoiceForm is the form that enters or corrects an invoice without an order.
type directInvoiceForm struct {
	api.Invoice   // the initial values; its Status is empty for a new invoice
	Parties       []api.Who
	Funds         []api.Fund
	Categories    []api.Category
	AskAdditional bool // whether the form was refused because it seems to repeat another invoice
}

// checkInvoiceAuthor returns an error unless the user may enter an invoice without an order.
func checkInvoiceAuthor(v *api.View, issued bool) error {
	people := v.State.People
	terms := invoice.Direct{Fund: people.Coop, Issued: issued}
	return cmp.Or(people.Need(member.Invoices), invoice.CheckAuthor(people, v.Me, terms))
}

func showNewInvoice(v *api.View, r *visit) (pageResult, error) {
	return showDirectInvoiceForm(v, r, api.Invoice{
		Issued: r.URL.Path == issuedInvoicePath, Day: r.today(), Unit: likeliestCurrency(desk.Units(v.State)),
		Fund: &api.Who{ID: v.State.People.Coop},
	})
}

func showDirectInvoiceForm(v *api.View, r *visit, before api.Invoice) (pageResult, error) {
	funds, err := api.FundsR.Answer(v, api.Nothing{})
	d := directInvoiceForm{
		Invoice: before, Parties: ownersOfKind(v, ledger.OwnerSupplier), Funds: funds.Funds,
		Categories:    v.Categories(),
		AskAdditional: r.typed("additional") != "" || r.err != nil && api.AsError(r.err).Code == "invoice/twice",
	}
	err = cmp.Or(checkInvoiceAuthor(v, before.Issued), err)
	return pageResult{file: "invoice-direct", title: "Invoice", data: d, style: invoiceStyle}, err
}

func bookInvoice(v *visit) (string, error) {
	w := wish.BookInvoice{
		Corrects: v.PathValue("id"), Version: v.typed("version"), Issued: v.URL.Path == issuedInvoicePath,
		Party: cmp.Or(v.typed("name"), v.typed("party")), New: v.typed("name") != "", Unit: v.typed("unit"),
		Total: v.typed("total"), Credit: v.typed("credit") != "", Number: new(v.typed("number")), Day: v.typed("day"),
		Category: new(v.typed("category")), Fund: v.typed("fund"), Additional: v.typed("additional") != "",
		Attached: v.postedAttached(),
	}
	if w.Corrects != "" {
		return v.signAndConfirm(w, v.say("The invoice is corrected."), "/invoices/"+w.Corrects)
	}
	return v.signAndOpen("/invoices/", w)
}
