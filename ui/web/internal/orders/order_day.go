package orders

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// supplyDayPage leads through a pickup day across its suppliers: send, receive, hand over and settle.
type supplyDayPage struct {
	dayPage
	Orders []dayOrder
	Place  string
	Due    bool // whether the day has come
	HasTax bool

	Sales, Cost, Margin string       // for the goods of these orders, with tax
	StillOwed           string       // what members are asked to accept, which Sales and Margin leave out
	ToCharge            string       // what settling the delivered orders takes from the members' accounts
	Unconfirmed, Unpaid string       // customers' money without which settling would use the buyer's allowance
	Held                []*api.Error // the costs that wait for approval, or would after settling
}

// dayOrder is one supplier's part of a day.
type dayOrder struct {
	deliveryPage
	Name         string // of its supplier, or else its title
	Email        string // see [orderEmail]
	HasRecipient bool   // whether that has one
	Cost         string
	IsEmpty      bool // see [orders.NobodyOrdered]
	NeedsInvoice bool
	TaxRates     string // those of the delivery, with which its invoice starts
}

// With returns the day's orders that have a status.
func (d supplyDayPage) With(status string) []dayOrder {
	return slices.DeleteFunc(slices.Clone(d.Orders), func(o dayOrder) bool { return o.Status != status })
}

// ToReceive returns the day's orders that wait for a delivery.
func (d supplyDayPage) ToReceive() []dayOrder {
	return slices.DeleteFunc(d.With("closed"), func(o dayOrder) bool { return o.IsEmpty })
}

// Unweighed returns the articles whose weights customers' totals still depend on.
func (o dayOrder) Unweighed() []ordersapi.Packing {
	waits := func(s ordersapi.Share) bool {
		return s.Reference != "" && !s.Recorded && !s.Collected && s.Quantity != "0"
	}
	return slices.DeleteFunc(slices.Clone(o.Packings), func(p ordersapi.Packing) bool {
		return !p.Weighed || !slices.ContainsFunc(p.Shares, waits)
	})
}

// Reweighable returns the articles of a settled order with the members' portions that can still get a weight.
func (o dayOrder) Reweighable() (all []ordersapi.Packing) {
	for _, p := range o.Packings {
		p.Shares = slices.DeleteFunc(slices.Clone(p.Shares), func(s ordersapi.Share) bool {
			return s.Reference != "" || s.Quantity == "0"
		})
		if (p.Weighed || p.MeasuredIn != "") && len(p.Shares) > 0 {
			all = append(all, p)
		}
	}
	return all
}

// HasEstimates reports whether settling would charge a member for the ordered weight of loose goods or of a piece
// whose article has been weighed for others.
func (o dayOrder) HasEstimates() bool {
	isMeasured := func(s ordersapi.Share) bool { return s.Measured != "" }
	isEstimate := func(s ordersapi.Share) bool {
		return s.Reference == "" && s.Quantity != "0" && !isMeasured(s) && !(s.Weighed && s.Recorded)
	}
	return slices.ContainsFunc(o.Packings, func(p ordersapi.Packing) bool {
		return (p.Weighed || slices.ContainsFunc(p.Shares, isMeasured)) && slices.ContainsFunc(p.Shares, isEstimate)
	})
}

// hasDay reports whether an order has the page of a pickup day.
func hasDay(o ordersapi.Order) bool {
	return o.Own || (o.DeliverBy != "" && o.Status != order.Cancelled.String() && o.Status != order.Failed.String())
}

// HasDay is [hasDay].
func (orderHelpers) HasDay(o ordersapi.Order) bool { return hasDay(o) }

// comingDay is a pickup day in a list.
type comingDay struct {
	ordersapi.Order          // its first
	Names           []string // of its suppliers and its place, or the title for own goods
}

// comingDays returns the pickup days that the user has yet to finish, earliest first.
func comingDays(pr *api.Presenter) (days []comingDay) {
	if !pr.State.People.MayBuy(pr.Me) {
		return nil
	}
	book, listed := &pr.State.Orders, map[record.ID]bool{}
	active := slices.SortedFunc(book.Active(), func(a, b order.Order) int {
		return cmp.Or(cmp.Compare(book.CollectedAt(a), book.CollectedAt(b)), cmp.Compare(a.Status, b.Status),
			cmp.Compare(a.Number, b.Number))
	})
	for _, o := range active {
		terms, _ := ordersapi.OrderTerms(pr, o.ID.String()) // it exists
		if book.SellsOwn(o) {
			days = append(days, comingDay{terms, []string{o.Title}})
		} else if hasDay(terms) && !listed[o.ID] {
			day := comingDay{Order: terms}
			for _, other := range orders.SameDay(pr.View, o) {
				day.Names, listed[other.ID] = append(day.Names, supplierName(pr, other)), true
			}
			if place := orders.PickupPlace(&pr.State.Acts, o); place != "" {
				day.Names = append(day.Names, place)
			}
			days = append(days, day)
		}
	}
	return days
}

func supplierName(pr *api.Presenter, o order.Order) string {
	supplier, _ := pr.State.Orders.Suppliers.Get(o.Supplier)
	return cmp.Or(supplier.Name, o.Title)
}

