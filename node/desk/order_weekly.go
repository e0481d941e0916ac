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
func (d *Desk) RecentOrders() iter.Seq[order.Order] {
	return func(yield func(order.Order) bool) {
		for o := range d.State.Orders.Active() {
			if !yield(o) {
				return
			}
		}
		for o := range firstOf(d.State.Orders.Latest(), maxRecentOrders) {
			if o.Status.Final() && !yield(o) {
				return
			}
		}
	}
}

// PickupOf returns when the goods of an order are collected. The result is false if it has no pickup time, or ended
// without goods.
func (d *Desk) PickupOf(o order.Order) (at time.Time, ok bool) {
	pickup := d.State.Orders.PlanOf(o.ID).Pickup
	return time.UnixMilli(pickup), pickup != 0 && o.Status != order.Failed && o.Status != order.Cancelled
}

// takesPart reports whether the user has a basket in an order, or had one when it was settled.
func (d *Desk) takesPart(o order.Order) bool {
	if o.Status == order.Settled {
		return len(d.State.Orders.Receipt(o.ID, d.Me.ID)) > 0
	}
	return d.State.Orders.Baskets.Has(d.basketKey(o.ID))
}

// collects reports whether the user or their household takes part in an order.
func (d *Desk) collects(o order.Order) bool {
	return d.takesPart(o) || slices.ContainsFunc(d.households(), func(theirs *Desk) bool { return theirs.takesPart(o) })
}

// OrderDate is the deadline or the pickup of an order.
type OrderDate struct {
	Order  order.Order
	Pickup bool
	At     time.Time
}

// OrderDates returns the coming deadlines of open orders, and the pickups from today on, earliest first. A closed
// order's pickup is listed only for buyers and those who take part.
func (d *Desk) OrderDates() (all []OrderDate) {
	today := LocalDay(d.Today().Time())
	for o := range d.RecentOrders() {
		if closes := time.UnixMilli(o.ClosesAt); o.Status == order.Open && closes.After(d.Now) {
			all = append(all, OrderDate{o, false, closes})
		}
		if at, ok := d.PickupOf(o); ok && !at.Before(today) &&
			(o.Status == order.Open || d.collects(o) || d.State.People.MayBuy(d.Me)) {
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
func (d *Desk) remindOfOrders(remind func(from time.Time, n News)) {
	for _, date := range d.OrderDates() {
		o, opened := date.Order, time.UnixMilli(date.Order.Time)
		from := date.At.Add(-min(orderReminder, date.At.Sub(opened)/2))
		n := News{ID: o.ID, About: o.ID, Time: from}
		switch {
		case !date.Pickup && d.Me.MayWrite(order.KindBasket) == nil:
			n.What = reason.New("order/due-closing", o.Title, date.At)
		case date.Pickup && o.Status != order.Open && d.collects(o):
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
func (d *Desk) nextOrderTasks() (list TaskList) {
	if !d.State.People.MayBuy(d.Me) {
		return list
	}
	for o, next := range d.State.NextOrders(d.SeriesNow()) {
		if !next.Opens.After(d.Now) {
			list.add(Task{About: o.ID,
				What: reason.New("task/next-order", next.Body.Title, time.UnixMilli(next.Body.ClosesAt))})
		}
	}
	return list
}
