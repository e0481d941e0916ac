package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sale"
)

var (
	pins   = order.Article{Code: "pin", Name: "Pin", Net: 100, Per: 1, Case: 6, Step: 1}
	cheese = order.Article{Code: "cheese", Name: "Cheese", Net: 2000, Per: order.Kilogram, Case: 100, Step: 100}
	loaves = order.Article{Code: "loaf", Name: "Loaf", Net: 3000, Per: 1, Case: 1, Step: 1}
)

// market is a stall with an open order that is for sale.
type market struct {
	*stall
	order record.ID
}

func newMarket(t *testing.T) market {
	t.Parallel()
	return marketAt(newStall(t, member.Rules))
}

func marketAt(s *stall) market {
	s.do(s.ana, order.KindSupplier, order.SupplierBody{Name: "Farm", Unit: "euro"})
	s.set(sale.Storefront{Suppliers: []record.ID{s.supplier()}})
	return market{s, s.do(s.ana, order.KindOpen, order.OpenBody{
		Title: "Week", Unit: "euro", Supplier: s.supplier(), Articles: []order.Article{pins, cheese, loaves},
	})}
}

func (m market) wanting(a order.Article, quantity int64) sale.OpenBody {
	return m.request(a.Cost(quantity, a.Net), sale.Goods{Order: m.order, Code: a.Code, Per: a.Per, Quantity: quantity})
}

func (m market) sell(a order.Article, quantity int64) record.ID {
	m.t.Helper()
	return m.do(m.ana, sale.KindOpen, m.wanting(a, quantity))
}

func (m market) allocation() order.Allocation {
	o, _ := m.ana.c.State().Orders.Orders.Get(m.order)
	return m.ana.c.State().Orders.Allocate(o)
}

func (m market) step(kind string) { m.do(m.ana, kind, order.NameBody{Order: m.order}) }

func (m market) deliver(arrivals ...order.Arrival) {
	m.do(m.ana, order.KindDeliver, order.DeliverBody{Order: m.order, Arrivals: arrivals})
}

func (m market) costs(id record.ID, want int64, final bool) {
	m.t.Helper()
	equal(m.t, "the amount", m.sale(id).Amount, want)
	equal(m.t, "whether it is final", m.ana.c.State().Sales.IsFinal(m.sale(id)), final)
}

func TestCustomerSharesCasesAndShortages(t *testing.T) {
	m := newMarket(t)
	zoe := m.sell(pins, 2)
	equal(t, "ordered for one customer", m.allocation().Lots[0].Ordered, 0)
	m.do(m.cy, order.KindBasket, order.BasketBody{Order: m.order, Lines: []order.Line{{Count: 4, MaxPrice: 100}}})
	m.cancel(m.ana, m.sell(pins, 9))
	equal(t, "ordered with a member", m.allocation().Lots[0].Ordered, 6)
	m.costs(zoe, 200, false)
	m.step(order.KindClose)
	m.deliver(order.Arrival{Quantity: 3, Net: 100})
	m.costs(zoe, 100, true)
	m.refused(m.ana, "order/too-many-pieces", sale.KindOpen, m.wanting(pins, 1))
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	equal(t, "Cy's charge, and the supplier's", [2]int64{m.euros(m.cy.id()), m.euros(m.supplier())}, [2]int64{-200, 300})
	equal(t, "what customers got", m.ana.c.State().Orders.ForCustomers(m.order, 0), 1)
	equal(t, "the customer's account", m.euros(zoe), 0)
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}

func TestCustomerPaysByWeightAtThePriceSeen(t *testing.T) {
	m := newMarket(t)
	m.step(order.KindClose)
	late := m.wanting(cheese, 250)
	late.Amount, late.Prices = 450+100, []int64{1800} // with a charge for the delivery
	zoe := m.do(m.ana, sale.KindOpen, late)
	equal(t, "ordered", m.allocation().Lots[1].Ordered, 300)
	m.deliver(order.Arrival{Article: 1, Quantity: 300, Net: 2500})
	m.costs(zoe, 550, false)
	weigh := func(a order.Article, quantity int64) {
		m.do(m.ana, order.KindHandOut, order.PortionsBody{Order: m.order,
			Portions: []order.MemberPortion{{Code: a.Code, Member: zoe, Quantity: quantity}}})
	}
	weigh(cheese, 280)
	m.costs(zoe, 504+100, true)
	m.do(m.ana, sale.KindReprice, sale.RepriceBody{Sale: zoe, Amount: 504})
	m.do(m.ana, order.KindDeliver, order.DeliverBody{Order: m.order, Amend: true,
		Arrivals: []order.Arrival{{Article: 2, Quantity: 1, Net: 3000}}})
	weigh(loaves, 1)
	m.costs(zoe, 504+3000, true)
	equal(t, "the new line", m.sale(zoe).Lines[1].Name, "Loaf")
}