func showSupplyDay(pr *api.Presenter, r *kit.Request, first order.Order) (out kit.Page, err error) {
	if terms, err := ordersapi.OrderTerms(pr, first.ID.String()); err != nil || !hasDay(terms) {
		return kit.Page{Redirect: orderPath(r)}, err
	}
	d := supplyDayPage{Place: orders.PickupPlace(&pr.State.Acts, first), HasTax: pr.State.Invoices.Tax().From != 0}
	stored := orders.SameDay(pr.View, first)
	all := make([]ordersapi.OrderResponse, len(stored))
	for i, o := range stored {
		all[i], err = ordersapi.OrderRoute.Answer(pr, ordersapi.OrderRequest{ID: o.ID.String(), Members: true})
		if err != nil {
			return out, err
		}
		part := dayOrder{deliveryPage: newDeliveryPage(pr, all[i]), Name: supplierName(pr, o)}
		part.Prefix = o.ID.String() + ":"
		part.IsEmpty = orders.NobodyOrdered(o) && !pr.State.Orders.SellsOwn(o)
		if o.Status == order.Closed {
			part.Email = orderEmail(pr, r, all[i])
			part.HasRecipient = supplierEmail(pr, all[i].Order) != ""
		}
		d.Orders = append(d.Orders, part)
	}
	d.dayPage = newDayPage(pr, r, ordersapi.JoinOrders(pr, all), stored...)
	d.Whole, d.Due = true, d.Order.DeliverBy <= pr.Today().String()
	if d.Made {
		d.addAmounts(pr, all...)
		d.addCharges(pr)
		d.addMargin(pr, stored)
		d.trySettling(pr, stored)
	}
	return kit.Page{Template: "order-day", Title: "Pickup: {0}", TitleArg: r.FormatShortDay(*d.Order.Pickup), Data: d,
		Live: "requests finish", Style: orderStyle}, nil
}

func (d *supplyDayPage) addCharges(pr *api.Presenter) {
	unit, _ := pr.State.People.Unit(d.Order.Unit)
	var sum int64
	for _, o := range d.With(order.Delivered.String()) {
		charged, _ := ledger.ParseAmount(o.Charged, unit) // the presenter formatted it
		sum += charged
	}
	d.ToCharge = d.format(pr, sum)
}

func (d *supplyDayPage) format(pr *api.Presenter, n int64) string {
	unit, _ := pr.State.People.Unit(d.Order.Unit)
	return ledger.FormatAmount(n, unit)
}

// addMargin compares what members and customers are charged with what the suppliers get. It leaves out what customers
// take from the shelf or from other days, because the cost of that is not among these orders.
func (d *supplyDayPage) addMargin(pr *api.Presenter, list []order.Order) {
	var sales, cost, owed int64
	included := map[record.ID]bool{}
	for i, o := range list {
		s := orders.SummarizeOrder(&pr.State.Acts, o)
		sales += s.Members
		cost += s.Supplier
		included[o.ID] = true
		owed -= s.Owed
		d.Orders[i].Cost, d.Orders[i].NeedsInvoice = d.format(pr, s.Supplier),
			!s.Invoiced && s.Estimate > 0 && o.Supplier != record.ID{}
		if d.HasTax && d.Orders[i].NeedsInvoice {
			d.Orders[i].TaxRates = orders.DeliveryRates(pr.State, o)
		}
	}
	for _, c := range d.Customers {
		x, _ := pr.State.Sales.Sales.Get(c.ID)
		if x.Status == sale.Cancelled {
			continue
		}
		bill, _ := pr.State.Sales.BillOf(x.ID)
		sales += x.Amount - bill.Shelved
		for i, l := range bill.Lines {
			if !included[x.Lines[i].Goods.Order] {
				sales -= l.Charge
			}
		}
	}
	d.Sales = d.format(pr, sales)
	d.Cost = d.format(pr, cost)
	d.Margin = d.format(pr, sales-cost)
	d.StillOwed = d.format(pr, owed)
}

// trySettling finds out whether settling now would be a cost of the buyer's, and which payments would lower that.
// A customer's payment covers a supplier only if it is booked before the settlement.
func (d *supplyDayPage) trySettling(pr *api.Presenter, list []order.Order) {
	trial, me := pr.Coop.Trial(pr.Device), ledger.AccountKey{Unit: d.Order.Unit, Owner: pr.Me.ID}
	for _, o := range list {
		if o.Status == order.Delivered {
			body := record.MarshalFields(trial.Acts().Orders.Allocate(o).Settlement(o))
			if trial.Apply(trial.NextID(), order.KindSettle, body) != nil {
				return // settling gives the reason
			}
		}
		if held := orders.HeldFromSupplier(trial.Acts(), o); held != nil {
			d.Held = append(d.Held, pr.Error(held))
		}
	}
	if people := pr.State.People; d.Held == nil &&
		trial.Acts().Allowances.Left(people, me) == pr.State.Allowances.Left(people, me) {
		return
	}
	var unconfirmed, unpaid int64
	for _, c := range d.Customers {
		x, _ := pr.State.Sales.Sales.Get(c.ID)
		due := debts.DueForSale(pr.State, x)
		unconfirmed, unpaid = unconfirmed+max(0, x.Due()-due), unpaid+max(0, due)
	}
	d.Unconfirmed, d.Unpaid = d.format(pr, unconfirmed), d.format(pr, unpaid)
}
