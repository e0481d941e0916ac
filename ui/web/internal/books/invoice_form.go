package books

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const (
	issuedInvoicePath = "/invoices/issued"

	goodsField   = "goods:"  // is followed by an order's ID
	offeredField = "offered" // the orders about which a form that starts from a party has asked

	// maxOtherOrders is how many of the supplier's latest orders the form offers for the same invoice.
	maxOtherOrders = 12
)

// invoiceForm is the form that enters or corrects any invoice that was written elsewhere, or the review of what was
// posted in it. It starts from a party or from an order.
type invoiceForm struct {
	Before booksapi.Invoice // the initial values; its ID is zero for a new invoice
	Orders []invoiceOrderChoice
	Shared bool // whether one of Orders is in progress, so that its baskets can share charges
	Photos []api.Photo
	HasTax bool
	Rates  string // the tax rates of the order's delivery, with which a new invoice starts

	AskAdditional bool // whether the form was refused because it seems to repeat another invoice
	Review        *booksapi.InvoiceResponse
	Posted        []kit.Field

	// Only a form that starts from a party has these.
	Parties    []api.Who
	Funds      []booksapi.Fund
	Categories []booksapi.Category
	Late       *api.Localized // see [booksapi.InvoiceResponse]
	MayBuy     bool
	Budgets    budgetChoice // empty for a correction, and for an invoice that the co-op issued

	// Only the page of an order has these.
	Summary  *booksapi.InvoiceSummary
	Invoices []booksapi.Invoice
}

// invoiceOrderChoice is an order that the form offers.
type invoiceOrderChoice struct {
	order.Order
	Day      string // see [orders.DayOf]
	Estimate string
	Covered  bool // whether it is selected at first
}

// Corrects reports whether the form corrects an invoice.
func (f invoiceForm) Corrects() bool { return f.Before.ID != record.ID{} }

// FromParty reports whether the form asks for the supplier or customer.
func (f invoiceForm) FromParty() bool { return len(f.Before.Orders) == 0 }

// Unit returns the currency that the form selects at first.
func (f invoiceForm) Unit() string { return f.Before.Unit }

// MaxPhotos returns how many photos an invoice can have.
func (invoiceForm) MaxPhotos() int { return invoice.MaxPhotos }

// checkInvoiceAuthor returns an error unless the user may enter an invoice without an order.
func checkInvoiceAuthor(pr *api.Presenter, issued bool) error {
	people := pr.State.People
	terms := invoice.Direct{Fund: people.Coop, Issued: issued}
	return invoice.CheckAuthor(people, pr.Me, terms)
}

// newInvoice returns the initial values of a new invoice.
func newInvoice(r *kit.Request, unit string) booksapi.Invoice {
	byValue := string(invoice.ByValue)
	return booksapi.Invoice{Day: r.Today(), Unit: unit, DeliverySharing: byValue, DiscountSharing: byValue}
}

func showNewInvoice(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d := invoiceForm{Before: newInvoice(r, shared.LikeliestCurrency(view.Units(pr.State)))}
	d.Before.Issued, d.Before.Fund = r.URL.Path == issuedInvoicePath, &api.Who{ID: pr.State.People.Coop}
	if !d.Before.Issued {
		d.Budgets = newBudgetChoice(pr, r)
		d.Before.Unit = cmp.Or(d.Budgets.Unit(), d.Before.Unit)
	}
	err := d.fill(pr, r)
	return kit.Page{Template: "invoice-edit", Title: "Invoice", Data: d, Style: invoiceStyle}, err
}

