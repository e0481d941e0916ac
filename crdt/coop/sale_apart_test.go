package coop_test

import (
	"testing"

	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
)

// newBakery returns a market of the co-op's own goods that has made three loaves, of which a customer ordered one.
func newBakery(t *testing.T) (m market, ordered sale.Sale) {
	m = newMarket(t)
	m.do(m.ana, order.KindOwn, order.OwnBody{Supplier: m.supplier(), Own: true})
	id := m.sell(loaves, 1)
	m.step(order.KindClose)
	m.deliver(order.Arrival{Article: 2, Quantity: 3, Net: 3000})
	return m, m.sale(id)
}

func TestSoldLeftoversCountAfterAConcurrentSaleOrSettlement(t *testing.T) {
	m, _ := newBakery(t)
	atHand := func(quantity int64) sale.OpenBody {
		b := m.wanting(loaves, quantity)
		b.AtHand = true
		return b
	}
	m.do(m.ana, sale.KindOpen, atHand(2))
	equal(t, "the loaves that are left", m.allocation().Lots[2].Surplus, 0)
	beside := m.do(m.ana, sale.KindOpen, atHand(1))
	m.costs(beside, 3000, true)
	handed := m.sale(beside).HandOver(&m.ana.c.State().Orders)

	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	m.do(m.ana, sale.KindHandOver, handed)
	m.costs(beside, 3000, true)
	m.refused(m.ana, "order/is-settled", sale.KindOpen, m.wanting(loaves, 2))
	m.refused(m.ana, "order/is-settled", sale.KindOpen, atHand(4))
	late := m.do(m.ana, sale.KindOpen, atHand(2))
	m.do(m.ana, sale.KindHandOver, sale.HandOverBody{Sale: late})
	m.costs(late, 6000, true)
	equal(t, "what is due", m.sale(late).Due(), 6000)
}

func TestHandOverWinsAgainstAConcurrentCancellation(t *testing.T) {
	m, x := newBakery(t)
	handed := x.HandOver(&m.ana.c.State().Orders)
	noShow := sale.CloseBody{Sale: x.ID, Cancelled: true, Uncollected: true}
	m.do(m.ana, sale.KindClose, noShow)
	m.refused(m.ana, "sale/is-cancelled", sale.KindHandOver, m.sale(x.ID).HandOver(&m.ana.c.State().Orders))
	m.refused(m.cy, "sale/not-seller", sale.KindHandOver, handed)
	m.do(m.ana, sale.KindHandOver, handed)
	m.refused(m.ana, "sale/is-completed", sale.KindClose, noShow)
	equal(t, "the loaves that are left", m.allocation().Lots[2].Surplus, 2)
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	equal(t, "the status", m.sale(x.ID).Status, sale.Completed)
	equal(t, "what is due", m.sale(x.ID).Due(), 3000)

	m.do(m.ana, sale.KindReprice, sale.RepriceBody{Sale: x.ID, Amount: 2000})
	sold, _ := m.ana.c.State().Sales.AsSold(m.sale(x.ID))
	equal(t, "the amount for the receipt and the tax report", sold.Amount, 2000)
}

func TestHandOverCountsAfterAConcurrentShortDelivery(t *testing.T) {
	m, x := newBakery(t)
	handed := x.HandOver(&m.ana.c.State().Orders)
	m.deliver(order.Arrival{Article: 2, Net: 3000})
	m.do(m.ana, sale.KindHandOver, handed)
	equal(t, "what is due", m.sale(x.ID).Due(), 3000)
	m.refused(m.ana, "order/collected", order.KindSettle, m.settlingNow(m.order))
}

func TestHandOverKeepsItsQuantitiesAfterAConcurrentSettlement(t *testing.T) {
	m, x := newBakery(t)
	handed := x.HandOver(&m.ana.c.State().Orders)
	m.deliver(order.Arrival{Article: 2, Net: 2500})
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	equal(t, "what is due without the hand-over", m.sale(x.ID).Due(), 0)
	m.do(m.ana, sale.KindHandOver, handed)
	m.costs(x.ID, 3000, true)

	m.do(m.ana, sale.KindHandOver, sale.HandOverBody{Sale: x.ID, Undo: true})
	handed.Handed[0].Taken[0].Quantity = 1000
	m.do(m.ana, sale.KindHandOver, handed)
	m.costs(x.ID, 6000, true)
}
