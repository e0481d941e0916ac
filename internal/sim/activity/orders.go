package activity

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

const series = "Weekly"

func activeOrders(a *Actor) iter.Seq[order.Order] { return a.Orders.Active() }
func suppliers(a *Actor) iter.Seq[order.Supplier] { return values(a.Orders.Suppliers.All()) }

func settledOrders(a *Actor) iter.Seq[order.Order] {
	return where(a.Orders.Latest(), func(o order.Order) bool { return o.Status == order.Settled })
}

// ordersThatAre returns the orders in progress that have one of the statuses, and now and then another.
func ordersThatAre(statuses ...order.Status) func(*Actor) iter.Seq[order.Order] {
	return func(a *Actor) iter.Seq[order.Order] {
		return where(activeOrders(a), func(o order.Order) bool {
			return slices.Contains(statuses, o.Status) || a.chance(10)
		})
	}
}

// article returns the article with a number. The first is weighed, and all others come in cases of four.
func article(a *Actor, n int) order.Article {
	out := order.Article{
		Code: fmt.Sprint("a", n), Name: "Beans", Net: 5 + a.Int64N(40), Deposit: 2, Tax: 70_000,
		Per: 1, Case: 4, Step: 1,
	}
	if a.People.Has(member.OrderSeries) && out.Net%3 == 0 {
		out.Quoted = out.Net + out.Net/10
	}
	if n == 1 && a.People.Has(member.SettledOrders) {
		out.Measure = []string{"500 g", "0,5kg"}[out.Net%2]
		out.SetGrossDeposit(2 + out.Net%7)
	}
	if n == 0 {
		out.Per = order.Kilogram
		out.Case = 1000
		out.Step = 250
		out.Deposit = 0
	}
	return out
}

func basketLine(a *Actor, n int) order.Line {
	step := article(a, n).Step
	return order.Line{Article: uint32(n), Count: step * (1 + a.Int64N(5)), Tolerance: step * a.Int64N(3), MaxPrice: 55}
}

var nameOrder = on(activeOrders, func(_ *Actor, o order.Order) any { return order.NameBody{Order: o.ID} })

var orderWriters = merge(correctionWriters, seriesWriters, map[string]writer{
	order.KindSupplier: rarely(func(a *Actor) any {
		return order.SupplierBody{Name: fmt.Sprint("Mill ", a.IntN(1000)), Unit: a.unit()}
	}),
	order.KindCatalogue: rarely(on(suppliers, func(a *Actor, s order.Supplier) any {
		return order.CatalogueBody{Supplier: s.ID, Put: []order.Article{article(a, a.IntN(1000))}}
	})),
	order.KindOpen: rarely(func(a *Actor) any {
		s, _ := pick(a, suppliers(a))
		b := order.OpenBody{
			Title: "Week", Unit: cmp.Or(s.Unit, a.unit()), Fund: a.fund(), Supplier: s.ID, Markup: 50_000,
			ClosesAt: a.Now + day, Series: series, Parts: a.Uint32N(2),
			Articles: []order.Article{article(a, 0), article(a, 1)},
		}
		if a.varies(6) {
			b.Minimum = a.amount()
		}
		if a.People.Has(member.WeeklyOrders) && s.Unit != "" {
			last, _ := pick(a, a.Orders.Repeating())
			b.Pickup, b.Catalogue, b.Repeat, b.Follows = a.Now+2*day, a.chance(4), a.chance(3), last.ID
		}
		if b.Repeat && a.People.Has(member.OrderSeries) {
			b.Schedule.Weeks = a.Uint32N(3)
		}
		return b
	}),
	order.KindArticles: on(ordersThatAre(order.Incomplete), func(a *Actor, o order.Order) any {
		return order.ArticlesBody{Order: o.ID, Part: 1, Articles: []order.Article{article(a, 2)}}
	}),
	order.KindBasket: on(ordersThatAre(order.Open), func(a *Actor, o order.Order) any {
		return order.BasketBody{Order: o.ID, Lines: []order.Line{basketLine(a, 0), basketLine(a, 1)}}
	}),
	order.KindStanding: rarely(func(a *Actor) any {
		l := basketLine(a, 1)
		b := order.StandingBody{Series: series, Unit: a.unit(), Lines: []order.StandingLine{
			{Code: "a1", Count: l.Count, Tolerance: l.Tolerance, MaxPrice: l.MaxPrice},
		}}
		s, _ := pick(a, suppliers(a))
		if a.People.Has(member.StandingTerms) {
			b.Terms = order.StandingTerms{
				Supplier: s.ID, Packs: []order.Pack{article(a, 1).Pack()}, MaxTotal: a.amount(), Orders: 2,
			}
		}
		return b
	}),
	order.KindPrice: rarely(on(activeOrders, func(a *Actor, o order.Order) any {
		return order.PriceBody{Order: o.ID, Prices: []order.NewPrice{{Article: 1, Net: 1 + a.Int64N(60)}}}
	})),
	order.KindClose:  rarely(nameOrder),
	order.KindExpire: rarely(on(activeOrders, deadlineBody)),
	order.KindCancel: rarely(rarely(nameOrder)),
	order.KindDeliver: on(ordersThatAre(order.Closed, order.Delivered), func(a *Actor, o order.Order) any {
		if late := !a.Varied && o.Status == order.Closed && o.ID[0]%3 == 0; late && !a.chance(10) {
			return nil // members then get to release their baskets
		}
		b := order.DeliverBody{Order: o.ID, Arrivals: []order.Arrival{{Article: 1, Quantity: a.Int64N(12), Net: 30}}}
		b.Amend = a.varies(2)
		if a.varies(4) {
			b.Arrivals[0].Net = 100 * a.amount() // far more than members agreed to pay
		}
		if a.chance(3) {
			b.Weights = []order.Weight{{Member: a.randomPerson(), Grams: 1 + a.Int64N(1500)}}
		} else if a.People.Has(member.SettledOrders) && a.chance(4) {
			b.Weights = []order.Weight{{Article: 1, Member: a.customer(o), Grams: 400 + a.Int64N(200), Pieces: 1}}
		}
		return b
	}),
	order.KindSettle: on(ordersThatAre(order.Delivered), func(a *Actor, o order.Order) any {
		return a.Orders.Allocate(o).Settlement(o)
	}),
	order.KindCredit: on(settledOrders, func(a *Actor, o order.Order) any {
		who, _ := pick(a, keys(a.Orders.Receipts(o.ID)))
		return creditFor(a, o, who)
	}),
})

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
