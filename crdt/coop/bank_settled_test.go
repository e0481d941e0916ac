package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/year"
)

func payingDebts(amounts ...int64) (p bank.Purpose) {
	for i, n := range amounts {
		p.Pays = append(p.Pays, bank.Paid{Debt: record.ID{byte(i + 1)}, Amount: n})
	}
	return p
}

func TestLineNamesWhatItPays(t *testing.T) {
	b := newBookkeepers(t, 4)
	b.do(b.ana, invoice.KindEnter, b.rentInvoice(40))
	k, farm := b.key(1, -40, 1), b.supplier()
	equal(t, "refused under rules 4", b.ana.tries(bank.KindBook, lineBody(k, farm, payingDebts(-40))) != "", true)
	b.adopt(member.Rules)
	twice, categorized := payingDebts(-20, -20), payingDebts(-40)
	twice.Pays[1], categorized.Split = twice.Pays[0], category.Whole(category.Rent, 40)
	for _, p := range []bank.Purpose{
		payingDebts(-41), payingDebts(-40, 0), payingDebts(-1<<63, -1<<63, -40), twice, categorized,
		payingDebts(append(slices.Repeat([]int64{1, -1}, bank.MaxPays/2), -40)...),
	} {
		b.refused(b.ana, "bank/pays", bank.KindBook, lineBody(k, farm, p))
	}
	paid := func() (sums [2]int64) {
		for i := range sums {
			for _, n := range b.bank().LinesNaming(record.ID{byte(i + 1)}) {
				sums[i] += n
			}
		}
		return sums
	}
	b.do(b.ana, bank.KindBook, lineBody(k, farm, payingDebts(-50, 10)))
	b.do(b.bo, bank.KindBook, lineBody(k, farm, payingDebts(-40)))
	equal(t, "while the signers disagree", paid(), [2]int64{})
	b.do(b.bo, bank.KindBook, lineBody(k, farm, payingDebts(-50, 10)))
	b.both(lineBody(k, farm, payingDebts(-40)))
	equal(t, "once posted", paid(), [2]int64{-50, 10})
	b.correct(bank.CorrectBody{Target: k.Payment(), Other: farm, Purpose: payingDebts(-40)})
	equal(t, "once corrected", paid(), [2]int64{-40, 0})
	b.correct(bank.CorrectBody{Target: k.Payment(), Reverse: true})
	equal(t, "once reversed", paid(), [2]int64{})
}

func TestPurposeKeepsItsEncoding(t *testing.T) {
	old := bank.Purpose{Document: record.ID{1}, Shares: "a", Returns: record.ID{2}, Sale: record.ID{3}}
	fields := []any{old.Split, old.Document, old.Shares, old.Returns, old.Sale}
	equal(t, "encoding", string(record.Marshal(old)), string(record.Marshal(fields)))
	for _, p := range []bank.Purpose{old, payingDebts(1, 2), {Split: category.Whole(category.Rent, 1)}} {
		var got bank.Purpose
		if err := record.Unmarshal(record.Marshal(p), &got); err != nil || !got.Equal(p) {
			t.Errorf("%v comes back as %v, %v", p, got, err)
		}
	}
}

func TestRepeatedImportKeepsItsTopUps(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	topUp := b.key(2, 8000, 1)
	statement := lineBody(b.key(1, -3000, 1), b.id, noPurpose)
	statement.Add(topUp.Signed(bank.Version{Other: b.cy.id()}), noPurpose)
	statement.Import = record.ID{1}
	b.both(statement)
	for range 2 {
		b.correct(bank.CorrectBody{Target: statement.Import, Reverse: true})
		statement.Import[0]++
		b.do(b.cy, bank.KindBook, bank.BookBody{Account: b.account, Import: statement.Import, Lines: statement.Lines[1:]})
		lapse := bank.LapseBody{Correction: b.asked(topUp).ID} // only a treasurer keeps it
		b.both(statement)
		b.refused(b.ana, "entry/no-lapse", bank.KindLapse, lapse)
		b.holds(b.cy.id(), 8000)
		b.holds(b.account, -5000)
	}
}

