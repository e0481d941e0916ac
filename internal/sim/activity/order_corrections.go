package activity

import (
	"fmt"
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// offer returns an article that an order offers, or else one that it lacks.
func (a *Actor) offer(o order.Order) order.Article {
	if offer, ok := pick(a, a.Orders.Offered(o)); ok {
		return offer.Article
	}
	return article(a, 1)
}

// customer returns someone who has a basket or a receipt in an order or, now and then, anybody.
func (a *Actor) customer(o order.Order) record.ID {
	who, ok := pick(a, keys(order.Within(a.Orders.Baskets, o.ID)))
	if !ok {
		who, ok = pick(a, keys(a.Orders.Receipts(o.ID)))
	}
	if !ok || a.chance(3) {
		return a.randomPerson()
	}
	return who
}

func savedLines(a *Actor, o order.Order) any {
	b := order.LinesBody{Order: o.ID, Margin: oneOf(a, 0, order.Margin(a.People)), Replace: a.chance(6)}
	for range 2 {
		goods := a.offer(o)
		l := goods.Sign(o, goods.Step*a.Int64N(6), goods.Step*a.Int64N(3), oneOf[int64](a, 0, 0, 55))
		if a.chance(8) {
			l.Estimate /= 2 // as if the price had risen since
		}
		if len(b.Lines) == 0 || b.Lines[0].Code != l.Code {
			b.Lines = append(b.Lines, l)
		}
	}
	return b
}

func editedTerms(a *Actor, o order.Order) any {
	body := order.EditBody{
		Order: o.ID, Title: "Next week", Note: "At the hall", Repeat: a.chance(2), ClosesAt: a.Now + day + a.Int64N(3),
		Pickup: a.Now + 2*day, Minimum: a.amount(), Markup: 100 * a.amount(), Reopen: a.chance(4),
	}
	for range 2 {
		body.Changed |= 1 << a.IntN(7)
	}
	body.Once = a.People.Has(member.OrderSeries) && a.chance(3)
	if a.People.Has(member.SettledOrders) && a.chance(3) {
		body.Changed |= order.TermFund << a.IntN(4)
		body.Fund, body.Series, body.Breaks = a.fund(), oneOf(a, series, "Saturday"), "2030-12-24..2031-01-06"
	}
	return body
}

func amendedArticles(a *Actor, o order.Order) any {
	if o.Status == order.Open && a.chance(4) {
		return order.AmendBody{Order: o.ID, Withdraw: []string{a.offer(o).Code}}
	}
	return order.AmendBody{Order: o.ID, Put: []order.Article{article(a, a.IntN(4))}}
}

func memberPortions(a *Actor, o order.Order) any {
	goods := a.offer(o)
	return order.PortionsBody{Order: o.ID, Portions: []order.MemberPortion{
		{Code: goods.Code, Member: a.customer(o), Quantity: goods.Step * a.Int64N(5), Clear: a.chance(6)},
	}}
}

func adjustment(a *Actor, o order.Order) any {
	b := order.AdjustBody{Order: o.ID, Note: "Wrong sack", Seen: a.Orders.PlanOf(o.ID).Adjustments}
	b.Changes = []order.Change{{Member: a.customer(o), Amount: oneOf(a, a.amount(), 1+a.Int64N(20))}}
	for _, item := range a.Orders.Receipt(o.ID, b.Changes[0].Member) {
		if item.Refunded > 0 && a.People.Has(member.SettledOrders) {
			sold := a.Orders.Sold(o.ID)
			i := slices.IndexFunc(sold, func(s order.Sold) bool { return s.Number == item.Article })
			b.Code = sold[i].Code
			b.Restores = item.Refunded
			b.Changes[0].Amount = item.Refunded - item.Refunded/10
			return b
		}
	}
	if a.People.Has(member.LateWeights) && a.chance(3) {
		sold, _ := pick(a, slices.Values(a.Orders.Sold(o.ID)))
		b.Code = sold.Code
		b.Weight = 1 + a.Int64N(3000)
		return b
	}
	if other := a.customer(o); other != b.Changes[0].Member && a.chance(2) {
		b.Changes = append(b.Changes, order.Change{Member: other, Amount: -1 - a.Int64N(30)})
	}
	for d := range a.Orders.DebtsIn(o.ID) {
		if d.Member == b.Changes[0].Member && a.chance(2) {
			b.Replaces = d.ID
		}
	}
	slices.SortFunc(b.Changes, func(c, d order.Change) int { return c.Member.Compare(d.Member) })
	return b
}

// debts returns the unpaid debts or, now and then, any.
func debts(a *Actor) iter.Seq[order.Debt] {
	if a.chance(6) {
		return values(a.Orders.Debts.All())
	}
	return a.Orders.UnpaidDebts(oneOf(a, a.Me.ID, record.ID{}))
}

// deadlineBody returns what a teller states about an order, whether or not the time has come.
func deadlineBody(a *Actor, o order.Order) any {
	d, _ := a.Orders.NextDeadline(a.People, o, a.Key.Public())
	return order.DeadlineBody{Order: o.ID, At: d.Body.At}
}

// correctionWriters has the kinds that rules version 3 added to orders.
var correctionWriters = map[string]writer{
	order.KindLines:   on(ordersThatAre(order.Open), savedLines),
	order.KindEdit:    rarely(on(activeOrders, editedTerms)),
	order.KindAmend:   rarely(on(activeOrders, amendedArticles)),
	order.KindEnter:   on(ordersThatAre(order.Closed), memberPortions),
	order.KindHandOut: on(ordersThatAre(order.Delivered), memberPortions),
	order.KindAdjust:  on(settledOrders, adjustment),
	order.KindOverdue: on(ordersThatAre(order.Closed), deadlineBody),
	order.KindCases: on(ordersThatAre(order.Closed), func(a *Actor, o order.Order) any {
		count := order.CaseCount{Code: a.offer(o).Code, Cases: a.Int64N(4), Clear: a.chance(5)}
		return order.CasesBody{Order: o.ID, Cases: []order.CaseCount{count}}
	}),
	order.KindRelease: on(ordersThatAre(order.Closed), func(_ *Actor, o order.Order) any {
		return order.NameBody{Order: o.ID}
	}),
	order.KindAnswer: on(debts, func(a *Actor, d order.Debt) any {
		return order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: d.Amount, Dispute: a.chance(3)}
	}),
	order.KindWaive: rarely(on(debts, func(a *Actor, d order.Debt) any {
		return order.WaiveBody{Order: d.Order, Debt: d.ID, Note: fmt.Sprint("Week ", a.IntN(52))}
	})),
}
