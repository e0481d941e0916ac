package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// farmInvoice returns an invoice of the mill's supplier for one order.
func (m *mill) farmInvoice(number string, id record.ID, a invoice.Amounts) invoice.EnterBody {
	return invoice.EnterBody{
		Supplier: m.supplier(), Unit: "euro", Number: number, Day: 20_000, Parts: []invoice.Part{{Order: id, Amounts: a}},
	}
}

// settledPins settles an order for which the members pay exactly what the pins are estimated to cost.
func (m *mill) settledPins(count int64) record.ID {
	b := m.delivered(count, count)
	m.do(m.bo, order.KindSettle, b)
	return b.Order
}

// settlingNow returns the body that settles an order as it stands.
func (m *mill) settlingNow(id record.ID) order.SettleBody {
	orders := &m.ana.c.State().Orders
	o, _ := orders.Orders.Get(id)
	return orders.Allocate(o).Settlement(o)
}

// correcting makes b a correction of the current version of an invoice.
func (m *mill) correcting(id record.ID, b invoice.EnterBody) invoice.EnterBody {
	b.Invoice, b.Replaces = id, m.withdrawing(id).Replaces
	return b
}

func (m *mill) withdrawing(id record.ID) invoice.WithdrawBody {
	v, _ := m.ana.c.State().Invoices.Invoices.Get(id)
	return invoice.WithdrawBody{Invoice: id, Replaces: v.Record}
}

// books checks the balances of the supplier and the treasury.
func (m *mill) books(when string, supplier, treasury int64) {
	m.t.Helper()
	equal(m.t, "supplier and treasury "+when, [2]int64{m.euros(m.supplier()), m.euros(m.id)},
		[2]int64{supplier, treasury})
}

func (m *mill) usedBy(who *testDevice) int64 {
	return m.ana.c.State().Allowances.Used(ledger.AccountKey{Unit: "euro", Owner: who.id()})
}

func TestInvoiceReplacesTheEstimate(t *testing.T) {
	m := newMill(t, member.Rules)
	early := m.delivered(10, 10).Order
	m.do(m.bo, invoice.KindEnter, m.farmInvoice("1", early, invoice.Amounts{Total: 1600, Deposits: 600}))
	m.books("before the settlement", 0, 0)
	m.do(m.bo, order.KindSettle, m.settlingNow(early))
	m.books("after the settlement", 1600, -600)

	late := m.settledPins(10)
	b := m.farmInvoice("2", late, invoice.Amounts{Total: 1545, Delivery: 500})
	b.DeliverySharing = invoice.Equally
	id := m.do(m.bo, invoice.KindEnter, b)
	m.books("after a late invoice", 3145, -1145)
	equal(t, "the members are not charged again", m.euros(m.cy.id()), -2000)
	bill, _ := m.ana.c.State().Orders.BillOf(late)
	equal(t, "the late bill", bill, order.Bill{Total: 1545, Goods: true})
	equal(t, "the allowance used", m.usedBy(m.bo), 1145)

	m.do(m.bo, invoice.KindEnter, m.farmInvoice("C1", late, invoice.Amounts{Total: -300, Returned: 300}))
	m.books("after a credit note", 2845, -845)
	m.do(m.bo, invoice.KindWithdraw, m.withdrawing(id))
	m.books("with the estimate and the credit note", 2300, -300)
	equal(t, "only a review renews the allowance", m.usedBy(m.bo), 1145)
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}

func TestInvoiceCanCoverSeveralOrders(t *testing.T) {
	m := newMill(t, member.Rules)
	settled, open := m.settledPins(10), m.delivered(20, 20).Order
	b := m.farmInvoice("1", settled, invoice.Amounts{Total: 900})
	b.Parts = append(b.Parts, invoice.Part{Order: open, Amounts: invoice.Amounts{Total: 2300, Delivery: 500, Discount: 200}})
	b.DeliverySharing, b.DiscountSharing = invoice.Equally, invoice.ByValue
	slices.SortFunc(b.Parts, func(a, b invoice.Part) int { return b.Order.Compare(a.Order) })
	m.refused(m.bo, "invoice/orders", invoice.KindEnter, b)
	slices.Reverse(b.Parts)
	id := m.do(m.bo, invoice.KindEnter, b)
	m.books("with one order settled", 900, 100)
	bill, _ := m.ana.c.State().Orders.BillOf(open)
	equal(t, "the other bill", bill, order.Bill{Total: 2300, ByValue: -200, Equally: 500, Goods: true})

	m.do(m.bo, invoice.KindEnter, m.correcting(id, m.farmInvoice("1", open, invoice.Amounts{Total: 2000})))
	m.books("after the settled order was taken off", 1000, 0)
	equal(t, "the allowance used", m.usedBy(m.bo), 0)
}

