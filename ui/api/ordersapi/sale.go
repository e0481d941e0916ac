package ordersapi

import (
	"slices"
	"strconv"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/internal/ical"
)

type (
	// Sale is a sale to someone who is not a member. Its record says nothing about the customer.
	Sale struct {
		ID        record.ID  `json:"id"`
		Reference string     `json:"reference"` // for the customer's transfer
		Source    record.ID  `json:"source"`    // the ID of the customer's request
		Time      time.Time  `json:"time"`
		Status    string     `json:"status"`  // of the goods: open, completed or cancelled
		Payment   string     `json:"payment"` // unpaid, partial, paid, refund (is due), or none if it was cancelled
		By        api.Who    `json:"by"`
		Payee     api.Who    `json:"payee"` // the owner of the listings, or a fund
		Unit      string     `json:"unit"`
		Amount    string     `json:"amount"`
		Paid      string     `json:"paid"` // less refunds
		Due       string     `json:"due"`  // negative if a refund is due that nobody has entered yet
		Lines     []SaleLine `json:"lines"`
		Closed    *time.Time `json:"closed,omitempty"`
		Committed bool       `json:"minuted"`             // whether its status is committed
		Estimated bool       `json:"estimated,omitempty"` // whether amount still depends on a delivery or a weight
		Invoiced  bool       `json:"invoiced,omitempty"`  // whether it books work that is invoiced later
		// on a packing list, its customer if this device knows them
		Customer *Customer `json:"customer,omitempty"`
		// payments less refunds that lack their second signature, and so are not in paid
		Waiting string `json:"waiting,omitempty"`
	}

	// SaleLine is one line of a sale.
	SaleLine struct {
		Title    string     `json:"title"`
		Quantity string     `json:"quantity"`           // pieces or kilograms
		Gets     string     `json:"gets,omitempty"`     // how much of that the order supplies, once that is known
		Charge   string     `json:"charge,omitempty"`   // for goods from an order
		Recorded bool       `json:"recorded,omitempty"` // on a packing list, whether gets is a recorded weight
		Weighed  bool       `json:"weighed"`
		Listing  *record.ID `json:"listing,omitempty"`
		Order    *api.Item  `json:"order,omitempty"`
		Code     string     `json:"code,omitempty"` // of an article, or an item on the shelf
		From     *time.Time `json:"from,omitempty"` // for a booking
		Until    *time.Time `json:"until,omitempty"`
		Size     string     `json:"size,omitempty"` // of one piece
		Pickup   *time.Time `json:"pickup,omitempty"`
	}

	// SalePayment is a bank or cash entry that names a sale.
	SalePayment struct {
		ID      record.ID `json:"id"`
		Day     string    `json:"day"`
		Amount  string    `json:"amount"` // negative for a refund
		Account api.Who   `json:"account"`
		Waiting bool      `json:"waiting"` // whether it lacks its second signature, and so does not count yet
	}

	// SaleResponse is a sale in full.
	SaleResponse struct {
		Sale
		Payments  []SalePayment    `json:"payments"`
		Warnings  []*api.Localized `json:"warnings,omitempty"`
		MayManage bool             `json:"may_manage"` // whether the user may complete, reprice and cancel it
		MayPay    bool             `json:"may_pay"`    // whether the user may enter payments and refunds

		// whether the customer is asked to pay an estimate now
		Advance   bool                       `json:"advance,omitempty"`
		MaybePaid []booksapi.PossiblePayment `json:"maybe_paid,omitempty"`
		// whether the user may enter cash payments and cash refunds as one of its sellers
		MayPayCash bool `json:"may_pay_cash,omitempty"`

		Other   string      `json:"other,omitempty"`   // what the seller added to the price of the goods, or took off
		Receipt *TaxReceipt `json:"receipt,omitempty"` // once the goods are handed over, if the co-op charges tax
		// the corrections that are listed separately, and so are not in other
		Adjustments []SaleAdjustment `json:"adjustments,omitempty"`
	}

	// SalesRequest selects sales.
	SalesRequest struct {
		Unpaid bool `json:"unpaid,omitempty"` // only those with a payment or a refund due
		Open   bool `json:"open,omitempty"`   // only those whose goods were not handed over
		Mine   bool `json:"mine,omitempty"`   // only those that the user accepted
		api.Page
	}

	// SalesResponse is a page of sales, newest first.
	SalesResponse struct {
		Sales []Sale `json:"sales"`
		Next  string `json:"next,omitempty"`
	}
)

