package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

func TestBuyerCannotTurnASuppliersDebtIntoIncome(t *testing.T) {
	for rules, owed := range map[int64]int64{4: 0, member.Rules: 90_000} {
		m := newMill(t, rules)
		m.topUp(m.cy, 100_000)
		id := m.delivered(900, 900).Order
		m.do(m.bo, order.KindOwn, order.OwnBody{Supplier: m.supplier(), Own: true})
		m.do(m.bo, order.KindSettle, m.settlingNow(id))
		equal(t, "the supplier's balance", m.euros(m.supplier()), owed)
	}
}

func TestCreditNoteDoesNotFreeAnApprovedInvoice(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.settledPins(10)
	bill := m.do(m.bo, invoice.KindEnter, m.farmInvoice("1", id, invoice.Amounts{Total: 120_000}))
	m.do(m.ana, allowance.KindReview, review(false, m.latestCost(id)))
	note := m.do(m.bo, invoice.KindEnter, m.farmInvoice("C1", id, invoice.Amounts{Total: -119_000}))
	m.do(m.bo, invoice.KindWithdraw, m.withdrawing(note))
	m.refused(m.bo, "invoice/approved", invoice.KindWithdraw, m.withdrawing(bill))
	m.do(m.ana, allowance.KindReview, review(false, m.latestCost(id)))
	equal(t, "the supplier's balance", m.euros(m.supplier()), 120_000)
}

func TestFirstStockCountFollowsAConcurrentDeal(t *testing.T) {
	m := newMill(t, member.Rules)
	bread, phone := m.cy.offer("Bread"), m.cy.addDevice("Cy's phone")
	m.settle()
	phone.pull(m.cy).signs(deal.KindStock, deal.StockBody{Listing: bread, Count: 5, HasTaken: true})
	m.do(m.cy, deal.KindAccept, deal.AnswerBody{Deal: m.do(m.bo, deal.KindRequest, requestOf(m.cy, bread, 300))})
	commitAll(m.ana.pull(phone))
	stock, _ := m.ana.c.State().Deals.Stocks.Get(bread)
	equal(t, "the stock", stock.Count, 4)
}

func TestTellerSkipsTheBreaksOfASeries(t *testing.T) {
	w := newWeeks(t, order.Schedule{})
	w.next()
	skip := order.EditBody{Order: w.first, Changed: order.TermBreaks, Breaks: "2031-01-30..2031-02-06"}
	w.do(w.bo, order.KindEdit, skip)
	equal(t, "the third order", w.next().Title, "Veg, 2031-01-21")
	equal(t, "the fourth order", w.next().Title, "Veg, 2031-02-11")
	skip.Breaks = "2031-01-30..9999-01-01"
	w.refused(w.bo, "order/break", order.KindEdit, skip)
}

func TestPaidLateBasketFreesTheAllowance(t *testing.T) {
	for _, c := range []struct{ rules, spoiled, used int64 }{{4, 7, 4000}, {member.Rules, 7, 700}, {member.Rules, 0, 0}} {
		m := newMill(t, c.rules)
		m.topUp(m.dee, 4000)
		id := m.delivered(10, 50).Order
		m.do(m.bo, order.KindHandOut,
			order.PortionsBody{Order: id, Portions: []order.MemberPortion{{Code: "pin", Member: m.dee.id(), Quantity: 40}}})
		m.do(m.bo, order.KindSettle, m.settlingNow(id))
		if c.spoiled > 0 {
			m.do(m.bo, order.KindCredit, order.CreditBody{Order: id, Member: m.dee.id(), Count: c.spoiled})
		}
		equal(t, "used before Dee pays", m.usedBy(m.bo), 4000)
		for d := range m.ana.c.State().Orders.UnpaidDebts(m.dee.id()) {
			m.do(m.dee, order.KindAnswer, order.AnswerBody{Order: id, Debt: d.ID, Amount: d.Amount})
		}
		equal(t, "used afterwards", m.usedBy(m.bo), c.used)
		equal(t, "the cost", m.latestCost(id).Amount, c.used)
	}
}

