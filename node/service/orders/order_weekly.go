package orders

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/view"
)

// orderReminder is how long before a deadline or a pickup members are reminded.
const orderReminder = view.Day

// PickupOf returns when the goods of an order are collected. The result is false if it has no pickup time, or ended
// without goods.
func PickupOf(v *view.View, o order.Order) (at time.Time, ok bool) {
	pickup := v.State.Orders.PlanOf(o.ID).Pickup
	return time.UnixMilli(pickup), pickup != 0 && o.Status != order.Failed && o.Status != order.Cancelled
}

// takesPart reports whether the user has a basket in an order, or had one when it was settled.
func takesPart(v *view.View, o order.Order) bool {
	if o.Status == order.Settled {
		return len(v.State.Orders.Receipt(o.ID, v.Me.ID)) > 0
	}
	return v.State.Orders.Baskets.Has(BasketKey(v, o.ID))
}

// collects reports whether the user or their household takes part in an order.
func collects(v *view.View, o order.Order) bool {
	return takesPart(v, o) ||
		slices.ContainsFunc(v.Households(), func(theirs *view.View) bool { return takesPart(theirs, o) })
}

// Codes of the reminders of an [OrderDate]. Their sentences state its time.
const (
	CodeClosingDue = "order/due-closing"
	CodePickupDue  = "order/due-pickup"
)

// OrderDate is the deadline or the pickup of an order.
type OrderDate struct {
	Order  order.Order
	Pickup bool
	At     time.Time
}

// OrderDates returns the coming deadlines of open orders, and the pickups from today on, earliest first. A closed
// order's pickup is listed only for buyers and those who take part.
func OrderDates(v *view.View) (all []OrderDate) {
	today := view.LocalDay(v.Today().Time())
	for o := range view.RecentOrders(v) {
		if closes := time.UnixMilli(o.ClosesAt); o.Status == order.Open && closes.After(v.Now) {
			all = append(all, OrderDate{o, false, closes})
		}
		if at, ok := PickupOf(v, o); ok && !at.Before(today) &&
			(o.Status == order.Open || collects(v, o) || v.State.People.MayBuy(v.Me)) {
			all = append(all, OrderDate{o, true, at})
		}
	}
	slices.SortFunc(all, func(a, b OrderDate) int {
		return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Order.Number, b.Order.Number))
	})
	return all
}

// NextOpening returns when the next order of any of the suppliers' series opens, or zero if each has an open one.
func NextOpening(v *view.View, suppliers []record.ID) time.Time {
	var times []time.Time
	waits := false
	for o, next := range v.State.Committed.NextOrders(SeriesNow(v)) {
		if slices.Contains(suppliers, o.Supplier) && next.Opens.After(v.Now) {
			times, waits = append(times, next.Opens.UTC()), waits || o.Status != order.Open
		}
	}
	if !waits {
		return time.Time{}
	}
	return slices.MinFunc(times, time.Time.Compare)
}

// RemindOfOrders calls remind for each coming deadline and each of the user's pickups, with the time from which the
// reminder is shown.
func RemindOfOrders(v *view.View, remind func(from time.Time, n view.Notification)) {
	for _, date := range OrderDates(v) {
		o, opened := date.Order, time.UnixMilli(date.Order.Time)
		from := date.At.Add(-min(orderReminder, date.At.Sub(opened)/2))
		n := view.Notification{ID: o.ID, About: o.ID, Time: from}
		switch {
		case !date.Pickup && v.Me.MayWrite(order.KindBasket) == nil:
			n.What = reason.New(CodeClosingDue, o.Title, date.At)
		case date.Pickup && o.Status != order.Open && collects(v, o):
			n.ID = ledger.DerivedID(o.ID, "pickup", record.ID{})
			n.What = reason.New(CodePickupDue, o.Title, date.At)
		default:
			continue
		}
		remind(from, n)
	}
}

// nextOrderTasks asks buyers to open the repeating orders that are due. A running node opens them unasked, so the task
// stays only while that is impossible, for example because the catalogue is empty or the clock is in doubt.
func nextOrderTasks(v *view.View) (list view.TaskList) {
	if !v.State.People.MayBuy(v.Me) {
		return list
	}
	for o, next := range v.State.NextOrders(SeriesNow(v)) {
		if !next.Opens.After(v.Now) {
			list.Add(view.Task{About: o.ID,
				What: reason.New("task/next-order", next.Body.Title, time.UnixMilli(next.Body.ClosesAt))})
		}
	}
	return list
}
