package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/shelf"
)

func TestCustomersBasketsWeighInSharedCharges(t *testing.T) {
	for name, c := range map[string]struct{ delivery, charge int64 }{
		"discount": {0, 2700}, "discount and delivery": {400, 2700 + 200},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMarket(t)
			zoe := m.sell(loaves, 9)
			m.cancel(m.ana, m.sell(loaves, 1))
			m.do(m.cy, order.KindBasket,
				order.BasketBody{Order: m.order, Lines: []order.Line{{Article: 2, Count: 1, MaxPrice: 3000}}})
			m.step(order.KindClose)
			m.deliver()
			b := m.farmInvoice("1", m.order,
				invoice.Amounts{Total: 27_000 + c.delivery, Delivery: c.delivery, Discount: 3000})
			b.DeliverySharing, b.DiscountSharing = invoice.Equally, invoice.ByValue
			m.do(m.ana, invoice.KindEnter, b)
			m.pay(zoe, 27_000)
			m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
			equal(t, "Cy's charge", -m.euros(m.cy.id()), c.charge)
			m.costs(zoe, 27_000, true)
			m.do(m.ana, order.KindCredit, order.CreditBody{Order: m.order, Member: m.cy.id(), Article: 2, Count: 1})
			equal(t, "Cy's refund", m.ana.c.State().Orders.TabOf(m.order, m.cy.id()).Refunded, 2700)
		})
	}
}

func TestBuyerCannotDeclineGoodsTheyGaveAway(t *testing.T) {
	t.Parallel()
	s := newStall(t, member.Rules)
	s.stock(shelf.StockLine{Price: 1000, Change: 100})
	s.appoint(s.bo, member.Buyer)
	id := s.do(s.bo, sale.KindOpen, s.request(0, oilFor(100)))
	s.refused(s.bo, "allowance/not-reviewer", allowance.KindReview, review(true, s.latestCost(id)))
	s.do(s.bo, sale.KindClose, sale.CloseBody{Sale: id})
	equal(t, "the cost", s.latestCost(id).Status, allowance.Waiting)
	s.do(s.ana, allowance.KindReview, review(true, s.latestCost(id)))
}

func TestReviewedSaleIsReviewedAgainWhenItGrows(t *testing.T) {
	for name, decline := range map[string]bool{"approved": false, "declined": true} {
		t.Run(name, func(t *testing.T) {
			m := newMarket(t)
			m.set(sale.Storefront{Shelf: true, Suppliers: []record.ID{m.supplier()}})
			m.do(m.ana, order.KindOwn, order.OwnBody{Supplier: m.supplier(), Own: true})
			m.stock(shelf.StockLine{Price: 6000, Change: 1})
			bread := sale.Goods{Order: m.order, Code: "loaf", Per: 1, Quantity: 20}
			id := m.do(m.ana, sale.KindOpen, m.request(66_000, oilFor(1), bread))
			m.do(m.cy, allowance.KindReview, review(decline, m.latestCost(id)))
			m.step(order.KindClose)
			m.deliver()
			equal(t, "open before it grows", m.latestCost(id).Status.Open(), false)
			m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
			equal(t, "the cost", m.latestCost(id).Amount, 66_000)
			equal(t, "its status", m.latestCost(id).Status, allowance.Waiting)
		})
	}
}

func TestBuyerCannotUndoAnApprovedOrderInvoice(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		pins := m.settledPins(10)
		total := func(n int64) invoice.EnterBody { return m.farmInvoice("1", pins, invoice.Amounts{Total: n}) }
		id := m.do(m.bo, invoice.KindEnter, total(120_000))
		m.refused(m.ana, "order/not-buyer", invoice.KindWithdraw, m.withdrawing(id))
		m.do(m.ana, allowance.KindReview, review(false, m.latestCost(pins)))
		if !closed {
			m.do(m.bo, invoice.KindWithdraw, m.withdrawing(id))
			return
		}
		m.refused(m.bo, "invoice/approved", invoice.KindWithdraw, m.withdrawing(id))
		m.do(m.bo, invoice.KindEnter, m.correcting(id, total(115_000)))
		m.refused(m.bo, "invoice/approved", invoice.KindEnter, m.correcting(id, total(114_999)))
		typo := m.do(m.bo, invoice.KindEnter, m.farmInvoice("2", pins, invoice.Amounts{Total: 9000, Deposits: 9000}))
		m.do(m.bo, invoice.KindWithdraw, m.withdrawing(typo))
		m.books("after the buyer's changes", 115_000, -114_000)
		m.refused(m.cy, "order/not-buyer", invoice.KindWithdraw, m.withdrawing(id))
		m.do(m.ana, invoice.KindWithdraw, m.withdrawing(id))
		m.books("after the treasurer's withdrawal", 1000, 0)
	})
}