func TestPaidOutBalanceIsReserved(t *testing.T) {
	b := newBookkeepers(t, 4)
	reserved := func(when string, want int64) {
		t.Helper()
		equal(t, when, b.ana.c.State().Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: b.cy.id()}).Reserved, want)
	}
	payOut := func(amount int64) record.ID {
		b.post(b.key(2, -amount, 1), b.cy.id(), noPurpose)
		return b.asked(b.key(2, -amount, 1)).ID
	}
	b.post(b.key(1, 50_000, 1), b.cy.id(), noPurpose)
	first := payOut(40_000)
	reserved("under rules 4", 0)
	b.refused(b.cy, "bank/payout-short", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 10_001})
	b.adopt(member.Rules)
	reserved("after the adoption", 40_000)
	spend := record.Marshal(ledger.TransferBody{To: b.dee.id(), Unit: "euro", Amount: 50_000})
	refuse(t, errorText(b.cy.c.Try(b.cy.device(), ledger.KindTransfer, spend)), ledger.Short)

	second, third := payOut(90_000), payOut(7)
	reserved("beyond the credit limit", 130_007)
	b.do(b.cy, bank.KindConsent, bank.AnswerBody{ID: second})
	b.do(b.ana, bank.KindReview, bank.AnswerBody{ID: third})
	reserved("after an objection and a discard", 40_000)
	b.do(b.cy, bank.KindConsent, agreeTo(first))
	reserved("once booked", 0)
	b.holds(b.cy.id(), 10_000)
}

func TestMemberSignsACorrectionThatFavoursATreasurer(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.appoint(b.bo, member.Treasurer)
	b.appoint(b.eli, member.Auditor)
	start := func(day bank.Day, to *testDevice) bank.AnswerBody {
		target := b.post(b.key(day, 50, 1), b.id, noPurpose)
		return agreeTo(b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: target, Other: to.id()}))
	}
	forBo, forAna := start(1, b.bo), start(2, b.ana)
	b.refused(b.bo, "entry/own-benefit", bank.KindReview, forBo)
	b.refused(b.eli, "bank/not-treasurer", bank.KindReview, forBo)
	b.do(b.cy, bank.KindReview, forBo)
	b.holds(b.bo.id(), 50)

	b.refused(b.ana, "entry/second-signer", bank.KindReview, forAna)
	b.refused(b.cy, "bank/not-treasurer", bank.KindReview, forAna)
	b.do(b.bo, bank.KindReview, forAna)
	b.holds(b.ana.id(), 50)

	all := []record.ID{b.ana.id(), b.bo.id(), b.cy.id(), b.dee.id()}
	equal(t, "if everyone gains", bank.SignersOf(b.ana.c.People()).MayCorrect(b.ana.id(), b.bo.id(), all), true)
}

func TestInterimAuditLeavesTheYearBeforeAudited(t *testing.T) {
	m, _ := auditedMill(t)
	m.setDay("2028-07-01")
	m.do(m.dee, year.KindSign, m.signing(year2028))
	late := m.rentInvoice(40)
	late.Day = calendarDay("2027-12-10")
	m.do(m.ana, invoice.KindEnter, late)
	equal(t, "status", m.years().Status(year2027), year.Audited)
}

func TestAuditAfterAYearsEndClosesIt(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.dee, member.Auditor)
	m.setDay("2028-01-10")
	m.do(m.dee, year.KindSign, m.signing(year2027))
	m.setDay("2027-12-30")
	m.countsOn(m.cy.pay(m.id, 1), "2028-01-01")
	equal(t, "status", m.years().Status(year2027), year.Audited)

	m.bookOn("2027-12-30", 5) // if the auditor's clock was the wrong one, any entry with two signers reopens the year
	m.countsOn(m.cy.pay(m.id, 1), "2027-12-30")
}
