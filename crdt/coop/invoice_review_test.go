package coop_test

import (
	"testing"

	"coop/crdt/rules/allowance"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
)

func TestUndoneApprovalHindersNoLaterCorrection(t *testing.T) {
	m := newMill(t, member.Rules)
	pins := m.settledPins(10)
	total := func(n int64) invoice.EnterBody { return m.farmInvoice("1", pins, invoice.Amounts{Total: n}) }
	typo := m.do(m.bo, invoice.KindEnter, total(120_000))
	m.do(m.ana, allowance.KindReview, review(false, m.latestCost(pins)))
	m.do(m.ana, invoice.KindWithdraw, m.withdrawing(typo))
	id := m.do(m.bo, invoice.KindEnter, total(900))
	m.do(m.bo, invoice.KindEnter, m.correcting(id, total(800)))
	m.books("after the correction", 800, 200)
}

func TestTreasurerRestoresADebtThatACreditNoteOffset(t *testing.T) {
	m := newMill(t, member.Rules)
	pins := m.settledPins(10)
	m.do(m.bo, invoice.KindEnter, m.farmInvoice("1", pins, invoice.Amounts{Total: 120_000}))
	m.do(m.ana, allowance.KindReview, review(false, m.latestCost(pins)))
	m.refused(m.bo, "allowance/income", invoice.KindEnter, m.farmInvoice("C1", pins, invoice.Amounts{Total: -125_001}))
	note := m.do(m.bo, invoice.KindEnter, m.farmInvoice("C1", pins, invoice.Amounts{Total: -119_000}))
	m.books("after the credit note", 1000, 0)
	m.refused(m.ana, "order/not-buyer", invoice.KindWithdraw, m.withdrawing(note))
	id := m.do(m.ana, invoice.KindEnter, invoice.EnterBody{
		Supplier: m.supplier(), Unit: "euro", Day: 20_000, Direct: invoice.Direct{Total: 119_000, Fund: m.id},
	})
	m.do(m.cy, allowance.KindReview, review(false, m.latestCost(id)))
	m.books("after the treasurer's invoice", 120_000, -119_000)
}

func TestApprovalCoversOnlyTheTaxShown(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.dee, member.Treasurer)
	m.do(m.ana, invoice.KindTax, invoice.Tax{Name: "VAT", From: 1, Rates: []int64{190_000}})
	b := m.rentInvoice(119_000)
	id := m.do(m.ana, invoice.KindEnter, b)
	approval := m.dee.sortLater().signs(allowance.KindReview, review(false, m.latestCost(id)))
	b.Taxes = []invoice.Taxed{{Rate: 190_000, Net: 100_000, Tax: 19_000}}
	m.do(m.ana, invoice.KindEnter, m.correcting(id, b))
	refuse(t, m.ana.problem(approval), "consent/changed")
	m.books("after the void approval", 0, 0)
}
