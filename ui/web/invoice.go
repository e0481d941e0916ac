package web

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/invoice"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

const (
	invoiceStyle = "invoice"
	goodsField   = "goods:" // is followed by an order's ID

	// maxOtherOrders is how many of the supplier's latest orders the form offers for the same invoice.
	maxOtherOrders = 12
)

// invoicesPage lists invoices.
type invoicesPage struct {
	api.InvoicesA
	Query              api.InvoicesQ
	Suppliers          []api.Who
	MayEnter, MayIssue bool // whether the user may enter a received or an issued invoice without an order
}

func showInvoices(v *api.View, r *visit) (out pageResult, err error) {
	query := r.URL.Query()
	d := invoicesPage{Query: api.InvoicesQ{
		Supplier: query.Get("supplier"), Search: query.Get("q"), Page: api.Page{After: query.Get("after")},
	}}
	d.Suppliers = ownersOfKind(v, ledger.OwnerSupplier)
	d.MayEnter, d.MayIssue = checkInvoiceAuthor(v, false) == nil, checkInvoiceAuthor(v, true) == nil
	d.InvoicesA, err = api.InvoicesR.Answer(v, d.Query)
	return pageResult{file: "invoices", title: "Invoices", data: d, style: invoiceStyle}, err
}

func showInvoice(v *api.View, r *visit) (pageResult, error) {
	in, err := api.InvoiceR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "invoice", title: "Invoice", data: in, style: invoiceStyle, live: "invoice"}, err
}

// invoiceForm is the form that enters or corrects an invoice, or the review of what was posted in it.
type invoiceForm struct {
	Before api.Invoice // the initial values; its ID is zero for a new invoice
	Orders []invoiceOrderChoice
	Shared bool // whether one of Orders is in progress, so that its baskets can share charges
	Photos []api.Photo

	AskAdditional bool // whether the form was refused because it seems to repeat another invoice
	Review        *api.InvoiceA
	Posted        []field

	// Only the page of an order has these.
	Summary  *api.InvoiceSummary
	Invoices []api.Invoice
}

// invoiceOrderChoice is an order that the form offers.
type invoiceOrderChoice struct {
	order.Order
	Opened   time.Time
	Estimate string
	Covered  bool // whether it is selected at first
}

// Corrects reports whether the form corrects an invoice.
func (f invoiceForm) Corrects() bool { return f.Before.ID != record.ID{} }

// MaxPhotos returns how many photos an invoice can have.
func (invoiceForm) MaxPhotos() int { return invoice.MaxPhotos }

func showOrderInvoices(v *api.View, r *visit) (out pageResult, err error) {
	o, err := desk.FindOrder(v.State, r.PathValue("id"))
	if err := cmp.Or(v.State.People.Need(member.Invoices), err); err != nil {
		return out, err
	}
	summary := v.InvoiceSummary(o.ID)
	d := invoiceForm{Summary: &summary, Before: api.Invoice{
		Day: r.today(), Unit: o.Unit, Orders: []api.InvoicePart{{Order: o.ID}},
		DeliverySharing: string(invoice.ByValue), DiscountSharing: string(invoice.ByValue),
	}}
	all, err := api.InvoicesR.Whole(v, api.InvoicesQ{Order: o.ID.String()})
	if d.Invoices = all.Invoices; err == nil && summary.MayEnter {
		err = d.fill(v, r, o.Supplier)
	}
	return pageResult{file: "invoice-edit", title: "Invoice for {0}", titleArg: o.Title, data: d,
		style: invoiceStyle}, err
}

func showInvoiceCorrection(v *api.View, r *visit) (out pageResult, err error) {
	in, err := api.InvoiceR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	switch {
	case err != nil:
		return out, err
	case in.Status == "withdrawn":
		return out, reason.New("invoice/withdrawn")
	case len(in.Orders) == 0:
		return showDirectInvoiceForm(v, r, in.Invoice)
	case !in.MayChange:
		return out, order.CheckBuyer(v.State.People, v.Me)
	}
	d := invoiceForm{Before: in.Invoice}
	err = d.fill(v, r, in.Supplier.ID)
	return pageResult{file: "invoice-edit", title: "Correct invoice", data: d, style: invoiceStyle}, err
}

// fill adds the choices of the form, or its review.
func (f *invoiceForm) fill(v *api.View, r *visit, supplier record.ID) error {
	if r.reviewing && r.typed("do") == "look" {
		review, err := api.InvoicePreviewR.Answer(v, r.typedInvoice())
		f.Review, f.Posted = &review, r.inputFields()
		return err
	}
	f.Photos = photosForForm(v, r, f.Before.Photos)
	if r.err != nil {
		code := api.AsError(r.err).Code
		f.AskAdditional = code == "invoice/second" || code == "invoice/total-twice"
	}
	f.AskAdditional = f.AskAdditional || r.typed("additional") != ""
	others := 0
	for o := range v.State.Orders.Latest() {
		covered := slices.ContainsFunc(f.Before.Orders, func(p api.InvoicePart) bool { return p.Order == o.ID })
		fits := o.Supplier == supplier && o.Unit == f.Before.Unit && invoice.CheckOrder(o) == nil
		if !covered && (!fits || others == maxOtherOrders) {
			continue
		}
		if !covered {
			others++
		}
		unit, _ := v.State.People.Unit(o.Unit)
		estimate := ledger.FormatAmount(desk.EstimateOf(v.State, o), unit)
		f.Orders = append(f.Orders, invoiceOrderChoice{o, time.UnixMilli(o.Time), estimate, covered})
		f.Shared = f.Shared || !o.Status.Final()
	}
	return nil
}

// typedInvoice reads the form of either page.
func (v *visit) typedInvoice() wish.EnterInvoice {
	typed := func(name string) *string { return new(v.typed(name)) }
	w := wish.EnterInvoice{
		Total: typed("total"), Credit: v.typed("credit") != "", Number: typed("number"), Day: typed("day"),
		Deposits: typed("deposits"), Returned: typed("returned"), Shelf: typed("shelf"), Delivery: typed("delivery"),
		Discount: typed("discount"), DeliverySharing: v.typed("delivery_sharing"),
		DiscountSharing: v.typed("discount_sharing"), Note: typed("note"), Photos: photosToKeep(v),
		Additional: v.typed("additional") != "", Attached: v.postedAttached(),
	}
	orders := v.PostForm["order"]
	if strings.HasPrefix(v.URL.Path, "/invoices/") {
		w.Corrects, w.Version = v.PathValue("id"), v.typed("version")
	} else if len(orders) == 0 {
		orders = []string{v.PathValue("id")}
	}
	for _, id := range orders {
		w.Orders = append(w.Orders, wish.InvoicedOrder{Order: id, Goods: v.typed(goodsField + id)})
	}
	return w
}

func reviewInvoice(v *visit) (string, error) { return v.review(v.typedInvoice(), nil) }

func enterInvoice(v *visit) (string, error) {
	w := v.typedInvoice()
	if w.Corrects != "" {
		return v.signAndConfirm(w, v.say("The invoice is corrected."), "/invoices/"+w.Corrects)
	}
	return v.signAndConfirm(w, v.say("The invoice is saved."), v.URL.Path)
}
