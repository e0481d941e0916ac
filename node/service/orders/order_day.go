package orders

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/order"
	"coop/node/view"
)

// SameDay returns the orders that are collected together with o, oldest first and including o. They have the same
// pickup day, place and unit. Under older rules, or without a pickup, o is alone.
func SameDay(v *view.View, o order.Order) []order.Order {
	all, local := []order.Order{o}, SeriesNow(v).Location()
	at, ok := PickupOf(v, o)
	if !ok || !v.State.Orders.KeepsSettled(o) {
		return all
	}
	place := PickupPlace(&v.State.Acts, o)
	for other := range view.RecentOrders(v) {
		then, ok := PickupOf(v, other)
		if ok && other.ID != o.ID && other.Unit == o.Unit && bank.DayOf(then.In(local)) == bank.DayOf(at.In(local)) &&
			v.State.Orders.KeepsSettled(other) && PickupPlace(&v.State.Acts, other) == place {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b order.Order) int { return int(a.Number - b.Number) })
	return all
}

// dayTasks is like [OrderTasks]. On pages, the orders of one day share a task, whose sentence merged returns.
func dayTasks(
	task func(*view.View, order.Order) view.Task, merged func(orders int, pickup time.Time) *reason.Reason,
) func(*view.View) view.TaskList {
	return func(v *view.View) view.TaskList {
		list := OrderTasks(task)(v)
		for i := 0; v.OnPages() && i < len(list.Tasks)-1; i++ {
			o, _ := v.State.Orders.Orders.Get(list.Tasks[i].About)
			others, before := SameDay(v, o), len(list.Tasks)
			list.Tasks = slices.DeleteFunc(list.Tasks, func(t view.Task) bool {
				isIt := func(other order.Order) bool { return other.ID == t.About }
				return t.About != o.ID && slices.ContainsFunc(others, isIt)
			})
			at, _ := PickupOf(v, o)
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
func onlySells(v *view.View, o order.Order) bool {
	front, open := v.State.Sales.Storefront()
	return open && slices.Contains(front.Suppliers, o.Supplier) && v.State.People.MayBuy(v.Me) && !HasEverOrdered(v)
}
