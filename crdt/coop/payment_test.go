package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
)

func slipOf(date string, from, to record.ID, amount int64) ledger.DatedBody {
	return ledger.DatedBody{Day: int64(calendarDay(date)), From: from, To: to, Unit: "hour", Amount: amount}
}

// sendsHours signs a transfer, and expects it to be rejected with a code, or accepted if that is "".
func (m *mill) sendsHours(who *testDevice, code string, b ledger.TransferBody) record.ID {
	m.t.Helper()
	b.Unit = "hour"
	id, _ := m.force(who, ledger.KindTransfer, record.Marshal(b))
	p, _ := m.ana.c.State().Problem(id)
	equal(m.t, "the rejection", p.Reason.Code, code)
	return id
}

func TestDatedPaymentKeepsItsDay(t *testing.T) {
	m := newMill(t, member.Rules)
	m.startPeriods()
	m.setDay("2027-02-03")
	m.closeOpenPeriod()
	bo, cy := m.bo.id(), m.cy.id()
	sent := m.do(m.bo, ledger.KindDated, slipOf("2027-01-12", bo, cy, 5))
	m.force(m.cy, ledger.KindAccept, answer(sent))
	m.countsOn(sent, "2027-01-12")

	asked := m.do(m.dee, ledger.KindDated, slipOf("2027-01-13", bo, cy, 7))
	author, _ := m.ana.c.People().Acted.Get(asked)
	equal(t, "who entered it", author, m.dee.id())
	equal(t, "Bo's account before he pays", m.years().Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: bo}),
		ledger.Account{Balance: -5, Entries: 1})
	paid := m.sendsHours(m.bo, "", ledger.TransferBody{To: cy, Amount: 7, Request: asked})
	m.countsOn(paid, "2027-01-13")
	m.countsOn(m.sendsHours(m.cy, "", ledger.TransferBody{To: bo, Amount: 2, Reverses: paid}), "2027-01-13")

	unwanted := m.do(m.dee, ledger.KindDated, slipOf("2027-02-04", bo, cy, 1))
	_, problem := m.force(m.cy, ledger.KindCancel, answer(unwanted))
	equal(t, "the payee's cancellation", problem, "")
	_, problem = m.force(m.bo, ledger.KindDated, record.MarshalFields(slipOf("2027-02-05", bo, cy, 1)))
	refuse(t, problem, "payment/day")
	m.refused(m.bo, "payment/day", ledger.KindDated, slipOf("1970-01-01", bo, cy, 1))
	m.refused(m.bo, ledger.Short, ledger.KindDated, slipOf("2027-01-12", bo, cy, 1_000_000))
	m.refused(m.bo, "member/unknown", ledger.KindDated, slipOf("2027-01-12", cy, m.till, 1))
}

func TestDatedPaymentLeavesAnAuditedYearAsSigned(t *testing.T) {
	m, _ := auditedMill(t)
	late := m.do(m.bo, ledger.KindDated, slipOf("2027-12-20", m.bo.id(), m.cy.id(), 5))
	m.force(m.cy, ledger.KindAccept, answer(late))
	m.countsOn(late, "2028-01-01")
	equal(t, "signed", m.years().Years.HasSigned(m.dee.id(), year2027), true)
	equal(t, "the day in statements", m.years().Ledger.DayOf(late), int64(calendarDay("2028-01-01")))

	m.do(m.dee, year.KindSign, year.SignBody{First: year2027.First, Until: year2027.Until})
	m.countsOn(m.sendsHours(m.cy, "", ledger.TransferBody{To: m.bo.id(), Amount: 5, Reverses: late}), "2028-01-01")
}

func TestDatedPaymentGivesHelpersNoNewPower(t *testing.T) {
	m := newHelpedMill(t)
	m.setDay("2027-02-03")
	toHelper := slipOf("2027-01-12", m.lind, m.bo.id(), 5)
	m.spends(5, ledger.KindDated, slipOf("2027-01-12", m.lind, m.cy.id(), 5))
	m.refused(m.bo, coop.OwnBenefit, coop.KindOnBehalf, m.wrap(ledger.KindDated, toHelper))
	m.refused(m.ana, "payment/needs-helper", ledger.KindDated, toHelper)

	older := newMill(t, 4)
	older.shareAccount(older.cy, older.bo)
	body := record.MarshalFields(slipOf("2020-01-12", older.cy.id(), older.id, 1))
	older.refused(older.bo, "helper/personal", coop.KindOnBehalf,
		coop.OnBehalfBody{Owner: older.cy.id(), Kind: ledger.KindDated, Body: body})
}

