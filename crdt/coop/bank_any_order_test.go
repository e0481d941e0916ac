package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
)

var noPurpose bank.Purpose

// asked returns the open correction of a line.
func (b bookkeepers) asked(k bank.Key) bank.Correction {
	b.t.Helper()
	for c := range b.bank().CorrectionsOf(b.bank().PaymentOf(k)) {
		if c.Open() {
			return c
		}
	}
	b.t.Fatalf("%+v has no open correction", k)
	return bank.Correction{}
}

func TestPayoutWithoutRequestWaitsForItsMember(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	suspense := bank.SuspenseID(b.id)
	b.post(b.key(1, -40, 1), b.bo.id(), noPurpose)
	b.holds(b.bo.id(), -40) // he signed it

	b.post(b.key(1, 500, 1), b.cy.id(), noPurpose)
	k := b.key(2, -300, 1)
	b.post(k, b.cy.id(), noPurpose)
	b.holds(b.account, -160)
	b.holds(b.cy.id(), 500)
	b.refused(b.cy, "bank/payout-short", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 201})
	b.refused(b.dee, "entry/not-debtor", bank.KindConsent, agreeTo(b.asked(k).ID))
	b.do(b.cy, bank.KindConsent, agreeTo(b.asked(k).ID))
	b.holds(b.cy.id(), 200)
	b.holds(suspense, 0)

	k = b.key(3, -70, 1)
	b.post(k, b.cy.id(), noPurpose)
	b.do(b.cy, bank.KindConsent, bank.AnswerBody{ID: b.asked(k).ID})
	again := lineBody(k, b.cy.id(), noPurpose)
	again.Lines[0].Reassign = true
	b.both(again)
	b.refused(b.ana, "entry/no-lapse", bank.KindLapse, bank.LapseBody{Correction: b.asked(k).ID})
	b.holds(suspense, -70)

	k = b.key(4, -5, 1)
	b.post(k, b.cy.id(), noPurpose)
	lapse := bank.LapseBody{Correction: b.asked(k).ID}
	b.do(b.ana, bank.KindLapse, lapse)
	b.do(b.eli, bank.KindLapse, lapse)
	b.holds(b.cy.id(), 195)
}

func TestReturnThatBecomesAPayoutHoldsTheRestOfItsLine(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.post(b.key(1, 900, 1), b.cy.id(), noPurpose)
	topUp := b.post(b.key(1, 100, 1), b.cy.id(), noPurpose)
	returned := b.post(b.key(2, -500, 1), b.cy.id(), bank.Purpose{Returns: topUp})
	b.correct(bank.CorrectBody{Target: returned, Other: b.cy.id()})
	b.holds(b.cy.id(), 900)
	b.refused(b.cy, "bank/payout-short", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 501})
	b.do(b.cy, bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 500})
}

func TestReassignedReturnThatBecomesAPayoutHoldsTheRestOfItsLine(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.post(b.key(1, 900, 1), b.cy.id(), noPurpose)
	topUp, k := b.post(b.key(1, 100, 1), b.cy.id(), noPurpose), b.key(2, -500, 1)
	returned := b.post(k, bank.SuspenseID(b.id), noPurpose)
	reassign := lineBody(k, b.cy.id(), bank.Purpose{Returns: topUp})
	reassign.Lines[0].Reassign = true
	b.both(reassign)
	id := b.correct(bank.CorrectBody{Target: returned, Other: b.cy.id()})
	b.holds(b.cy.id(), 900)
	b.refused(b.cy, "bank/payout-short", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 501})
	b.do(b.cy, bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 500})
	b.do(b.cy, bank.KindConsent, agreeTo(id))
	b.holds(b.cy.id(), 0)
}

func TestPayoutToWhoCannotAnswerNeedsAThirdSigner(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	onPaper := b.onPaper(1)[0]
	b.leave(b.eli)
	for i, who := range []record.ID{onPaper, b.eli.id()} {
		k := b.key(bank.Day(i), -30, 1)
		b.post(k, who, noPurpose)
		id := b.asked(k).ID
		b.refused(b.ana, "entry/no-lapse", bank.KindLapse, bank.LapseBody{Correction: id})
		b.refused(b.bo, "entry/not-debtor", bank.KindConsent, agreeTo(id))
		b.holds(who, 0)
		b.do(b.dee, bank.KindConsent, agreeTo(id))
		b.holds(who, -30)
	}
}

