package facts

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/desk"
)

// OrderedElsewhere returns, by [order.CodeKey], how much of an order's own goods the other pickup places want on its
// day. They share one oven, but the rules limit each order alone.
func OrderedElsewhere(v *desk.View, id record.ID) map[string]int64 {
	orders, sums := &v.State.Orders, map[string]int64{}
	dayOf := func(o order.Order) bank.Day {
		return bank.DayOf(time.UnixMilli(orders.CollectedAt(o)).In(desk.ZoneOf(v.State.People)))
	}
	o, _ := orders.Orders.Get(id)
	if !orders.SellsOwn(o) || (o.Status != order.Open && o.Status != order.Closed) {
		return nil
	}
	for other := range orders.Active() {
		if other.ID != id && other.Supplier == o.Supplier && dayOf(other) == dayOf(o) {
			for _, lot := range orders.Demand(other).Lots {
				sums[order.CodeKey(lot.Code)] += lot.Ordered
			}
		}
	}
	return sums
}

// AboveDayLimit warns if all pickup places of a day would exceed an article's limit with some further goods, or
// returns nil.
func AboveDayLimit(v *desk.View, more sale.Goods) *reason.Reason {
	orders := &v.State.Orders
	o, ordered := orders.Orders.Get(more.Order)
	if !ordered {
		return nil
	}
	offer, _ := orders.FindOffer(o, more.Code)
	limit := orders.DetailsOf(o.Supplier, offer.Article).Limit
	if limit == 0 {
		return nil
	}
	elsewhere, here := OrderedElsewhere(v, o.ID)[order.CodeKey(more.Code)], more.Quantity
	if elsewhere > 0 && offer.Listed {
		here += orders.Demand(o).Lots[offer.Number].Ordered
	}
	if elsewhere == 0 || elsewhere+here <= limit {
		return nil
	}
	return reason.New("sale/day-limit", desk.WithSize(offer.Name, offer.Measure))
}