func TestRightsToRefundDoNotAddUp(t *testing.T) {
	m := newMill(t, member.Rules)
	limit := func(n int64) {
		m.decide(proposal.Effect{Kind: proposal.EffectCreditLimit, Member: m.cy.id(), Unit: "hour", Amount: n})
	}
	var received []record.ID
	for _, spent := range []int64{20, 15} { // each time, Cy owes 20 and then receives 15
		limit(20)
		m.sendsHours(m.cy, "", ledger.TransferBody{To: m.id, Amount: spent})
		limit(5)
		id := m.sendsHours(m.bo, "", ledger.TransferBody{To: m.cy.id(), Amount: 15})
		m.force(m.cy, ledger.KindAccept, answer(id))
		received = append(received, id)
	}
	m.sendsHours(m.cy, "", ledger.TransferBody{To: m.bo.id(), Amount: 15, Reverses: received[0]})
	m.sendsHours(m.cy, ledger.Short, ledger.TransferBody{To: m.bo.id(), Amount: 1, Reverses: received[1]})
}

func TestRefundBeyondTheLimitReturnsOnlyWhatWasUnspendable(t *testing.T) {
	for rules, outcome := range map[int64]string{4: ledger.Short, member.Rules: ""} {
		m := newMill(t, rules)
		m.sendsHours(m.cy, "", ledger.TransferBody{To: m.id, Amount: 35})
		m.decide(proposal.Effect{Kind: proposal.EffectCreditLimit, Member: m.cy.id(), Unit: "hour", Amount: 20})
		receives := func(amount int64) record.ID {
			id := m.sendsHours(m.bo, "", ledger.TransferBody{To: m.cy.id(), Amount: amount})
			m.force(m.cy, ledger.KindAccept, answer(id))
			return id
		}
		refunds := func(code string, id record.ID, amount int64) {
			t.Helper()
			m.sendsHours(m.cy, code, ledger.TransferBody{To: m.bo.id(), Amount: amount, Reverses: id})
		}
		first, second := receives(2), receives(3)
		refunds(outcome, first, 2)
		refunds(outcome, second, 3)
		if outcome != "" {
			continue
		}
		large := receives(25) // 15 bring Cy back to the limit, and Cy spends the other 10
		m.sendsHours(m.cy, "", ledger.TransferBody{To: m.id, Amount: 10})
		refunds(ledger.Short, large, 16)
		refunds("", large, 15)
		refunds(ledger.Short, large, 1)

		receives(14) // far from the deepest debt, each payment's own amount still binds
		refunds(ledger.Short, large, 1)
		small := receives(4)
		m.sendsHours(m.cy, "", ledger.TransferBody{To: m.id, Amount: 3})
		refunds(ledger.Short, small, 2)
	}
}

func TestSlipToTheTreasuryIsRefundedBySomeoneElse(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2027-02-03")
	refund := func(id record.ID, to *testDevice, amount int64) ledger.DatedBody {
		b := slipOf("2027-02-01", m.id, to.id(), amount)
		b.Reverses = id
		return b
	}
	bos := m.do(m.bo, ledger.KindDated, slipOf("2027-01-12", m.bo.id(), m.id, 15))
	m.refused(m.bo, "slip/not-refunder", ledger.KindDated, refund(bos, m.bo, 5))
	m.refused(m.cy, "slip/not-refunder", ledger.KindDated, refund(bos, m.bo, 5))
	m.refused(m.ana, "reversal/differs", ledger.KindDated, refund(bos, m.ana, 5))
	m.countsOn(m.do(m.ana, ledger.KindDated, refund(bos, m.bo, 10)), "2027-01-12")
	m.refused(m.ana, "reversal/too-much", ledger.KindDated, refund(bos, m.bo, 6))

	anas := m.do(m.ana, ledger.KindDated, slipOf("2027-01-12", m.ana.id(), m.id, 15))
	m.refused(m.ana, "slip/not-refunder", ledger.KindDated, refund(anas, m.ana, 5))
	m.do(m.cy, ledger.KindDated, refund(anas, m.ana, 5))

	undated := m.sendsHours(m.bo, "", ledger.TransferBody{To: m.id, Amount: 3})
	m.refused(m.ana, "treasury/undecided", ledger.KindDated, refund(undated, m.bo, 3))
	toCy := m.do(m.bo, ledger.KindDated, slipOf("2027-01-12", m.bo.id(), m.cy.id(), 3))
	m.force(m.cy, ledger.KindAccept, answer(toCy))
	fromCy := refund(toCy, m.bo, 3)
	fromCy.From = m.cy.id()
	m.refused(m.ana, "treasury/undecided", ledger.KindDated, fromCy)
}

func TestSlipIsReturnedOnlyOnce(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2027-02-03")
	refund := slipOf("2027-02-01", m.id, m.bo.id(), 5)
	refund.Reverses = m.do(m.bo, ledger.KindDated, slipOf("2027-01-12", m.bo.id(), m.id, 15))
	adjust := func(amount int64) string {
		b := period.AdjustBody{From: m.id, To: m.bo.id(), Unit: "hour", Amount: amount, Corrects: refund.Reverses}
		return m.decided(proposal.NewEffect(proposal.EffectAdjust, b)).Failed[0].Error()
	}
	m.do(m.ana, ledger.KindDated, refund)
	refuse(t, adjust(11), "reversal/too-much")
	equal(t, "returning the rest", adjust(10), "")
	refuse(t, adjust(1), "reversal/too-much")
	m.refused(m.ana, "entry/taken-back", ledger.KindDated, refund)
}

