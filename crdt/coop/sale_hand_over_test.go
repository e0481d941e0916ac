package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
)

func TestHandOverKeepsWhatItsSignerSaw(t *testing.T) {
	m := newMarket(t)
	zoe, yan := m.sell(loaves, 3), m.sell(loaves, 1)
	m.step(order.KindClose)
	m.deliver()
	seen := m.sale(zoe).HandOver(&m.ana.c.State().Orders)
	m.deliver(order.Arrival{Article: 2, Quantity: 3, Net: 3000})
	m.costs(zoe, 6000, true)
	m.do(m.ana, sale.KindHandOver, seen)
	m.costs(zoe, 9000, true)
	m.costs(yan, 0, true)
	m.refused(m.ana, "sale/is-completed", sale.KindHandOver, seen)

	undo := sale.HandOverBody{Sale: zoe, Undo: true}
	m.refused(m.cy, "sale/not-seller", sale.KindHandOver, undo)
	m.do(m.ana, sale.KindHandOver, undo)
	m.costs(zoe, 6000, true)
	m.costs(yan, 3000, true)
	m.refused(m.ana, "sale/is-open", sale.KindHandOver, undo)

	m.do(m.ana, sale.KindHandOver, seen)
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	m.costs(zoe, 9000, true)
}

func TestCustomerOwesNoSurchargeForNothing(t *testing.T) {
	m := newMarket(t)
	b := m.wanting(loaves, 1)
	b.Amount += 300
	zoe := m.do(m.ana, sale.KindOpen, b)
	m.step(order.KindClose)
	m.deliver(order.Arrival{Article: 2, Net: 3000})
	m.costs(zoe, 0, true)
	m.deliver()
	m.costs(zoe, 3300, true)
}

func TestSaleEndsWithTheLastOfItsOrders(t *testing.T) {
	m := newMarket(t)
	b := m.wanting(pins, 1)
	other := m.do(m.ana, order.KindOpen,
		order.OpenBody{Title: "Next", Unit: "euro", Supplier: m.supplier(), Articles: []order.Article{pins}})
	b.Lines = append(b.Lines, sale.Goods{Order: other, Code: "pin", Per: 1, Quantity: 1})
	id := m.do(m.ana, sale.KindOpen, b)
	for _, m.order = range []record.ID{m.order, other} {
		equal(t, "the sale before", m.sale(id).Status, sale.Open)
		m.step(order.KindCancel)
	}
	equal(t, "the sale", m.sale(id).Status, sale.Cancelled)
}

func TestBuyerChangesOnlyWhenCustomersPay(t *testing.T) {
	m := newMarket(t)
	m.refused(m.cy, "storefront/not-admin", sale.KindEdit, sale.Details{Prepay: true})
	m.appoint(m.cy, member.Buyer)
	m.refused(m.cy, "storefront/not-admin", sale.KindEdit, sale.Details{Prepay: true, Contact: "Pay me"})
	m.do(m.cy, sale.KindEdit, sale.Details{Prepay: true})
	m.set(sale.Storefront{Shelf: true})
	front, _ := m.ana.c.State().Sales.Storefront()
	equal(t, "payment in advance after a vote", front.Details.Prepay, true)
}

func TestSellerDiscardsOnlyTheirOwnCashEntry(t *testing.T) {
	m := newMarket(t)
	k, paid := m.line(m.sell(loaves, 1), 3000)
	m.appoint(m.bo, member.Buyer)
	m.appoint(m.cy, member.Buyer)
	m.do(m.bo, bank.KindBook, paid)
	discard := lineBody(k, record.ID{}, bank.Purpose{})
	m.refused(m.cy, "bank/treasurer-first", bank.KindBook, discard)
	m.do(m.bo, bank.KindBook, discard)
	equal(t, "whether it waits", m.ana.c.State().Bank.Waiting.Has(k), false)
}

func TestHandOverFixesThePrice(t *testing.T) {
	m := newMarket(t)
	zoe, yan := m.sell(loaves, 1), m.sell(loaves, 1)
	m.step(order.KindClose)
	m.deliver()
	seen := m.sale(zoe).HandOver(&m.ana.c.State().Orders)
	m.deliver(order.Arrival{Article: 2, Quantity: 2, Net: 2000})
	m.do(m.ana, sale.KindHandOver, seen)
	m.costs(zoe, 3000, true)
	m.costs(yan, 2000, true)

	m.do(m.ana, sale.KindHandOver, sale.HandOverBody{Sale: yan})
	m.deliver(order.Arrival{Article: 2, Quantity: 2, Net: 2500})
	m.do(m.ana, sale.KindHandOver, sale.HandOverBody{Sale: zoe, Undo: true})
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	m.costs(zoe, 2500, true)
	m.costs(yan, 2000, true)
}

func TestEarlyHandOverOutlastsAConcurrentShortDelivery(t *testing.T) {
	m := newMarket(t)
	zoe, yan := m.sell(loaves, 3), m.sell(loaves, 3)
	m.step(order.KindClose)
	seen := m.sale(zoe).HandOver(&m.ana.c.State().Orders)
	m.deliver(order.Arrival{Article: 2, Quantity: 4, Net: 3000})
	m.do(m.ana, sale.KindHandOver, seen)
	m.costs(zoe, 9000, true)
	m.costs(yan, 3000, true)
}

func TestEarlyHandOverKeepsItsPriceAfterSettlement(t *testing.T) {
	m := newMarket(t)
	id := m.sell(loaves, 1)
	m.step(order.KindClose)
	seen := m.sale(id).HandOver(&m.ana.c.State().Orders)
	m.deliver(order.Arrival{Article: 2, Quantity: 1, Net: 3200})
	m.do(m.ana, order.KindSettle, m.settlingNow(m.order))
	m.do(m.ana, sale.KindHandOver, seen)
	equal(t, "the bill", m.sale(id).Amount, 3000)
}