func TestCancellingFollowsTheOrder(t *testing.T) {
	m := newMarket(t)
	zoe, yan := m.sell(loaves, 1), m.sell(loaves, 2)
	m.step(order.KindClose)
	m.cancel(m.ana, zoe)
	lot := m.allocation().Lots[2]
	equal(t, "ordered and left over", [2]int64{lot.Ordered, lot.Surplus}, [2]int64{3, 1})
	m.do(m.ana, order.KindEdit, order.EditBody{Order: m.order, Reopen: true})
	equal(t, "ordered after reopening", m.allocation().Lots[2].Ordered, 2)
	m.pay(yan, 6000)
	m.step(order.KindCancel)
	equal(t, "the other sale", m.sale(yan).Status, sale.Cancelled)
	equal(t, "its refund", m.sale(yan).Due(), -6000)
}

func TestCancelledSaleTakesNoGoodsFromOthers(t *testing.T) {
	for name, c := range map[string]struct {
		own, unordered bool
		ordered        int64
	}{"ordered": {ordered: 6}, "own goods": {own: true, ordered: 3}, "in time": {unordered: true, ordered: 3}} {
		t.Run(name, func(t *testing.T) {
			m := newMarket(t)
			if c.own {
				m.do(m.ana, order.KindOwn, order.OwnBody{Supplier: m.supplier(), Own: true})
			}
			ines, lena, few := m.sell(loaves, 3), m.sell(loaves, 3), m.sell(pins, 2)
			m.sell(pins, 4)
			m.step(order.KindClose)
			for _, id := range []record.ID{ines, few} {
				m.do(m.ana, sale.KindClose, sale.CloseBody{Sale: id, Cancelled: true, Unordered: c.unordered})
			}
			equal(t, "the loaves to order", m.allocation().Lots[2].Ordered, c.ordered)
			equal(t, "the case that another customer needs", m.allocation().Lots[0].Ordered, 6)
			m.deliver(order.Arrival{Article: 2, Quantity: 3, Net: 3000})
			m.costs(lena, 9000, true)
			m.deliver(order.Arrival{Article: 2, Quantity: 2, Net: 3000})
			m.costs(lena, 6000, true)
		})
	}
}

func TestCancellingKeepsThePortionsThatWereSharedOut(t *testing.T) {
	m := newMarket(t)
	ines, yan, lena := m.sell(loaves, 2), m.sell(loaves, 2), m.sell(loaves, 2)
	m.step(order.KindClose)
	m.deliver()
	m.cancel(m.ana, ines)
	m.deliver(order.Arrival{Article: 2, Quantity: 2, Net: 3000})
	m.costs(lena, 3000, true)
	m.cancel(m.ana, yan)
	equal(t, "left over", m.allocation().Lots[2].Surplus, 1)
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	m.costs(lena, 3000, true)
}

func TestDiscountFollowsTheGoodsAndSurchargeStays(t *testing.T) {
	m := newMarket(t)
	agree := func(amount int64) record.ID {
		b := m.wanting(loaves, 5)
		b.Amount, b.Prices = amount, []int64{560}
		return m.do(m.ana, sale.KindOpen, b)
	}
	discounted, delivered := agree(2200), agree(2800+300)
	m.step(order.KindClose)
	m.deliver()
	for n, want := range map[int64][2]int64{1: {440, 860}, 4: {1760, 2540}, 5: {2200, 3100}} {
		m.do(m.ana, order.KindHandOut, order.PortionsBody{Order: m.order, Portions: []order.MemberPortion{
			{Code: "loaf", Member: discounted, Quantity: n}, {Code: "loaf", Member: delivered, Quantity: n}}})
		m.costs(discounted, want[0], true)
		m.costs(delivered, want[1], true)
	}
}