func TestInvoiceCanBeCorrectedWhileCostWaits(t *testing.T) {
	m := newMill(t, member.Rules)
	pins := m.settledPins(10)
	id := m.do(m.bo, invoice.KindEnter, m.farmInvoice("1", pins, invoice.Amounts{Total: 500_000}))
	typo := m.latestCost(pins)
	equal(t, "the cost", typo.Status, allowance.Waiting)
	m.books("while it waits", 1000, 0)
	m.do(m.bo, invoice.KindEnter, m.correcting(id, m.farmInvoice("1", pins, invoice.Amounts{Total: 1500})))
	m.books("after the correction", 1500, -500)
	m.refused(m.ana, "allowance/replaced", allowance.KindReview, review(false, typo))

	m.do(m.bo, invoice.KindEnter, m.correcting(id, m.farmInvoice("1", pins, invoice.Amounts{Total: 90_000})))
	declined := m.latestCost(pins)
	m.do(m.ana, allowance.KindReview, review(true, declined))
	m.do(m.bo, invoice.KindEnter, m.correcting(id, m.farmInvoice("1", pins, invoice.Amounts{Total: 800})))
	m.books("after a correction below what was posted", 800, 200)
	m.refused(m.ana, "allowance/replaced", allowance.KindReview, review(false, declined))

	m.do(m.bo, invoice.KindEnter, m.correcting(id, m.farmInvoice("1", pins, invoice.Amounts{Total: 90_000})))
	m.books("with what the members paid", 1000, 0)
	m.do(m.ana, allowance.KindReview, review(false, m.latestCost(pins)))
	m.books("after the approval", 90_000, -89_000)
	m.refused(m.bo, "invoice/approved", invoice.KindWithdraw, m.withdrawing(id))
	m.do(m.ana, invoice.KindWithdraw, m.withdrawing(id))
	m.books("after the withdrawal", 1000, 0)
}

func TestInvoiceCountsTowardsItsAuthor(t *testing.T) {
	m := newMill(t, member.Rules)
	pins := m.delivered(10, 10).Order
	m.appoint(m.ana, member.Buyer)
	id := m.do(m.bo, invoice.KindEnter, m.farmInvoice("1", pins, invoice.Amounts{Total: 500_000}))
	m.do(m.ana, order.KindSettle, m.settlingNow(pins))
	cost := m.latestCost(pins)
	equal(t, "its author and who settled", [2]record.ID{cost.By, cost.With}, [2]record.ID{m.bo.id(), m.ana.id()})
	m.books("while it waits", 1000, 0)
	m.refused(m.ana, "allowance/not-reviewer", allowance.KindReview, review(false, cost))

	// Another buyer's small credit note does not let the author approve the rest.
	m.do(m.ana, invoice.KindEnter, m.correcting(id, m.farmInvoice("1", pins, invoice.Amounts{Total: 400_000})))
	m.do(m.bo, invoice.KindEnter, m.farmInvoice("C1", pins, invoice.Amounts{Total: -1}))
	rest := m.latestCost(pins)
	m.refused(m.ana, "allowance/not-reviewer", allowance.KindReview, review(false, rest))
	m.do(m.cy, allowance.KindReview, review(false, rest))
	m.books("after the approval", 399_999, -398_999)
}

func TestInvoiceChargesAreShared(t *testing.T) {
	checkSharedCharges(t, 4, 300+100)
	checkSharedCharges(t, member.Rules, 100)
}

func checkSharedCharges(t *testing.T, rules, used int64) {
	m := newMill(t, rules)
	pins := m.delivered(10, 10).Order
	b := m.farmInvoice("1", pins, invoice.Amounts{Total: 1300, Delivery: 500, Discount: 200})
	b.DeliverySharing = invoice.Equally
	id := m.do(m.bo, invoice.KindEnter, b)
	m.do(m.bo, order.KindSettle, m.settlingNow(pins))
	tab := m.ana.c.State().Orders.TabOf(pins, m.cy.id())
	equal(t, "the share, and what exceeds the maximum", [2]int64{tab.Share, tab.Owed}, [2]int64{500, 500})
	m.books("with the charge still owed", 1300, -300)
	for d := range m.ana.c.State().Orders.DebtsIn(pins) {
		m.do(m.cy, order.KindAnswer, order.AnswerBody{Order: pins, Debt: d.ID, Amount: d.Amount})
	}
	b.Parts[0].Amounts = invoice.Amounts{Total: 1600, Delivery: 600}
	m.do(m.bo, invoice.KindEnter, m.correcting(id, b))
	m.books("after a correction", 1600, -100)
	equal(t, "what the member paid later covers a part of it", m.usedBy(m.bo), used)
}