func TestPaidDebtVoidsNoReview(t *testing.T) {
	for _, spoiled := range []int64{0, 7} {
		m := newMill(t, member.Rules)
		m.topUp(m.dee, 4000)
		id := m.delivered(10, 50).Order
		late := order.MemberPortion{Code: "pin", Member: m.dee.id(), Quantity: 40}
		m.do(m.bo, order.KindHandOut, order.PortionsBody{Order: id, Portions: []order.MemberPortion{late}})
		m.do(m.bo, order.KindSettle, m.settlingNow(id))
		both := review(false, m.latestCost(id))
		if spoiled > 0 {
			m.do(m.bo, order.KindCredit, order.CreditBody{Order: id, Member: m.dee.id(), Count: spoiled})
		}
		m.do(m.bo, order.KindCredit, order.CreditBody{Order: id, Member: m.cy.id(), Count: 1})
		both.Costs = append(both.Costs, m.latestCost(id).ID)
		kind, bound := m.ana.c.Bind(allowance.KindReview, record.MarshalFields(both))
		for d := range m.ana.c.State().Orders.UnpaidDebts(m.dee.id()) {
			m.do(m.dee, order.KindAnswer, order.AnswerBody{Order: id, Debt: d.ID, Amount: d.Amount})
		}
		m.ana.add(m.ana.sign(kind, bound))
		m.settle()
		equal(t, "used after the review", m.usedBy(m.bo), 0)
	}
}

func TestSecondPersonPaysALeaversDebtFromTheirBalance(t *testing.T) {
	m := newMill(t, member.Rules)
	m.topUp(m.dee, 4000)
	id := m.delivered(10, 50).Order
	late := order.MemberPortion{Code: "pin", Member: m.dee.id(), Quantity: 40}
	m.do(m.bo, order.KindHandOut, order.PortionsBody{Order: id, Portions: []order.MemberPortion{late}})
	m.do(m.bo, order.KindSettle, m.settlingNow(id))
	var accept order.AnswerBody
	for d := range m.ana.c.State().Orders.UnpaidDebts(m.dee.id()) {
		accept = order.AnswerBody{Order: id, Debt: d.ID, Amount: d.Amount}
	}
	m.refused(m.ana, "order/not-debtor", order.KindAnswer, accept)
	m.dee.act(member.KindLeave, nil)
	commitAll(m.all...)
	m.refused(m.bo, "order/not-debtor", order.KindAnswer, accept)
	m.refused(m.eli, "order/not-debtor", order.KindAnswer, accept)
	m.shareAccount(m.ana, m.bo)
	asAna := onBehalf(m.ana.id(), order.KindAnswer, record.MarshalFields(accept))
	m.refused(m.bo, "order/not-debtor", coop.KindOnBehalf, asAna)
	m.do(m.ana, order.KindAnswer, accept)
	equal(t, "paid", m.ana.c.State().Orders.TabOf(id, m.dee.id()).Paid, 4000)
	equal(t, "still to be reviewed", m.usedBy(m.bo), 4000)
}

func TestBasketDoesNotFollowASeriesIntoAnotherUnit(t *testing.T) {
	m := newMill(t, member.Rules)
	b := order.OpenBody{Title: "Week", Unit: "euro", Supplier: m.supplier(), Catalogue: true, Repeat: true}
	m.do(m.ana, order.KindSupplier, order.SupplierBody{Name: "Farm", Unit: "euro"})
	m.do(m.ana, order.KindCatalogue, order.CatalogueBody{Supplier: b.Supplier, Put: []order.Article{pins}})
	b.ClosesAt = calendarDay("2031-01-07").Time().UnixMilli()
	b.Follows = m.do(m.ana, order.KindOpen, b)
	b.ClosesAt = calendarDay("2031-01-14").Time().UnixMilli()
	phone := m.ana.addDevice("Ana's phone")
	m.topUp(m.cy, 100)

	opening := phone.pull(m.ana).act(order.KindOpen, record.MarshalFields(b))
	basket := order.LinesBody{Order: phone.c.State().Orders.OpenedBy(opening),
		Lines: []order.SavedLine{{Code: pins.Code, Count: 1, Pack: pins.Pack(), Estimate: 100}}}
	m.do(m.ana, order.KindOpen, order.OpenBody{
		Title: "Week", Unit: "hour", Articles: []order.Article{pins}, Follows: b.Follows, ClosesAt: b.ClosesAt,
	})
	m.force(m.cy, order.KindLines, record.MarshalFields(basket))
	hours := m.ana.c.State().Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: m.cy.id()})
	equal(t, "the hours that a basket in euros reserves", hours.Reserved, 0)
}