func TestBuyerChangesOnlyCustomersInAnOpenOrder(t *testing.T) {
	m := newMarket(t)
	zoe := m.sell(loaves, 1)
	b := order.PortionsBody{Order: m.order, Portions: []order.MemberPortion{{Code: "loaf", Member: zoe, Quantity: 2}}}
	m.do(m.ana, order.KindEnter, b)
	m.costs(zoe, 6000, false)
	b.Portions = append(b.Portions, order.MemberPortion{Code: "loaf", Member: m.cy.id(), Quantity: 1})
	m.refused(m.ana, "order/is-open", order.KindEnter, b)
}

func TestOnlyPaidSalesCoverTheSupplier(t *testing.T) {
	m := newMarket(t)
	paid, unpaid := m.sell(loaves, 4), m.sell(loaves, 2)
	equal(t, "the allowance before the settlement", m.usedBy(m.ana), 0)
	m.step(order.KindClose)
	m.deliver()
	m.pay(paid, 12_000+500)
	m.do(m.ana, sale.KindReprice, sale.RepriceBody{Sale: unpaid})
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	c := m.latestCost(m.order)
	equal(t, "the cost, and the supplier's balance", [2]int64{c.Amount, m.euros(m.supplier())}, [2]int64{6000, 12_000})
	equal(t, "its status", c.Status, allowance.Waiting)
	equal(t, "the number of costs", m.ana.c.State().Allowances.Costs.Len(), 1)
}

func TestOwnGoodsMakeNoDebt(t *testing.T) {
	m := newMarket(t)
	m.refused(m.bo, "order/not-buyer", order.KindOwn, order.OwnBody{Supplier: m.supplier(), Own: true})
	m.do(m.ana, order.KindOwn, order.OwnBody{Supplier: m.supplier(), Own: true})
	zoe := m.sell(loaves, 2)
	m.step(order.KindClose)
	m.deliver()
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	equal(t, "the supplier's balance", m.euros(m.supplier()), 0)
	equal(t, "the unpaid goods", m.latestCost(zoe).Status, allowance.Waiting)
	m.pay(zoe, 6000)
	equal(t, "the number of costs", m.ana.c.State().Allowances.Costs.Len(), 0)
}

func TestLimitServesTheEarliestBaskets(t *testing.T) {
	m := newMarket(t)
	limit := order.DetailsBody{Supplier: m.supplier(), Code: "loaf", Name: order.NameKey("Loaf"), Limit: 3}
	m.do(m.ana, order.KindDetails, limit)
	first, second, third := m.sell(loaves, 2), m.sell(loaves, 2), m.sell(loaves, 2)
	m.step(order.KindClose)
	limit.Limit = 10 // for later orders
	m.do(m.ana, order.KindDetails, limit)
	m.deliver()
	m.costs(first, 6000, true)
	m.costs(second, 3000, true)
	m.costs(third, 0, true)
}

func TestBuyerEntersOnlyCustomersCash(t *testing.T) {
	t.Parallel()
	m := marketAt(newStall(t, 4))
	zoe := m.sell(loaves, 1)
	k, paid := m.line(zoe, 3000)
	m.refused(m.bo, "bank/treasurer-first", bank.KindBook, paid)
	m.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: m.bo.id(), Name: member.Buyer, On: true})
	_, refund := m.line(zoe, -1)
	m.refused(m.bo, "bank/treasurer-first", bank.KindBook, refund)
	m.refused(m.bo, "bank/treasurer-first", bank.KindBook, lineBody(k, m.sale(zoe).Payee, bank.Purpose{}))
	m.do(m.bo, bank.KindBook, paid)
	m.do(m.cy, bank.KindBook, paid)
	equal(t, "paid without a treasurer", m.sale(zoe).Paid, 0)
	m.do(m.ana, bank.KindBook, paid)
	equal(t, "paid", m.sale(zoe).Paid, 3000)
}

