package activity

import (
	"fmt"
	"iter"

	"coop/crdt/order"
	"coop/crdt/record"
)

const series = "Weekly"

func activeOrders(a *Actor) iter.Seq[order.Order] { return a.Orders.Active() }
func suppliers(a *Actor) iter.Seq[order.Supplier] { return values(a.Orders.Suppliers.All()) }

// article returns the article with a number. The first is weighed, and all others come in cases of four.
func article(a *Actor, n int) order.Article {
	out := order.Article{
		Code: fmt.Sprint("a", n), Name: "Beans", Net: 5 + a.Int64N(40), Deposit: 2, Tax: 70_000,
		Per: 1, Case: 4, Step: 1,
	}
	if n == 0 {
		out.Per, out.Case, out.Step, out.Deposit = order.Kilogram, 1000, 250, 0
	}
	return out
}

func basketLine(a *Actor, n int) order.Line {
	step := article(a, n).Step
	return order.Line{Article: uint32(n), Count: step * (1 + a.Int64N(5)), Tolerance: step * a.Int64N(3), MaxPrice: 55}
}

var nameOrder = on(activeOrders, func(_ *Actor, o order.Order) any { return order.NameBody{Order: o.ID} })

var orderWriters = map[string]writer{
	order.KindSupplier: rarely(func(a *Actor) any {
		return order.SupplierBody{Name: fmt.Sprint("Mill ", a.IntN(1000)), Unit: a.unit()}
	}),
	order.KindCatalogue: rarely(on(suppliers, func(a *Actor, s order.Supplier) any {
		return order.CatalogueBody{Supplier: s.ID, Put: []order.Article{article(a, a.IntN(1000))}}
	})),
	order.KindOpen: rarely(func(a *Actor) any {
		s, _ := pick(a, suppliers(a))
		return order.OpenBody{
			Title: "Week", Unit: a.unit(), Supplier: s.ID, Markup: 50_000, ClosesAt: a.Now + day, Series: series,
			Parts: a.Uint32N(2), Articles: []order.Article{article(a, 0), article(a, 1)},
		}
	}),
	order.KindArticles: on(activeOrders, func(a *Actor, o order.Order) any {
		return order.ArticlesBody{Order: o.ID, Part: 1, Articles: []order.Article{article(a, 2)}}
	}),
	order.KindBasket: on(activeOrders, func(a *Actor, o order.Order) any {
		return order.BasketBody{Order: o.ID, Lines: []order.Line{basketLine(a, 0), basketLine(a, 1)}}
	}),
	order.KindStanding: rarely(func(a *Actor) any {
		l := basketLine(a, 1)
		return order.StandingBody{Series: series, Unit: a.unit(), Lines: []order.StandingLine{
			{Code: "a1", Count: l.Count, Tolerance: l.Tolerance, MaxPrice: l.MaxPrice},
		}}
	}),
	order.KindPrice: rarely(on(activeOrders, func(a *Actor, o order.Order) any {
		return order.PriceBody{Order: o.ID, Prices: []order.NewPrice{{Article: 1, Net: 1 + a.Int64N(60)}}}
	})),
	order.KindClose:  rarely(nameOrder),
	order.KindExpire: rarely(nameOrder),
	order.KindCancel: rarely(rarely(nameOrder)),
	order.KindDeliver: on(activeOrders, func(a *Actor, o order.Order) any {
		b := order.DeliverBody{Order: o.ID, Arrivals: []order.Arrival{{Article: 1, Quantity: a.Int64N(12), Net: 30}}}
		if a.chance(3) {
			b.Weights = []order.Weight{{Member: a.somebody(), Grams: 1 + a.Int64N(1500)}}
		}
		return b
	}),
	order.KindSettle: on(activeOrders, func(a *Actor, o order.Order) any {
		totals := a.Orders.Allocate(o)
		return order.SettleBody{Order: o.ID, Charged: totals.Charged, Gross: totals.Gross}
	}),
	order.KindCredit: on(func(a *Actor) iter.Seq[order.Order] { return a.Orders.Latest() },
		func(a *Actor, o order.Order) any { return creditFor(a, o, a.somebody()) }),
}

func creditFor(a *Actor, o order.Order, who record.ID) any {
	for _, item := range a.Orders.Receipt(o.ID, who) {
		if item.Article == 1 {
			return order.CreditBody{
				Order: o.ID, Article: 1, Member: who, Count: 1, Empties: a.chance(2), Refunded: item.Refunded,
			}
		}
	}
	return nil
}
