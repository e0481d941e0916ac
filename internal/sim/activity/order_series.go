package activity

import (
	"iter"

	"coop/crdt/rules/order"
)

func repeatingOrders(a *Actor) iter.Seq[order.Order] { return a.Orders.Repeating() }

// seriesWriters has the kinds that rules versions 4 and 5 added to orders.
var seriesWriters = map[string]writer{
	order.KindCycle: rarely(on(repeatingOrders, func(a *Actor, o order.Order) any {
		u, later := a.Orders.UsualOf(o), 7*day*a.Int64N(3)
		if u.Pickup != 0 {
			u.Pickup += later
		}
		return order.CycleBody{Follows: o.ID, ClosesAt: u.ClosesAt + later, Pickup: u.Pickup, Day: "2030-05-14"}
	})),
	order.KindPause: rarely(func(a *Actor) any {
		return order.PauseBody{Series: series, Unit: a.unit(), Until: oneOf(a, 0, a.Now+3*day)}
	}),
	order.KindDetails: rarely(on(suppliers, func(a *Actor, s order.Supplier) any {
		goods := article(a, a.IntN(3))
		return order.DetailsBody{Supplier: s.ID, Code: goods.Code, Name: order.NameKey(goods.Name),
			Description: oneOf(a, "", "From the valley"), Limit: goods.Case * a.Int64N(3)}
	})),
	order.KindCollect: on(ordersThatAre(order.Delivered), func(a *Actor, o order.Order) any {
		who := a.customer(o)
		return order.CollectBody{Order: o.ID, Member: who, Taken: a.Orders.Allocate(o).TakenBy(who), Undo: a.chance(6)}
	}),
	order.KindOwn: rarely(on(suppliers, func(a *Actor, s order.Supplier) any {
		return order.OwnBody{Supplier: s.ID, Own: a.chance(4)}
	})),
}