func TestBuyersRefundNeedsATreasurer(t *testing.T) {
	m := newMarket(t)
	zoe := m.sell(loaves, 1)
	m.appoint(m.bo, member.Buyer)
	_, paid := m.line(zoe, 3000)
	m.do(m.bo, bank.KindBook, paid)
	m.do(m.ana, bank.KindBook, paid)
	_, tooMuch := m.line(zoe, -3001)
	m.refused(m.bo, "sale/refund", bank.KindBook, tooMuch)
	k, refund := m.line(zoe, -500)
	m.refused(m.cy, "bank/treasurer-first", bank.KindBook, refund)
	m.refused(m.bo, "bank/treasurer-first", bank.KindBook, lineBody(k, m.sale(zoe).Payee, bank.Purpose{}))
	m.do(m.bo, bank.KindBook, refund)
	m.do(m.cy, bank.KindBook, refund)
	equal(t, "paid without a treasurer", m.sale(zoe).Paid, 3000)
	m.do(m.ana, bank.KindBook, refund)
	equal(t, "paid", m.sale(zoe).Paid, 2500)
}

func TestConcurrentDeliveryKeepsWhatWasHandedOut(t *testing.T) {
	for _, to := range []string{"a customer", "a member"} {
		t.Run(to, func(t *testing.T) {
			m := newMarket(t)
			phone := m.ana.addDevice("Ana's phone")
			m.step(order.KindClose)
			phone.pull(m.ana)
			delivery := order.DeliverBody{Order: m.order, Arrivals: []order.Arrival{{Quantity: 6, Net: 100}}}
			m.do(m.ana, order.KindDeliver, delivery)
			if to == "a customer" {
				m.sell(pins, 2)
			} else {
				m.do(m.ana, order.KindHandOut, order.PortionsBody{Order: m.order,
					Portions: []order.MemberPortion{{Code: "pin", Member: m.cy.id(), Quantity: 2}}})
			}
			late := phone.signs(order.KindDeliver, delivery)
			m.ana.pull(phone)
			m.settle()
			refuse(t, m.ana.problem(late), "order/handed-out")
			equal(t, "the charge", m.allocation().Lots[0].Claims[0].Charge, 200)
		})
	}
}

func TestBuyerDoesNotReviewGoodsThatTheyAddedToASale(t *testing.T) {
	for name, c := range map[string]struct {
		byAna, byDee int64 // the loaves that each adds to Bo's sale of one
		anaReviews   bool
	}{"unchanged": {anaReviews: true}, "enlarged": {byAna: 9}, "and by another buyer": {byAna: 9, byDee: 1}} {
		t.Run(name, func(t *testing.T) {
			m := newMarket(t)
			for _, buyer := range []*testDevice{m.ana, m.bo, m.dee} {
				m.appoint(buyer, member.Buyer)
			}
			m.do(m.ana, order.KindOwn, order.OwnBody{Supplier: m.supplier(), Own: true})
			zoe, total := m.do(m.bo, sale.KindOpen, m.wanting(loaves, 1)), 1+c.byAna+c.byDee
			enter := func(buyer *testDevice, n int64) {
				m.do(buyer, order.KindEnter, order.PortionsBody{Order: m.order,
					Portions: []order.MemberPortion{{Code: "loaf", Member: zoe, Quantity: n}}})
			}
			enter(m.ana, 1+c.byAna)
			enter(m.dee, total)
			m.step(order.KindClose)
			m.deliver()
			m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
			m.do(m.ana, sale.KindReprice, sale.RepriceBody{Sale: zoe})
			cost, reviewer := m.latestCost(zoe), m.ana
			equal(t, "the cost", cost.Amount, total*3000)
			if !c.anaReviews {
				m.refused(m.ana, "allowance/not-reviewer", allowance.KindReview, review(false, cost))
				reviewer = m.cy
			}
			m.do(reviewer, allowance.KindReview, review(false, cost))
		})
	}
}

func TestRoundedCashKeepsAConcurrentCorrection(t *testing.T) {
	m := newMarket(t)
	zoe := m.sell(loaves, 1)
	m.do(m.ana, sale.KindReprice, sale.RepriceBody{Sale: zoe, Amount: 2746})
	rounding := sale.RepriceBody{Sale: zoe, Amount: 2745, Coin: 5, Was: 2746}
	m.do(m.ana, sale.KindReprice, rounding)
	m.do(m.ana, sale.KindReprice, rounding)
	equal(t, "the amount when it is rounded twice", m.sale(zoe).Amount, 2745)
	m.do(m.ana, sale.KindReprice, sale.RepriceBody{Sale: zoe, Amount: 3746})
	m.do(m.ana, sale.KindReprice, rounding)
	equal(t, "the amount after a fee", m.sale(zoe).Amount, 3745)
}
