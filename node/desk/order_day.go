package desk

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/order"
)

// SameDay returns the orders that are collected together with o, oldest first and including o. They have the same
// pickup day, place and unit. Under older rules, or without a pickup, o is alone.
func (d *Desk) SameDay(o order.Order) []order.Order {
	all, local := []order.Order{o}, d.SeriesNow().Location()
	at, ok := d.PickupOf(o)
	if !ok || !d.State.Orders.KeepsSettled(o) {
		return all
	}
	place := PickupPlace(&d.State.Acts, o)
	for other := range d.RecentOrders() {
		then, ok := d.PickupOf(other)
		if ok && other.ID != o.ID && other.Unit == o.Unit && bank.DayOf(then.In(local)) == bank.DayOf(at.In(local)) &&
			d.State.Orders.KeepsSettled(other) && PickupPlace(&d.State.Acts, other) == place {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b order.Order) int { return int(a.Number - b.Number) })
	return all
}

// dayTasks is like [orderTasks]. On pages, the orders of one day share a task, whose sentence merged returns.
func dayTasks(
	task func(*Desk, order.Order) Task, merged func(orders int, pickup time.Time) *reason.Reason,
) func(*Desk) TaskList {
	return func(d *Desk) TaskList {
		list := orderTasks(task)(d)
		for i := 0; d.onPages && i < len(list.Tasks)-1; i++ {
			o, _ := d.State.Orders.Orders.Get(list.Tasks[i].About)
			others, before := d.SameDay(o), len(list.Tasks)
			list.Tasks = slices.DeleteFunc(list.Tasks, func(t Task) bool {
				isIt := func(other order.Order) bool { return other.ID == t.About }
				return t.About != o.ID && slices.ContainsFunc(others, isIt)
			})
			at, _ := d.PickupOf(o)
			if len(list.Tasks) < before {
				list.Tasks[i].What = merged(before-len(list.Tasks)+1, at)
			}
		}
		return list
	}
}

func dayToDeliver(n int, at time.Time) *reason.Reason { return reason.New("task/deliver-day", n, at) }

func dayToSettle(n int, at time.Time) *reason.Reason { return reason.New("task/settle-day", n, at) }

// onlySells reports whether the user sells the goods of o to the public, and has never had a basket of their own.
func (d *Desk) onlySells(o order.Order) bool {
	front, open := d.State.Sales.Storefront()
	return open && slices.Contains(front.Suppliers, o.Supplier) && d.State.People.MayBuy(d.Me) && !d.hasEverOrdered()
}
