package coop_test

import (
	"testing"

	"coop/crdt/allowance"
	"coop/crdt/invoice"
	"coop/crdt/member"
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
