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
func (v *View) SameDay(o order.Order) []order.Order {
	all, local := []order.Order{o}, v.SeriesNow().Location()
	at, ok := v.PickupOf(o)
	if !ok || !v.State.Orders.KeepsSettled(o) {
		return all
	}
	place := PickupPlace(&v.State.Acts, o)
	for other := range v.RecentOrders() {
		then, ok := v.PickupOf(other)
		if ok && other.ID != o.ID && other.Unit == o.Unit && bank.DayOf(then.In(local)) == bank.DayOf(at.In(local)) &&
			v.State.Orders.KeepsSettled(other) && PickupPlace(&v.State.Acts, other) == place {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b order.Order) int { return int(a.Number - b.Number) })
	return all
}

// dayTasks is like [orderTasks]. On pages, the orders of one day share a task, whose sentence merged returns.
func dayTasks(
	task func(*View, order.Order) Task, merged func(orders int, pickup time.Time) *reason.Reason,
) func(*View) TaskList {
	return func(v *View) TaskList {
		list := orderTasks(task)(v)
		for i := 0; v.OnPages() && i < len(list.Tasks)-1; i++ {
			o, _ := v.State.Orders.Orders.Get(list.Tasks[i].About)
			others, before := v.SameDay(o), len(list.Tasks)
			list.Tasks = slices.DeleteFunc(list.Tasks, func(t Task) bool {
				isIt := func(other order.Order) bool { return other.ID == t.About }
				return t.About != o.ID && slices.ContainsFunc(others, isIt)
			})
			at, _ := v.PickupOf(o)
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
func (v *View) onlySells(o order.Order) bool {
	front, open := v.State.Sales.Storefront()
	return open && slices.Contains(front.Suppliers, o.Supplier) && v.State.People.MayBuy(v.Me) && !v.hasEverOrdered()
}