func TestBudgetForAnyonePaysDatedSlips(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2027-02-03")
	budget := m.decided(proposal.Effect{Kind: proposal.EffectBudget, Unit: "hour", Amount: 5})
	slip := func(from record.ID, to *testDevice, amount int64) ledger.DatedBody {
		b := slipOf("2027-01-12", from, to.id(), amount)
		b.For, b.Budget = budget.ID, 1
		return b
	}
	m.refused(m.cy, "treasury/not-treasurer", ledger.KindDated, slip(m.id, m.bo, 2))
	m.refused(m.ana, "slip/own-budget", ledger.KindDated, slip(m.id, m.ana, 2))
	m.refused(m.ana, "slip/no-budget", ledger.KindDated, slip(m.cy.id(), m.bo, 2))
	m.countsOn(m.do(m.ana, ledger.KindDated, slip(m.id, m.bo, 2)), "2027-01-12")
	m.shareAccount(m.cy, m.ana)
	m.do(m.ana, ledger.KindDated, slip(m.id, m.cy, 2))
	m.refused(m.ana, "helper/approved-money", coop.KindOnBehalf, paymentFor(m.cy.id(), m.ana.id(), record.ID{}, 2))
	m.refused(m.ana, "slip/no-budget", ledger.KindDated, slip(m.id, m.cy, 2))
}

func TestLeaverKeepsWhatSlipsEarned(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2027-02-03")
	slip := slipOf("2027-01-12", m.bo.id(), m.dee.id(), 2)
	sent, asked := m.do(m.bo, ledger.KindDated, slip), m.do(m.cy, ledger.KindDated, slip)
	_, problem := m.force(m.dee, member.KindLeave, nil)
	equal(t, "leaving", problem, "")
	m.countsOn(sent, "2027-01-12")
	m.countsOn(m.sendsHours(m.bo, "", ledger.TransferBody{To: slip.To, Amount: 2, Request: asked}), "2027-01-12")
	m.countsOn(m.do(m.bo, ledger.KindDated, slip), "2027-01-12")
	m.sendsHours(m.bo, "member/gone", ledger.TransferBody{To: slip.To, Amount: 2})
	equal(t, "the balance", m.years().Ledger.Account(ledger.AccountKey{Unit: "hour", Owner: slip.To}).Balance, 6)
}

func TestRefunderCannotSpendTheRefund(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2027-02-03")
	m.shareAccount(m.bo, m.ana)
	b := slipOf("2027-02-01", m.id, m.bo.id(), 10)
	b.Reverses = m.do(m.bo, ledger.KindDated, slipOf("2027-01-12", m.bo.id(), m.id, 20))
	m.do(m.ana, ledger.KindDated, b)
	m.refused(m.ana, "helper/approved-money", coop.KindOnBehalf, paymentFor(m.bo.id(), m.ana.id(), record.ID{}, 10))
}

func TestRefundedSlipReturnsToItsBudget(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2027-02-03")
	b := slipOf("2027-02-01", m.id, m.bo.id(), 5)
	b.For, b.Budget = m.decided(proposal.Effect{Kind: proposal.EffectBudget, Unit: "hour", Amount: 5}).ID, 1
	refund := ledger.TransferBody{To: m.id, Unit: "hour", Amount: 4, Reverses: m.do(m.ana, ledger.KindDated, b)}
	m.force(m.bo, ledger.KindTransfer, record.Marshal(refund))
	m.refused(m.ana, "slip/no-budget", ledger.KindDated, b)
	b.Amount = 4
	m.do(m.ana, ledger.KindDated, b)
}

func TestTreasurersHelperCannotCancelABill(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2027-02-03")
	m.shareAccount(m.ana, m.bo)
	lines := []fund.BillLine{{From: m.cy.id(), Amount: 5}}
	m.do(m.ana, fund.KindBill, fund.BillBody{Unit: "euro", Note: "Rent", To: m.id, Lines: lines})
	m.do(m.dee, ledger.KindDated, slipOf("2027-01-12", m.cy.id(), m.id, 5))
	requests := m.ana.c.State().Ledger.Pending(m.cy.id())
	for i, code := range []string{"bill/not-canceller", "payment/other-cancels"} {
		cancel := record.Marshal(ledger.AnswerBody{ID: requests[i].ID})
		m.refused(m.bo, code, coop.KindOnBehalf, onBehalf(m.ana.id(), ledger.KindCancel, cancel))
		m.ana.act(ledger.KindCancel, cancel)
		m.settle()
	}
}
