package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

func TestBuyerCannotUndoAnApprovedInvoice(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		m.appoint(m.bo, member.Buyer)
		rent := m.rentInvoice(1_200_000)
		id := m.do(m.ana, invoice.KindEnter, rent)
		m.do(m.cy, allowance.KindReview, review(false, m.latestCost(id)))
		rent.Note = "For the year"
		m.do(m.bo, invoice.KindEnter, m.correcting(id, rent))
		rent.Direct.Category = category.Equipment
		refuse(t, m.bo.tries(invoice.KindEnter, m.correcting(id, rent)), "invoice/approved")
		equal(t, "a treasurer's correction", m.ana.tries(invoice.KindEnter, m.correcting(id, rent)), "")
		m.hole(closed, m.bo, "invoice/approved", invoice.KindWithdraw, encodeBody(m.withdrawing(id)))
		equal(t, "the rent is in the books", m.euros(m.id) == -1_200_000, closed)
	})
}

func TestBuyerInventsNoIncome(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		m.appoint(m.bo, member.Buyer)
		m.hole(closed, m.bo, "allowance/income", invoice.KindEnter, encodeBody(m.rentInvoice(-50_000_000)))
		if !closed {
			return
		}
		id := m.do(m.bo, invoice.KindEnter, m.rentInvoice(-3000))
		equal(t, "used of the allowance", m.usedBy(m.bo), 3000)
		m.refused(m.bo, "allowance/income", invoice.KindEnter, m.rentInvoice(-2001))
		m.do(m.ana, allowance.KindReview, review(false, m.latestCost(id)))
		m.do(m.bo, invoice.KindEnter, m.rentInvoice(-2001))
		m.books("after both credit notes", -5001, 5001)
	})
}

func refundOf(id record.ID, seen uint32, to *testDevice, amount int64) order.AdjustBody {
	return order.AdjustBody{Order: id, Seen: seen, Note: "Spoiled", Changes: []order.Change{{Member: to.id(), Amount: -amount}}}
}

func TestWithdrawnCreditNoteIsACost(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		m.topUp(m.cy, 200_000)
		id := m.settledPins(2000)
		note := m.do(m.bo, invoice.KindEnter, m.farmInvoice("C1", id, invoice.Amounts{Total: -200_000}))
		m.do(m.bo, order.KindAdjust, refundOf(id, 0, m.cy, 200_000))
		m.do(m.ana, allowance.KindReview, review(false, m.latestCost(id)))
		m.do(m.bo, invoice.KindWithdraw, m.withdrawing(note))
		equal(t, "a cost waits", m.latestCost(id).Status == allowance.Waiting, closed)
		if closed {
			m.books("after the withdrawal", 0, 0)
		}
	})
}

func TestDeclinedRefundCanBeMadeAgain(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		m.topUp(m.cy, 8000)
		id := m.settledPins(80)
		m.do(m.bo, order.KindAdjust, refundOf(id, 0, m.cy, 8000))
		mistake := m.latestCost(id)
		m.do(m.bo, allowance.KindReview, review(true, mistake))
		if !closed {
			m.adopt(member.Rules)
		}
		m.do(m.bo, order.KindAdjust, refundOf(id, 1, m.cy, 800))
		equal(t, "Cy's balance and tab", [2]int64{m.euros(m.cy.id()), m.ana.c.State().Orders.TabOf(id, m.cy.id()).Refunded}, [2]int64{800, 800})
		m.refused(m.ana, "order/refund-too-much", allowance.KindReview, review(false, mistake))
	})
}

func TestDeclinedRefundLeavesTheReceipt(t *testing.T) {
	m := newMill(t, member.Rules)
	m.topUp(m.cy, 8000)
	id := m.settledPins(80)
	m.do(m.bo, order.KindCredit, order.CreditBody{Order: id, Member: m.cy.id(), Count: 80})
	m.do(m.bo, allowance.KindReview, review(true, m.latestCost(id)))
	m.do(m.bo, order.KindCredit, order.CreditBody{Order: id, Member: m.cy.id(), Count: 8})
	item := m.ana.c.State().Orders.Receipt(id, m.cy.id())[0]
	equal(t, "spoiled, refunded and Cy's balance", [3]int64{item.Spoiled, item.Refunded, m.euros(m.cy.id())}, [3]int64{8, 800, 800})
}
