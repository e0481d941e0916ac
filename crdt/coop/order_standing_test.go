package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

var potatoes = order.Article{Code: "p", Name: "Potatoes", Measure: "5 kg", Net: 150, Per: 1, Case: 1, Step: 1}

// standingReserves opens an order of the series, and returns what Bo's standing order reserves in it.
func (m *mill) standingReserves(supplier record.ID, articles ...order.Article) int64 {
	id := m.do(m.ana, order.KindOpen, order.OpenBody{Title: "Week", Unit: "euro", Series: "Farm", Supplier: supplier, Articles: articles})
	b, _ := m.ana.c.State().Orders.Baskets.Get(order.Key{In: id, Of: m.bo.id()})
	m.do(m.ana, order.KindCancel, order.NameBody{Order: id})
	return b.Reserved
}

func TestStandingOrderKeepsItsTerms(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, order.KindSupplier, order.SupplierBody{Name: "Farm", Unit: "euro"})
	leeks := order.Article{Code: "l", Name: "Leeks", Net: 100, Per: 1, Case: 1, Step: 1}
	b := order.StandingBody{Series: "Farm", Unit: "euro", Lines: []order.StandingLine{
		{Code: "p", Count: 2, MaxPrice: 150}, {Code: "l", Count: 1, MaxPrice: 100},
	}}
	m.refused(m.bo, "order/standing-terms", order.KindStanding, b)
	b.Terms = order.StandingTerms{Supplier: m.supplier(), Packs: []order.Pack{potatoes.Pack(), leeks.Pack()}, MaxTotal: 399, Orders: 2}
	m.do(m.bo, order.KindStanding, b)

	smaller, weighed := potatoes, potatoes
	smaller.Measure, weighed.Per = "1 kg", order.Kilogram
	equal(t, "a smaller pack", m.standingReserves(m.supplier(), smaller), 0)
	equal(t, "by weight", m.standingReserves(m.supplier(), weighed), 0)
	equal(t, "another supplier", m.standingReserves(record.ID{}, potatoes), 0)
	equal(t, "within the total", m.standingReserves(m.supplier(), potatoes, leeks), 300)
	equal(t, "the second order", m.standingReserves(m.supplier(), leeks), 100)
	equal(t, "the third", m.standingReserves(m.supplier(), potatoes), 0)
}

func TestOlderStandingOrderMustBeRenewed(t *testing.T) {
	m := newMill(t, 2)
	b := order.StandingBody{Series: "Farm", Unit: "euro", Lines: []order.StandingLine{{Code: "p", Count: 2, MaxPrice: 150}}}
	m.do(m.bo, order.KindStanding, b)
	b.Terms = order.StandingTerms{Packs: []order.Pack{potatoes.Pack()}, MaxTotal: 300, Orders: 1}
	m.refused(m.bo, "act/unreadable", order.KindStanding, b)
	equal(t, "under the released rules", m.standingReserves(record.ID{}, potatoes), 300)
	m.adopt(member.Rules)
	equal(t, "after the adoption", m.standingReserves(record.ID{}, potatoes), 0)
	m.do(m.bo, order.KindStanding, b)
	equal(t, "once it is renewed", m.standingReserves(record.ID{}, potatoes), 300)
}
