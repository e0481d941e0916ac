package desk

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
)

const (
	// orderReminder is how long before a deadline or a pickup members are reminded.
	orderReminder = day

	// maxRecentOrders is how many of the latest orders are searched for pickups, besides those in progress.
	maxRecentOrders = 200
)

// RecentOrders iterates over the orders in progress and the latest of the others.
func (v *View) RecentOrders() iter.Seq[order.Order] {
	return func(yield func(order.Order) bool) {
		for o := range v.State.Orders.Active() {
			if !yield(o) {
				return
			}
		}
		for o := range firstOf(v.State.Orders.Latest(), maxRecentOrders) {
			if o.Status.Final() && !yield(o) {
				return
			}
		}
	}
}

// PickupOf returns when the goods of an order are collected. The result is false if it has no pickup time, or ended
// without goods.
func (v *View) PickupOf(o order.Order) (at time.Time, ok bool) {
	pickup := v.State.Orders.PlanOf(o.ID).Pickup
	return time.UnixMilli(pickup), pickup != 0 && o.Status != order.Failed && o.Status != order.Cancelled
}

// takesPart reports whether the user has a basket in an order, or had one when it was settled.
func (v *View) takesPart(o order.Order) bool {
	if o.Status == order.Settled {
		return len(v.State.Orders.Receipt(o.ID, v.Me.ID)) > 0
	}
	return v.State.Orders.Baskets.Has(v.basketKey(o.ID))
}

// collects reports whether the user or their household takes part in an order.
func (v *View) collects(o order.Order) bool {
	return v.takesPart(o) || slices.ContainsFunc(v.households(), func(theirs *View) bool { return theirs.takesPart(o) })
}

// OrderDate is the deadline or the pickup of an order.
type OrderDate struct {
	Order  order.Order
	Pickup bool
	At     time.Time
}

// OrderDates returns the coming deadlines of open orders, and the pickups from today on, earliest first. A closed
// order's pickup is listed only for buyers and those who take part.
func (v *View) OrderDates() (all []OrderDate) {
	today := LocalDay(v.Today().Time())
	for o := range v.RecentOrders() {
		if closes := time.UnixMilli(o.ClosesAt); o.Status == order.Open && closes.After(v.Now) {
			all = append(all, OrderDate{o, false, closes})
		}
		if at, ok := v.PickupOf(o); ok && !at.Before(today) &&
			(o.Status == order.Open || v.collects(o) || v.State.People.MayBuy(v.Me)) {
			all = append(all, OrderDate{o, true, at})
		}
	}
	slices.SortFunc(all, func(a, b OrderDate) int {
		return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Order.Number, b.Order.Number))
	})
	return all
}

// remindOfOrders calls remind for each coming deadline and each of the user's pickups, with the time from which the
// reminder is shown.
func (v *View) remindOfOrders(remind func(from time.Time, n Notification)) {
	for _, date := range v.OrderDates() {
		o, opened := date.Order, time.UnixMilli(date.Order.Time)
		from := date.At.Add(-min(orderReminder, date.At.Sub(opened)/2))
		n := Notification{ID: o.ID, About: o.ID, Time: from}
		switch {
		case !date.Pickup && v.Me.MayWrite(order.KindBasket) == nil:
			n.What = reason.New("order/due-closing", o.Title, date.At)
		case date.Pickup && o.Status != order.Open && v.collects(o):
			n.ID = ledger.DerivedID(o.ID, "pickup", record.ID{})
			n.What = reason.New("order/due-pickup", o.Title, date.At)
		default:
			continue
		}
		remind(from, n)
	}
}

// nextOrderTasks asks buyers to open the repeating orders that are due. A running node opens them unasked, so the task
// stays only while that is impossible, for example because the catalogue is empty or the clock is in doubt.
func (v *View) nextOrderTasks() (list TaskList) {
	if !v.State.People.MayBuy(v.Me) {
		return list
	}
	for o, next := range v.State.NextOrders(v.SeriesNow()) {
		if !next.Opens.After(v.Now) {
			list.add(Task{About: o.ID,
				What: reason.New("task/next-order", next.Body.Title, time.UnixMilli(next.Body.ClosesAt))})
		}
	}
	return list
}