func showOrderInvoices(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	o, err := orders.FindOrder(pr.State, r.PathValue("id"))
	if err != nil {
		return out, err
	}
	d := invoiceForm{Summary: new(booksapi.PresentInvoiceSummary(pr, o.ID)), Before: newInvoice(r, o.Unit)}
	d.Before.Supplier.ID, d.Before.Orders = o.Supplier, []booksapi.InvoicePart{{Order: o.ID}}
	d.Rates = orders.DeliveryRates(pr.State, o)
	all, err := booksapi.InvoicesRoute.Whole(pr, booksapi.InvoicesRequest{Order: o.ID.String()})
	d.Invoices = all.Invoices
	if err == nil && d.Summary.MayEnter {
		err = d.fill(pr, r)
	}
	return kit.Page{Template: "invoice-edit", Title: "Invoice for {0}", TitleArg: o.Title, Data: d,
		Style: invoiceStyle}, err
}

func showInvoiceCorrection(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	in, err := booksapi.InvoiceRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if err != nil {
		return out, err
	}
	switch stored, _ := pr.State.Invoices.Invoices.Get(in.ID); {
	case stored.Withdrawn:
		return out, cmp.Or(debts.HeldWithdrawal(pr.State, stored), reason.New("invoice/withdrawn"))
	case in.Billed != "":
		return out, reason.New("billing/final")
	case !in.MayChange:
		return out, invoice.CheckAuthor(pr.State.People, pr.Me, stored.Direct)
	}
	d := invoiceForm{Before: in.Invoice, Late: in.Late}
	err = d.fill(pr, r)
	return kit.Page{Template: "invoice-edit", Title: "Correct invoice", Data: d, Style: invoiceStyle}, err
}

// fill adds the choices of the form, or its review.
func (f *invoiceForm) fill(pr *api.Presenter, r *kit.Request) error {
	if r.Reviewing {
		review, err := booksapi.InvoicePreviewRoute.Answer(pr, typedInvoice(r))
		f.Review, f.Posted = &review, r.InputFields()
		return err
	}
	repeats := []string{"invoice/second", "invoice/total-twice", "invoice/twice"}
	f.AskAdditional = r.Typed("additional") != "" || (r.Err != nil && slices.Contains(repeats, r.Err.Code))
	if f.FromParty() {
		return f.fillParty(pr, r)
	}
	f.Photos, f.HasTax = shared.PhotosForForm(pr, r, f.Before.Photos), pr.State.Invoices.Tax().From != 0
	others := 0
	for o := range pr.State.Orders.Latest() {
		covered := slices.ContainsFunc(f.Before.Orders, func(p booksapi.InvoicePart) bool { return p.Order == o.ID })
		fits := o.Supplier == f.Before.Supplier.ID && o.Unit == f.Before.Unit && invoice.CheckOrder(o) == nil
		if covered {
			f.offer(pr, o, true)
		} else if fits && others < maxOtherOrders {
			f.offer(pr, o, false)
			others++
		}
	}
	return nil
}

// fillParty adds the choices of a form that starts from a party, and the orders about which it has asked.
func (f *invoiceForm) fillParty(pr *api.Presenter, r *kit.Request) error {
	if err := checkInvoiceAuthor(pr, f.Before.Issued); err != nil {
		return err
	}
	funds, err := booksapi.FundsRoute.Answer(pr, api.Nothing{})
	f.Parties = ownersOfKind(pr, ledger.OwnerSupplier)
	f.Funds = funds.Funds
	f.Categories = booksapi.Categories(pr)
	f.HasTax, f.MayBuy = len(taxRateOptions(r.Translator, f.Categories)) > 0, pr.State.People.MayBuy(pr.Me)
	for _, id := range r.PostForm[offeredField] {
		if o, err := orders.FindOrder(pr.State, id); err == nil && len(f.Orders) < invoice.MaxOrders {
			f.offer(pr, o, false)
		}
	}
	return err
}

func (f *invoiceForm) offer(pr *api.Presenter, o order.Order, covered bool) {
	unit, _ := pr.State.People.Unit(o.Unit)
	estimate := ledger.FormatAmount(orders.EstimateOf(pr.State, o), unit)
	f.Orders = append(f.Orders, invoiceOrderChoice{o, orders.DayOf(pr.State, o).String(), estimate, covered})
	f.Shared = f.Shared || !o.Status.Final()
}
