package coop_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
)

func TestOnlyTwoSignersReopenAnAuditedYear(t *testing.T) {
	checkOnlyTwoSignersReopen(t, 4)
	checkOnlyTwoSignersReopen(t, member.Rules)
}

func checkOnlyTwoSignersReopen(t *testing.T, rules int64) {
	m, rent := auditedMillUnder(t, rules)
	m.bookOn("2028-01-02", 900)
	claim := m.do(m.cy, fund.KindClaim, fund.ClaimBody{Unit: "euro", Amount: 40, Text: "Paint",
		Purpose: fund.Purpose{Day: calendarDay("2027-12-04")}})
	m.do(m.ana, fund.KindClaimAnswer, fund.AnswerBody{ID: claim, Yes: true})
	m.do(m.bo, fund.KindClaimAnswer, fund.AnswerBody{ID: claim, Yes: true})
	m.countsOn(ledger.DerivedID(claim, fund.LabelExpense, m.cy.id()), "2028-01-01")
	equal(t, "status after a claim", m.years().Status(year2027), year.Audited)

	m.signTwice(bank.KindCorrect, bank.CorrectBody{Target: rent, Reverse: true})
	equal(t, "status after a correction", m.years().Status(year2027), year.Open)
}

func TestWithdrawnAuditKeepsAnInvoiceWithItsCorrection(t *testing.T) {
	m, _ := auditedMill(t)
	m.bookOn("2028-01-02", 900)
	late := m.rentInvoice(40)
	late.Day = calendarDay("2027-12-10")
	posted := func(by record.ID, cause record.ID) record.ID {
		return ledger.DerivedID(cause, invoice.LabelReceived, ledger.PartyOf(by, "difference"))
	}
	id := m.do(m.ana, invoice.KindEnter, late)
	m.countsOn(posted(id, id), "2028-01-01")
	m.do(m.dee, year.KindSign, year.SignBody{First: year2027.First, Until: year2027.Until})
	m.countsOn(posted(m.do(m.ana, invoice.KindWithdraw, m.withdrawing(id)), id), "2028-01-01")
	again := m.do(m.ana, invoice.KindEnter, late)
	m.countsOn(posted(again, again), "2027-12-10")
}

func TestAuditOfAYearInProgressDefersNothing(t *testing.T) {
	checkEarlyAuditDefersNothing(t, 4)
	checkEarlyAuditDefersNothing(t, member.Rules)
}

func checkEarlyAuditDefersNothing(t *testing.T, rules int64) {
	m, _ := auditedMillUnder(t, rules)
	m.do(m.dee, year.KindSign, m.signing(year2028))
	m.bookOn("2028-01-02", 900)
	m.do(m.dee, year.KindSign, m.signing(year2028))
	claim := m.do(m.cy, fund.KindClaim, fund.ClaimBody{Unit: "euro", Amount: 40, Text: "Paint",
		Purpose: fund.Purpose{Day: calendarDay("2028-01-04")}})
	m.do(m.ana, fund.KindClaimAnswer, fund.AnswerBody{ID: claim, Yes: true})
	m.do(m.bo, fund.KindClaimAnswer, fund.AnswerBody{ID: claim, Yes: true})
	m.countsOn(ledger.DerivedID(claim, fund.LabelExpense, m.cy.id()), "2028-01-04")
}

func TestAdjustmentTakesItsTargetsDay(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2028-01-10")
	rent := m.bookOn("2027-12-31", -300)
	p := m.decided(proposal.NewEffect(proposal.EffectAdjust,
		period.AdjustBody{From: m.cy.id(), To: m.id, Unit: "euro", Amount: 300, Corrects: rent}))
	m.countsOn(ledger.DerivedID(p.ID, period.LabelAdjustment, ledger.PartyOf(0)), "2027-12-31")
}

func TestSignedYearKeepsItsNamesAndReservations(t *testing.T) {
	m, _ := auditedMill(t)
	sign := m.signing(year2027)
	sign.Lacks = "reconcile category"
	m.do(m.dee, year.KindSign, sign)
	m.do(m.ana, category.KindPut, category.Category{Code: category.Rent, Kind: category.Spending, Name: "Training"})
	m.decide(m.adopting(year2027))
	isRent := func(c category.Category) bool { return c.Name == "Rent" }
	for y, want := range map[year.Year]bool{m.years().Before(year2027): true, year2027: true, year2028: false} {
		equal(t, "Rent in "+y.Name(), slices.ContainsFunc(m.years().Chart(y), isRent), want)
	}
	equal(t, "reservations", fmt.Sprint(m.years().Lacks(year2027, m.dee.id())), "[reconcile category]")
}