// Name returns the title of a line with its size.
func (l SaleLine) Name() string { return orders.WithSize(l.Title, l.Size) }

// Pickup returns when the first of its goods that have a day are collected, or nil.
func (x Sale) Pickup() *time.Time {
	for _, l := range x.Lines {
		if l.Pickup != nil {
			return l.Pickup
		}
	}
	return nil
}

// saleDue returns what is due on a sale, and the sum of its waiting entries. A debt lasts until its payment is
// confirmed, but a refund counts from its first signature, so that nobody returns the money twice.
func saleDue(pr *api.Presenter, x sale.Sale) (due, waiting int64) {
	left := debts.DueForSale(pr.State, x)
	if due = x.Due(); due < 0 || left < 0 {
		due = min(0, left)
	}
	return due, x.Due() - left
}

func salePayment(x sale.Sale, due int64) string {
	switch {
	case due < 0:
		return "refund"
	case x.Status == sale.Cancelled:
		return "none"
	case due == 0:
		return "paid"
	case x.Paid > 0:
		return "partial"
	}
	return "unpaid"
}

func presentSale(pr *api.Presenter, x sale.Sale) Sale {
	committed, _ := pr.State.Committed.Sales.Sales.Get(x.ID)
	due, waiting := saleDue(pr, x)
	out := Sale{
		ID: x.ID, Reference: view.SaleReference(x.Source), Source: x.Source, Time: time.UnixMilli(x.Time).UTC(),
		Status: string(x.Status), Payment: salePayment(x, due), By: pr.Who(x.By), Payee: pr.Who(x.Payee), Unit: x.Unit,
		Amount: pr.FormatAmount(x.Amount, x.Unit), Paid: pr.FormatAmount(x.Paid, x.Unit),
		Due:    pr.FormatAmount(due, x.Unit),
		Closed: api.OptionalTime(x.Closed), Committed: committed.Status == x.Status, Invoiced: x.Invoiced(),
	}
	if waiting != 0 {
		out.Waiting = pr.FormatAmount(waiting, x.Unit)
	}
	out.Lines, out.Estimated = api.AppendEach(out.Lines, x.Lines,
		func(l sale.Line) SaleLine { return presentSaleLine(pr, l) }), !pr.State.Sales.IsFinal(x)
	bill, _ := pr.State.Sales.BillOf(x.ID)
	for i, b := range bill.Lines {
		if l := &out.Lines[i]; l.Order != nil {
			l.Charge = pr.FormatAmount(b.Charge, x.Unit)
			if b.Final || b.Quantity != x.Lines[i].Goods.Quantity {
				l.Gets = quantityOf(order.Article{Per: x.Lines[i].Goods.Per}, b.Quantity)
			}
		}
	}
	return out
}

func presentSaleLine(pr *api.Presenter, l sale.Line) SaleLine {
	g, a := l.Goods, order.Article{Per: l.Goods.Per}
	out := SaleLine{
		Title: view.SaleLineTitle(pr.State, l), Quantity: quantityOf(a, g.Quantity), Weighed: a.Weighed(),
		Order: pr.Item(g.Order), Code: g.Code, From: api.OptionalTime(g.From), Until: api.OptionalTime(g.Until),
		Size: sales.SizeOf(pr.State, g), Pickup: api.OptionalTime(pr.State.Orders.PlanOf(g.Order).Pickup),
	}
	if g.IsListing() {
		out.Listing = &g.Listing
	}
	return out
}

func listSales(pr *api.Presenter, q SalesRequest) (out SalesResponse, err error) {
	all := pr.State.Sales.Of(record.ID{})
	if q.Unpaid || q.Open {
		all = pr.State.Sales.Unfinished()
	}
	unpaid := func(x sale.Sale) bool { due, _ := saleDue(pr, x); return due != 0 }
	matching := api.Filter(all, func(x sale.Sale) bool {
		toHandOver := x.Status == sale.Open && !isPlanned(pr, x)
		return (!q.Unpaid || unpaid(x)) && (!q.Open || toHandOver) && (!q.Mine || x.By == pr.Me.ID)
	})
	out.Sales, out.Next, err = api.PageByRank(pr, q.Page, matching, view.FindSale,
		func(x sale.Sale) (int64, record.ID) { return x.Number, x.ID }, func(x sale.Sale) Sale {
			return presentSale(pr, x)
		})
	return out, err
}