func TestTellerCannotRunASeriesAheadOfItsDeliveries(t *testing.T) {
	for name, c := range map[string]struct{ leadDays, cycles int }{"two days": {2, 4}, "three weeks": {21, 7}} {
		t.Run(name, func(t *testing.T) {
			w := newWeeks(t, order.Schedule{})
			w.do(w.bo, order.KindEdit, order.EditBody{Order: w.first, Changed: order.TermPickup,
				Pickup: w.closes.AddDate(0, 0, c.leadDays).UnixMilli()})
			var last order.Order
			for range c.cycles {
				last = w.next()
			}
			w.do(w.ana, order.KindExpire, order.DeadlineBody{Order: last.ID})
			at := w.closes.AddDate(0, 0, 7*(c.cycles+1))
			w.refused(w.ana, "order/undelivered", order.KindCycle, order.CycleBody{Follows: last.ID,
				ClosesAt: at.UnixMilli(), Pickup: at.AddDate(0, 0, c.leadDays).UnixMilli(), Day: "2031-03-04"})
			due, _ := w.ana.c.Due(w.ana.device(), at.AddDate(0, 0, -1))
			for _, r := range due {
				equal(t, "a cycle is due", r.Kind == order.KindCycle, false)
			}
			w.do(w.bo, order.KindDeliver, order.DeliverBody{Order: w.first})
			equal(t, "the standing order is placed after a delivery", w.placed(w.next()), true)
		})
	}
}

func TestRefundedCustomerCoversNoInvoice(t *testing.T) {
	m := newMarket(t)
	zoe := m.sell(loaves, 20)
	m.step(order.KindClose)
	m.deliver()
	m.appoint(m.bo, member.Buyer)
	m.pay(zoe, 60_000)
	m.do(m.bo, order.KindSettle, m.settlingNow(m.order))
	note := m.do(m.bo, invoice.KindEnter, m.farmInvoice("C1", m.order, invoice.Amounts{Total: -60_000}))
	m.cancel(m.bo, zoe)
	m.pay(zoe, -50_000)
	m.books("after the refund", 0, 10_000)
	m.do(m.bo, invoice.KindWithdraw, m.withdrawing(note))
	m.books("after the withdrawal", 10_000, 0)
	equal(t, "the cost", m.latestCost(m.order).Status, allowance.Waiting)
}

func TestLimitHoldsForAnArticleListedAfterClosing(t *testing.T) {
	m := newMarket(t)
	m.do(m.ana, order.KindCatalogue, order.CatalogueBody{Supplier: m.supplier(), Put: []order.Article{loaves}})
	m.do(m.ana, order.KindDetails,
		order.DetailsBody{Supplier: m.supplier(), Code: "loaf", Name: order.NameKey("Loaf"), Limit: 3})
	m.order = m.do(m.ana, order.KindOpen,
		order.OpenBody{Title: "Next", Unit: "euro", Supplier: m.supplier(), Catalogue: true})
	m.step(order.KindClose)
	m.sell(loaves, 10)
	equal(t, "ordered", m.allocation().Lots[0].Ordered, 3)
}

func TestCancellingAnOrderKeepsASaleThatWasHandedOver(t *testing.T) {
	m := newMarket(t)
	zoe, yan := m.sell(loaves, 1), m.sell(loaves, 1)
	m.step(order.KindClose)
	m.deliver()
	m.pay(zoe, 3000)
	m.do(m.ana, sale.KindClose, sale.CloseBody{Sale: zoe})
	m.step(order.KindCancel)
	equal(t, "the sales", [2]sale.Status{m.sale(zoe).Status, m.sale(yan).Status},
		[2]sale.Status{sale.Completed, sale.Cancelled})
	equal(t, "due", m.sale(zoe).Due(), 0)
}