func TestOpeningSheetIsReplacedLineByLine(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2028-01-10")
	m.decide(proposal.NewEffect(proposal.EffectCapital, period.CapitalBody{Code: "basic", Unit: "euro", Price: 50}))
	sheet := func(day string, items ...year.OpeningItem) proposal.Effect {
		return proposal.NewEffect(proposal.EffectOpening, year.OpeningBody{Day: calendarDay(day), Unit: "euro", Items: items})
	}
	// till, Cy, treasury, Cy's shares, entries between categories
	want := func(y year.Year, figures string) {
		t.Helper()
		balances, entries := m.years().Balances("euro", y.Until), int64(0)
		for e := range m.years().Bank.PostedEntries() {
			if e.Debit == "loans" {
				e.Amount = -e.Amount
			}
			entries += e.Amount
		}
		held := m.years().Books.Holding("basic", m.cy.id()).Count
		equal(t, y.Name(), fmt.Sprint(-balances[m.till], balances[m.cy.id()], balances[m.id], held, entries), figures)
	}
	m.decide(sheet("2027-12-31", year.OpeningItem{Account: m.till, Amount: 1000}, year.OpeningItem{Account: m.cy.id(), Amount: 70},
		year.OpeningItem{Account: m.cy.id(), Class: "basic", Amount: 3}, year.OpeningItem{Category: "loans", Amount: 400}))
	want(year2027, "1000 70 780 3 400")

	m.decide(sheet("2027-12-31", year.OpeningItem{Account: m.till, Amount: 900},
		year.OpeningItem{Account: m.cy.id(), Class: "basic", Amount: 2}, year.OpeningItem{Category: "loans", Amount: 300}))
	want(year2027, "900 70 730 2 300")
	m.decide(sheet("2028-01-01", year.OpeningItem{Account: m.cy.id(), Amount: -5}))
	want(year2027, "900 0 800 2 300")
	want(year2028, "900 -5 805 2 300")

	m.bookOn("2028-01-02", -30)
	m.effectFails(sheet("2028-01-03", year.OpeningItem{Account: m.till, Amount: 1}), "opening/bank-differs")
	m.effectFails(sheet("2028-01-03", year.OpeningItem{Category: category.Rent, Amount: 1}), "opening/category")
	m.appoint(m.dee, member.Auditor)
	m.do(m.dee, year.KindSign, m.signing(year2027))
	m.effectFails(sheet("2028-01-03", year.OpeningItem{Category: "loans", Amount: 1}), "opening/audited")
}

func TestAuditCoversOnlyTheNamesShown(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.dee, member.Auditor)
	m.setDay("2028-01-10")
	rent := category.Category{Code: category.Rent, Kind: category.Spending, Name: "Training"}
	shown := m.signing(year2027)
	m.do(m.ana, category.KindPut, rent)
	m.refused(m.dee, "year/changed", year.KindSign, shown)

	shown, rent.Hidden = m.signing(year2027), true
	m.do(m.ana, category.KindPut, rent)
	m.do(m.dee, year.KindSign, shown)
	adoption := m.adopting(year2027)
	rent.Name = "Hall"
	m.do(m.ana, category.KindPut, rent)
	m.decide(adoption)
	equal(t, "status", m.years().Status(year2027), year.Final)
	equal(t, "digest", m.years().Digest(year2027), shown.Digest)
}

func TestAuditUnderOlderRulesKeepsItsDigest(t *testing.T) {
	for _, signedFirst := range []bool{true, false} {
		m := newMill(t, 3)
		m.appoint(m.dee, member.Auditor)
		m.setDay("2028-01-10")
		sign, adoption := m.signing(year2027), m.adopting(year2027)
		if signedFirst {
			m.do(m.dee, year.KindSign, sign)
		}
		if m.adopt(member.Rules); !signedFirst {
			m.do(m.dee, year.KindSign, sign)
		}
		m.decide(adoption)
		equal(t, "status", m.years().Status(year2027), year.Final)
	}
}

func TestInvoiceCountsOnceInAReopenedYear(t *testing.T) {
	m, _ := auditedMill(t)
	m.bookOn("2028-01-02", 900)
	withdraw := func() { m.do(m.dee, year.KindSign, year.SignBody{First: year2027.First, Until: year2027.Until}) }
	withdraw()
	b := m.rentInvoice(18)
	b.Day = calendarDay("2027-12-10")
	b.Invoice = m.do(m.ana, invoice.KindEnter, b)
	m.do(m.dee, year.KindSign, m.signing(year2027))
	b.Replaces, b.Direct.Total = b.Invoice, 11
	b.Replaces = m.do(m.ana, invoice.KindEnter, b)
	withdraw()
	b.Day++
	m.do(m.ana, invoice.KindEnter, b)
	equal(t, "owed after 2027", m.years().Balances("euro", year2027.Until)[b.Supplier], 18)
	equal(t, "owed after 2028", m.years().Balances("euro", year2028.Until)[b.Supplier], 11)
}