func getSale(pr *api.Presenter, q api.IDRequest) (out SaleResponse, err error) {
	s := pr.State
	x, err := view.FindSale(s, q.ID)
	if err != nil {
		return out, err
	}
	out = SaleResponse{
		Sale: presentSale(pr, x), Payments: []SalePayment{}, MayPay: bank.SignersOf(s.People).IsTreasurer(pr.Me.ID),
		MayManage:  x.Status != sale.Cancelled && x.MayManage(s.People, pr.Me),
		Advance:    sales.NewOutlook(&s.Acts).DueInAdvance(x),
		MayPayCash: !x.Own && s.People.MayBuy(pr.Me) && !pr.Me.Holds(member.Auditor),
	}
	for _, k := range append(slices.Collect(s.Sales.Payments(x.ID)), debts.WaitingForSale(s, x.ID)...) {
		out.Payments = append(out.Payments, SalePayment{
			s.Bank.PaymentOf(k), k.Day.String(), pr.FormatAmount(k.Amount, x.Unit), pr.Who(k.Account),
			!s.Bank.Posted.Has(k),
		})
	}
	var adjusted int64
	out.Adjustments, adjusted = saleAdjustments(pr, x)
	if bill, _ := s.Sales.BillOf(x.ID); bill.Listed > 0 {
		other := x.Amount - adjusted - bill.Shelved
		for _, l := range bill.Lines {
			other -= l.Charge
		}
		if other != 0 {
			out.Other = pr.FormatAmount(other, x.Unit)
		}
	}
	out.Receipt = presentTaxReceipt(pr, x)
	if x.Due() != 0 {
		out.MaybePaid = booksapi.PossiblePayments(pr, debts.UnpaidSale(x))
	}
	out.Warnings = api.AppendEach(out.Warnings, sales.SaleWarnings(pr.View, x), pr.Localize)
	return out, nil
}

// SaleBooking is a period that a customer has booked.
type SaleBooking struct {
	Sale      record.ID `json:"sale"`
	Reference string    `json:"reference"`
	SaleLine
}

// SaleBookings returns the customers' bookings of a listing that overlap a period, in order of their starts. The zero
// ID selects the user's listings.
func SaleBookings(pr *api.Presenter, on record.ID, from, until int64) (all []SaleBooking) {
	for _, x := range salesBooking(pr, on, from) {
		for _, l := range x.Lines {
			g := l.Goods
			if x.Status != sale.Cancelled && g.From != 0 && g.From < until && g.Until > from &&
				(on == g.Listing || on == record.ID{}) {
				all = append(all, SaleBooking{x.ID, view.SaleReference(x.Source), presentSaleLine(pr, l)})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b SaleBooking) int { return a.From.Compare(*b.From) })
	return all
}

func salesBooking(pr *api.Presenter, on record.ID, after int64) (all []sale.Sale) {
	if on == (record.ID{}) {
		return sales.BookedSales(pr.View)
	}
	seen := map[record.ID]bool{}
	for b := range pr.State.Deals.Bookings(on, after) {
		if x, ok := pr.State.Sales.Sales.Get(b.Deal); ok && !seen[x.ID] {
			all = append(all, x)
		}
		if seen[b.Deal] = true; len(seen) == deal.MaxBookings {
			break
		}
	}
	return all
}

// writeSaleEvents writes the periods that customers have booked with the user.
func writeSaleEvents(w *ical.Writer, pr *api.Presenter) {
	oldest := w.Oldest().UnixMilli()
	for _, x := range sales.BookedSales(pr.View) {
		for i, l := range x.Lines {
			more := []string{ical.Moment("DTEND", l.Goods.Until), "DESCRIPTION:" + view.SaleReference(x.Source)}
			if x.Status == sale.Cancelled {
				more = append(more, "STATUS:CANCELLED", "SEQUENCE:1")
			}
			start := ical.Moment("DTSTART", l.Goods.From)
			if l.Goods.Until >= oldest {
				w.Event("sale-"+strconv.Itoa(i), x.ID, start, view.SaleLineTitle(pr.State, l), more...)
			}
		}
	}
}