func TestAuditorChecksAPayoutToWhoCannotAnswer(t *testing.T) {
	m, _ := auditedMill(t)
	c := bank.Correction{Status: bank.StatusAsking, By: m.ana.id(), Second: m.bo.id(), Debtor: m.onPaper(1)[0]}
	c.Change.Other = c.Debtor
	equal(t, "the auditor may answer", c.MayAnswer(m.ana.c.People(), m.dee.id()), true)
}

func TestRules3RefuseWhatRules4Book(t *testing.T) {
	b := newBookkeepers(t, 3)
	b.refused(b.ana, "bank/debits-person", bank.KindBook, lineBody(b.key(1, -5, 1), b.cy.id(), noPurpose))
	b.refused(b.ana, "bank/counter-account", bank.KindBook, lineBody(b.key(1, -5, 1), b.till, noPurpose))
	b.post(b.key(1, -5, 1), bank.SuspenseID(b.id), noPurpose)
	reassign := lineBody(b.key(1, -5, 1), b.cy.id(), noPurpose)
	reassign.Lines[0].Reassign = true
	b.refused(b.ana, "bank/debits-person", bank.KindBook, reassign)
}

func TestTransferBetweenOwnAccountsPassesThroughSuspense(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.refused(b.ana, "bank/counter-account", bank.KindBook, lineBody(b.key(1, 5, 1), b.account, noPurpose))
	b.post(b.key(1, 300, 1), b.till, noPurpose)
	b.holds(b.till, 0)
	b.post(bank.Key{Account: b.till, Day: 20_000, Amount: -300, N: 1}, b.account, noPurpose)
	b.holds(b.till, 300)
	b.holds(bank.SuspenseID(b.id), 0)
}

func TestDescriptionsNeedNoAgreement(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	k, described := b.key(1, -5, 1), bank.Purpose{Document: record.ID{1}}
	b.do(b.ana, bank.KindBook, lineBody(k, b.id, described))
	b.do(b.bo, bank.KindBook, lineBody(k, b.id, noPurpose))
	equal(t, "document", b.bank().PurposeOf(k).Document, described.Document)
}

func partsOf(whole bank.Key, first int64, to ...record.ID) bank.BookBody {
	body := bank.BookBody{Account: whole.Account}
	for i, amount := range []int64{first, whole.Amount - first} {
		line := whole.Part(i, amount).Signed(bank.Version{Other: to[i]})
		line.Of = bank.Whole{Amount: whole.Amount, N: whole.N}
		body.Lines = append(body.Lines, line)
	}
	return body
}

func TestPartsReplaceTheirLineOnce(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	suspense, whole := bank.SuspenseID(b.id), b.key(1, 100, 1)
	b.post(whole, suspense, noPurpose)
	b.refused(b.bo, "bank/treasurer-first", bank.KindBook, partsOf(whole, 60, b.cy.id(), suspense))
	b.refused(b.ana, "bank/no-part", bank.KindBook, partsOf(whole, 160, b.cy.id(), suspense))
	b.both(partsOf(whole, 60, b.cy.id(), suspense))
	b.both(partsOf(whole.Part(1, 40), 15, b.dee.id(), b.eli.id()))
	b.both(lineBody(whole, b.id, noPurpose)) // as another import would
	for owner, want := range map[record.ID]int64{
		b.account: -100, suspense: 0, b.id: 0, b.cy.id(): 60, b.dee.id(): 15, b.eli.id(): 25,
	} {
		b.holds(owner, want)
	}
	equal(t, "lines like it", len(b.bank().Alike(whole)), 1)

	rival := partsOf(whole, 10, b.id, b.id)
	b.do(b.ana, bank.KindBook, rival)
	b.refused(b.bo, "bank/parts-exceed", bank.KindBook, rival)
	booked := b.key(2, 50, 1)
	b.post(booked, b.cy.id(), noPurpose)
	b.refused(b.ana, "bank/booked", bank.KindBook, partsOf(booked, 10, b.id, b.id))
}