func TestInvoiceCanBeNegative(t *testing.T) {
	m := newMill(t, member.Rules)
	pins := m.delivered(10, 10).Order
	m.do(m.bo, invoice.KindEnter, m.farmInvoice("1", pins, invoice.Amounts{Total: -500, Returned: 1500}))
	m.do(m.bo, order.KindSettle, m.settlingNow(pins))
	m.books("after more crates were returned than goods bought", -500, 1500)
}

func TestInvoiceOfACancelledOrderCanBeWithdrawn(t *testing.T) {
	m := newMill(t, member.Rules)
	pins := m.delivered(10, 10).Order
	id := m.do(m.bo, invoice.KindEnter, m.farmInvoice("1", pins, invoice.Amounts{Total: 1000}))
	m.do(m.bo, order.KindCancel, order.NameBody{Order: pins})
	m.books("after cancelling", 1000, -1000)
	equal(t, "the allowance used", m.usedBy(m.bo), 1000)
	m.do(m.bo, invoice.KindWithdraw, m.withdrawing(id))
	m.books("after the withdrawal", 0, 0)
}

func TestInvoiceAppliesToOrderSettledUnderRules2(t *testing.T) {
	m := newMill(t, 2)
	pins := m.settledPins(10)
	b := m.farmInvoice("1", pins, invoice.Amounts{Total: 1045})
	refuse(t, errorText(m.bo.c.Try(m.bo.device(), invoice.KindEnter, record.MarshalFields(b))), member.NeedsUpgrade)
	m.adopt(member.Rules)
	m.do(m.bo, invoice.KindEnter, b)
	m.books("after the invoice", 1045, -45)
}

func TestInvoiceMistakesAreRefused(t *testing.T) {
	m := newMill(t, member.Rules)
	first, second := m.settledPins(10), m.settledPins(10)
	total := func(n int64) invoice.Amounts { return invoice.Amounts{Total: n} }
	m.refused(m.cy, "order/not-buyer", invoice.KindEnter, m.farmInvoice("", first, total(1000)))
	id := m.do(m.bo, invoice.KindEnter, m.farmInvoice("RE 24/17", first, total(1000)))
	foreign := m.farmInvoice("", second, total(1000))
	foreign.Supplier = m.cy.id()
	open := m.do(m.bo, order.KindOpen, order.OpenBody{Title: "Next", Unit: "euro", Supplier: m.supplier(),
		Articles: []order.Article{{Code: "pin", Name: "Pin", Net: 100, Per: 1, Case: 1, Step: 1}}})
	for code, b := range map[string]invoice.EnterBody{
		"invoice/number-twice":   m.farmInvoice("re-24-17", second, total(1000)),
		"invoice/total-twice":    m.farmInvoice("", first, total(1000)),
		"invoice/second":         m.farmInvoice("18", first, total(1010)),
		"invoice/exceeds-total":  m.farmInvoice("", second, invoice.Amounts{Total: 1000, Delivery: 1001}),
		"invoice/range":          m.farmInvoice("", second, invoice.Amounts{Total: 1000, Discount: -1}),
		"invoice/zero":           m.farmInvoice("", second, total(0)),
		"invoice/still-open":     m.farmInvoice("", open, total(1000)),
		"invoice/other-supplier": foreign,
	} {
		m.refused(m.bo, code, invoice.KindEnter, b)
	}
	more := m.farmInvoice("18", first, total(200))
	more.Additional = true
	m.do(m.bo, invoice.KindEnter, more)

	stale := m.correcting(id, m.farmInvoice("RE 24/17", first, total(1100)))
	m.do(m.bo, invoice.KindEnter, stale)
	m.refused(m.bo, "invoice/changed", invoice.KindEnter, stale)
	m.do(m.bo, invoice.KindWithdraw, m.withdrawing(id))
	m.refused(m.bo, "invoice/withdrawn", invoice.KindWithdraw, m.withdrawing(id))
	m.do(m.bo, invoice.KindEnter, m.farmInvoice("re-24-17", second, total(1000)))
	m.books("in the end", 1200, 800)
}
