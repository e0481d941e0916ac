package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// owingMill is a mill with a settled order in which Cy has paid 80 euro for four loaves that cost 120, and 6 euro for
// six pins. Bo is the buyer.
type owingMill struct {
	*mill
	order record.ID
}

func newOwingMill(t *testing.T) owingMill {
	m := newMill(t, member.Rules)
	m.appoint(m.bo, member.Buyer)
	m.topUp(m.cy, 8600)
	cheap := loaves
	cheap.Net = 2000
	id := m.do(m.bo, order.KindOpen, order.OpenBody{Title: "Week", Unit: "euro", Articles: []order.Article{cheap, pins}})
	m.do(m.cy, order.KindLines, order.LinesBody{Order: id,
		Lines: []order.SavedLine{cheap.Sign(order.Order{}, 4, 0, 0), pins.Sign(order.Order{}, 6, 0, 0)}})
	m.do(m.bo, order.KindClose, order.NameBody{Order: id})
	m.do(m.bo, order.KindDeliver, order.DeliverBody{Order: id, Arrivals: []order.Arrival{{Quantity: 4, Net: 3000}}})
	m.do(m.bo, order.KindSettle, m.settlingNow(id))
	return owingMill{m, id}
}

func (m owingMill) refund(article uint32, count int64) {
	m.t.Helper()
	item := m.ana.c.State().Orders.Receipt(m.order, m.cy.id())[article]
	m.do(m.bo, order.KindCredit,
		order.CreditBody{Order: m.order, Article: article, Member: m.cy.id(), Count: count, Refunded: item.Refunded})
}

// debt returns Cy's unpaid debt, or the zero value.
func (m owingMill) debt() (d order.Debt) {
	for d = range m.ana.c.State().Orders.UnpaidDebts(m.cy.id()) {
	}
	return d
}

func (m owingMill) stands(when string, balance, owed int64) {
	m.t.Helper()
	equal(m.t, "Cy's balance and debt "+when, [2]int64{m.euros(m.cy.id()), m.debt().Amount}, [2]int64{balance, owed})
}

func TestRefundOfGoodsFirstLowersTheirDebt(t *testing.T) {
	for name, askedAgain := range map[string]bool{"from the settlement": false, "asked for again": true} {
		t.Run(name, func(t *testing.T) {
			m := newOwingMill(t)
			if askedAgain {
				m.do(m.bo, order.KindAdjust, order.AdjustBody{Order: m.order, Note: "Please pay", Replaces: m.debt().ID,
					Changes: []order.Change{{Member: m.cy.id(), Amount: 4000}}})
			}
			m.refund(1, 6)
			m.stands("after refunding the pins", 600, 4000)
			m.refund(0, 1)
			m.stands("after one loaf", 600, 1000)
			m.refund(0, 3)
			m.do(m.ana, allowance.KindReview, review(false, m.latestCost(m.order)))
			m.stands("after all loaves", 8600, 0)
		})
	}
}

func TestDeclinedRefundRestoresTheDebt(t *testing.T) {
	m := newOwingMill(t)
	m.refund(0, 4)
	mistake := m.latestCost(m.order)
	m.do(m.ana, allowance.KindReview, review(true, mistake))
	m.stands("after declining", 0, 4000)
	m.do(m.ana, allowance.KindReview, review(false, mistake))
	m.stands("after approving it after all", 8000, 0)
	tab := m.ana.c.State().Orders.TabOf(m.order, m.cy.id())
	equal(t, "paid and refunded", [2]int64{tab.Paid, tab.Refunded}, [2]int64{12_600, 12_000})

	m = newOwingMill(t)
	m.refund(0, 4)
	mistake = m.latestCost(m.order)
	m.do(m.bo, allowance.KindReview, review(true, mistake))
	m.do(m.bo, order.KindWaive, order.WaiveBody{Order: m.order, Debt: m.debt().ID})
	m.refused(m.ana, "order/debt-ended", allowance.KindReview, review(false, mistake))
	m.refund(0, 1)
	m.stands("after the right refund", 2000, 0)
}