func TestUndoneImportRestoresTheOpeningBalance(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.post(b.key(50, 1000, 0), b.id, noPurpose)
	kept, topUp := b.key(60, -7, 1), b.key(2, 30, 1)
	b.post(kept, b.id, noPurpose)
	wrong := bank.BookBody{Account: b.account, Import: record.ID{1}}
	for _, k := range []bank.Key{b.key(0, 77, 0), b.key(1, -20, 1), kept} {
		wrong.Add(k.Signed(bank.Version{Other: b.id}), noPurpose)
	}
	wrong.Add(topUp.Signed(bank.Version{Other: b.cy.id()}), noPurpose)
	undo := bank.CorrectBody{Target: wrong.Import, Reverse: true}
	b.do(b.ana, bank.KindBook, wrong)
	b.do(b.ana, bank.KindCorrect, undo)
	equal(t, "waiting lines after undoing alone", b.bank().Waiting.Len(), 0)

	wrong.Import, undo.Target = record.ID{2}, record.ID{2}
	b.both(wrong)
	id := b.do(b.ana, bank.KindCorrect, undo)
	b.holds(b.account, -80)
	b.do(b.bo, bank.KindReview, agreeTo(id))
	b.holds(b.cy.id(), 30)
	b.do(b.cy, bank.KindConsent, agreeTo(b.asked(topUp).ID))
	b.holds(b.cy.id(), 0)
	b.holds(b.account, -993)
	b.refused(b.ana, "entry/not-correctable", bank.KindCorrect, undo)

	own := lineBody(b.key(70, -9, 1), b.bo.id(), noPurpose)
	own.Import = record.ID{3}
	b.both(own)
	id = b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: own.Import, Reverse: true})
	b.refused(b.bo, "entry/own-benefit", bank.KindReview, agreeTo(id))
}

func TestUndoneTopUpsLeaveRoomForOtherCorrections(t *testing.T) {
	tier.Long(t)
	b := newBookkeepers(t, member.Rules)
	rent := b.post(b.key(1, -7, 1), b.id, noPurpose)
	wrong := bank.BookBody{Account: b.account, Import: record.ID{1}}
	for n := range uint32(bank.MaxOpen) {
		if wrong.Add(b.key(2, 30, n+1).Signed(bank.Version{Other: b.cy.id()}), noPurpose); len(wrong.Lines) == 100 {
			b.both(wrong)
			wrong.Lines = nil
		}
	}
	b.correct(bank.CorrectBody{Target: wrong.Import, Reverse: true})
	b.holds(b.cy.id(), 30*bank.MaxOpen)
	b.correct(bank.CorrectBody{Target: rent, Reverse: true})
	b.holds(b.id, 0)

	entry := bank.EntryBody{Day: 20_000, Unit: "euro", Debit: category.Rent, Credit: category.Sales, Amount: 1}
	for range bank.MaxOpen {
		b.do(b.ana, bank.KindEntry, entry)
	}
	b.refused(b.ana, "entry/many-open", bank.KindEntry, entry)
}

func TestReversedClaimLeavesItsYear(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.setDay("2028-01-10")
	claim := b.do(b.cy, fund.KindClaim, fund.ClaimBody{Unit: "euro", Amount: 37, Text: "Paint",
		Purpose: fund.Purpose{Day: calendarDay("2027-05-04"), Split: category.Whole("repairs", 37)}})
	b.do(b.ana, fund.KindClaimAnswer, fund.AnswerBody{ID: claim, Yes: true})
	b.do(b.bo, fund.KindClaimAnswer, fund.AnswerBody{ID: claim, Yes: true})
	paid, _ := b.ana.c.State().Funds.Claims.Get(claim)
	reversal := bank.CorrectBody{Target: paid.Payment(), Reverse: true}
	b.do(b.cy, bank.KindConsent, bank.AnswerBody{ID: b.correct(reversal)})
	id := b.correct(reversal)
	b.refused(b.ana, "entry/no-lapse", bank.KindLapse, bank.LapseBody{Correction: id})
	b.spent("repairs", 37)
	b.do(b.cy, bank.KindConsent, agreeTo(id))
	b.spent("repairs", 0)
	equal(t, "Cy's balance at the end of 2027", b.years().Balances("euro", year2027.Until)[b.cy.id()], 0)
	equal(t, "open corrections", len(slices.Collect(b.bank().OpenCorrections())), 0)
}

func TestThirdMemberAnswersACorrectionForWhoCannot(t *testing.T) {
	b := newBookkeepers(t, 4)
	onPaper := b.onPaper(1)[0]
	move := bank.CorrectBody{Target: b.post(b.key(1, 20, 1), onPaper, noPurpose), Other: b.cy.id()}
	id := b.correct(move)
	b.refused(b.dee, "entry/not-debtor", bank.KindConsent, agreeTo(id))
	b.adopt(member.Rules)
	b.refused(b.bo, "entry/not-debtor", bank.KindConsent, agreeTo(id))
	b.refused(b.cy, "entry/not-debtor", bank.KindConsent, agreeTo(id))
	b.do(b.dee, bank.KindConsent, bank.AnswerBody{ID: id})
	b.holds(onPaper, 20)
	b.do(b.dee, bank.KindConsent, agreeTo(b.correct(move)))
	b.holds(onPaper, 0)
}
