package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/year"
)

// booksShadow starts an empty import with the ID that the payment of the line k will have.
func booksShadow(b bookkeepers, k bank.Key) {
	body := bank.BookBody{Account: b.account, Import: k.Payment(), Closing: bank.ClosingBody{Day: 20_000}}
	b.do(b.ana, bank.KindBook, body)
}

func TestImportWithAPaymentsIDSparesNoSignature(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	k := b.key(1, 50_000, 1)
	booksShadow(b, k)
	b.post(k, b.cy.id(), noPurpose)
	b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Other: b.eli.id()})
	b.holds(b.cy.id(), 50_000)
	b.holds(b.eli.id(), 0)
}

func TestImportWithAPaymentsIDPaysNoHousehold(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.household(b.dee, b.ana)
	equal(t, "independent", b.ana.c.People().Independent(b.ana.id(), b.dee.id()), false)
	k := b.key(1, 50_000, 1)
	booksShadow(b, k)
	b.post(k, b.id, noPurpose)
	b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Other: b.dee.id()})
	b.holds(b.dee.id(), 0)
}

func TestBackdatedActLeavesAYearAudited(t *testing.T) {
	for name, endYear := range map[string]func(*mill){
		"line": func(m *mill) { m.bookOn("2028-01-02", 900) },
		"balance": func(m *mill) {
			body := bank.BookBody{Account: m.till, Closing: bank.ClosingBody{Day: year2027.LastDay(), Balance: -300}}
			m.do(m.ana, bank.KindBook, body)
			m.do(m.cy, bank.KindBook, body)
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMill(t, member.Rules)
			m.appoint(m.dee, member.Auditor)
			m.appoint(m.bo, member.Buyer)
			m.setDay("2027-12-31") // no clock shows the new year
			m.bookOn("2027-12-31", -300)
			m.do(m.dee, year.KindSign, m.signing(year2027))
			endYear(m)
			m.setDay("2027-12-30")
			m.countsOn(m.eli.pay(m.id, 1), "2028-01-01")
			equal(t, "after a transfer", m.years().Status(year2027), year.Audited)
			late := m.rentInvoice(4000)
			late.Day = calendarDay("2027-12-10")
			m.do(m.bo, invoice.KindEnter, late)
			equal(t, "after an invoice", m.years().Status(year2027), year.Audited)
		})
	}
}

func TestClosedPeriodEndsAnAuditedYear(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.dee, member.Auditor)
	m.startPeriods()
	m.setDay("2027-12-31") // no clock shows the new year
	for m.closeOpenPeriod().Until < year2027.Until {
	}
	m.do(m.dee, year.KindSign, m.signing(year2027))
	m.setDay("2027-12-30")
	late := m.rentInvoice(40)
	late.Day = calendarDay("2027-12-10")
	m.do(m.ana, invoice.KindEnter, late)
	equal(t, "status", m.years().Status(year2027), year.Audited)
}

func TestAuditorsClockEndsNoYear(t *testing.T) {
	m, _ := auditedMillUnder(t, 4)
	m.setDay("2029-01-10")
	m.do(m.dee, year.KindSign, m.signing(year2028))
	m.setDay("2028-01-11")
	m.countsOn(m.eli.pay(m.id, 1), "2028-01-11")
}

func booksSheet(day string, items ...year.OpeningItem) proposal.Effect {
	body := year.OpeningBody{Day: calendarDay(day), Unit: "euro", Items: items}
	return proposal.NewEffect(proposal.EffectOpening, body)
}

func TestOnlyADecisionChangesAnOpeningEntry(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2028-01-10")
	m.decide(booksSheet("2027-12-31", year.OpeningItem{Category: "loans", Amount: 400}))
	reversal := bank.CorrectBody{Target: slices.Collect(m.years().Bank.PostedEntries())[0].ID, Reverse: true}
	err := m.ana.c.Try(m.ana.device(), bank.KindCorrect, record.MarshalFields(reversal))
	refuse(t, errorText(err), "entry/needs-decision")
	m.decide(booksSheet("2027-12-31", year.OpeningItem{Category: "loans", Amount: 300}))
	var loans int64
	for e := range m.years().Bank.PostedEntries() {
		if e.Debit == "loans" {
			e.Amount = -e.Amount
		}
		loans += e.Amount
	}
	equal(t, "loans", loans, 300)
}

func TestOpeningSheetMovesToALaterDay(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2028-01-10")
	items := []year.OpeningItem{{Account: m.till, Amount: 1000}, {Account: m.cy.id(), Amount: 700}}
	m.decide(booksSheet("2026-12-31", items...))
	m.decide(booksSheet("2027-12-31", items...))
	for y, want := range map[year.Year][2]int64{m.years().Before(year2027): {}, year2027: {1000, 700}} {
		balances := m.years().Balances("euro", y.Until)
		equal(t, "till and Cy at the end of "+y.Name(), [2]int64{-balances[m.till], balances[m.cy.id()]}, want)
	}
}

func TestObjectionToAPayoutBindsNobodyElse(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	paper := b.onPaper(1)[0]
	k := b.key(1, -300, 1)
	b.post(k, b.cy.id(), noPurpose)
	b.do(b.cy, bank.KindConsent, bank.AnswerBody{ID: b.asked(k).ID})
	again := lineBody(k, paper, noPurpose)
	again.Lines[0].Reassign = true
	b.both(again)
	equal(t, "status", b.asked(k).Status, bank.StatusAsking)
	b.do(b.dee, bank.KindConsent, agreeTo(b.asked(k).ID))
	b.holds(paper, -300)
}

func TestObjectionToAPayoutOutlastsRebooking(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	k := b.key(1, -300, 1)
	payment := b.post(k, b.cy.id(), noPurpose)
	b.do(b.cy, bank.KindConsent, bank.AnswerBody{ID: b.asked(k).ID})
	b.correct(bank.CorrectBody{Target: payment, Reverse: true})
	b.post(k, b.cy.id(), noPurpose)
	equal(t, "status", b.asked(k).Status, bank.StatusObjected)
}

func TestBuyersCashReplacesNoOtherSales(t *testing.T) {
	m := newMarket(t)
	m.appoint(m.bo, member.Buyer)
	m.appoint(m.dee, member.Buyer)
	zoe, yan := m.do(m.bo, sale.KindOpen, m.wanting(loaves, 1)), m.do(m.bo, sale.KindOpen, m.wanting(loaves, 1))
	k, first := m.line(zoe, 3000)
	second := lineBody(k, m.id, bank.Purpose{Sale: yan})
	for _, signer := range []*testDevice{m.bo, m.ana} { // the line waits, and then it is posted
		m.do(signer, bank.KindBook, first)
		_, problem := m.force(m.dee, bank.KindBook, record.MarshalFields(second))
		refuse(t, problem, "bank/other-sale")
	}
	second.Lines[0].N = bank.SaleNumber(yan)
	m.do(m.dee, bank.KindBook, second)
	m.do(m.ana, bank.KindBook, second)
	equal(t, "due", [2]int64{m.sale(zoe).Due(), m.sale(yan).Due()}, [2]int64{})
	equal(t, "lines", len(m.ana.c.State().Bank.Alike(k)), 2)
}

func TestImportsCanBeUndoneInEitherOrder(t *testing.T) {
	for _, order := range [][]record.ID{{{1}, {2}}, {{2}, {1}}} {
		b := newBookkeepers(t, member.Rules)
		right := b.key(50, 1000, 0)
		b.post(right, b.id, noPurpose)
		for i, wrong := range []bank.Key{b.key(30, 77, 0), b.key(10, 55, 0)} {
			body := lineBody(wrong, b.id, noPurpose)
			body.Add(b.key(bank.Day(40+i), -5, 1).Signed(bank.Version{Other: b.id}), noPurpose)
			body.Import = record.ID{byte(i + 1)}
			b.both(body)
		}
		for _, id := range order {
			b.correct(bank.CorrectBody{Target: id, Reverse: true})
		}
		b.holds(b.account, -1000)
		opening, _ := b.bank().Opening(b.account)
		equal(t, "opening balance", opening, right)
	}
}

func TestPostedPartEndsTheWaitOfItsLine(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.appoint(b.bo, member.Treasurer)
	whole := b.key(1, 100, 1)
	parts := partsOf(whole, 60, b.cy.id(), b.dee.id())
	b.do(b.ana, bank.KindBook, parts)
	discard, late := bank.BookBody{Account: b.account}, bank.BookBody{Account: b.account}
	for _, l := range parts.Lines {
		l.Of = bank.Whole{}
		late.Add(l, noPurpose)
		l.Other = record.ID{}
		discard.Add(l, noPurpose)
	}
	b.do(b.ana, bank.KindBook, discard)
	b.do(b.ana, bank.KindBook, lineBody(whole, b.cy.id(), noPurpose))
	b.do(b.bo, bank.KindBook, late) // he has not seen that
	b.do(b.ana, bank.KindBook, late)
	b.both(bank.BookBody{Account: b.account, Closing: bank.ClosingBody{Day: whole.Day, Balance: 100}})
	b.holds(b.account, -100)
	account, _ := b.bank().Accounts.Get(b.account)
	equal(t, "reconciled through", account.Reconciled, whole.Day)
}

func TestBackdatedActCannotStopAnAdoption(t *testing.T) {
	m := newMill(t, 4)
	m.appoint(m.dee, member.Auditor)
	m.setDay("2028-01-10")
	m.do(m.dee, year.KindSign, m.signing(year2027))
	m.countsOn(m.bo.pay(m.id, 1), "2028-01-10")
	m.setDay("2028-02-10")
	m.countsOn(m.cy.pay(m.id, 1), "2028-02-10")
	adoption := m.adopting(year2027)
	m.setDay("2027-12-30")
	m.countsOn(m.eli.pay(m.id, 1), "2028-01-01")
	m.setDay("2028-02-11")
	m.decide(adoption)
	equal(t, "status", m.years().Status(year2027), year.Final)
}

func TestTwoMembersAndAGuestEndNoYear(t *testing.T) {
	m, _ := auditedMillUnder(t, 4)
	guest := m.ana.join("Gus")
	m.all = append(m.all, guest)
	m.settle()
	for _, day := range []string{"2029-01-10", "2029-02-10"} {
		m.setDay(day)
		m.do(m.dee, year.KindSign, m.signing(year2028))
		m.bo.pay(guest.id(), 1)
		m.do(guest, member.KindAuthorize, member.AuthorizeBody{Owner: guest.id(), Terms: euroHelper(m.bo, 1)})
	}
	m.setDay("2028-01-11")
	m.countsOn(m.eli.pay(m.id, 1), "2028-01-11")
}

func TestCreditNoteFreesNoMoneyForItsBuyer(t *testing.T) {
	m := newMill(t, member.Rules)
	pins := m.settledPins(10)
	enter := func(number string, a invoice.Amounts) invoice.EnterBody { return m.farmInvoice(number, pins, a) }
	m.do(m.bo, invoice.KindEnter, enter("1", invoice.Amounts{Total: 31_000, Deposits: 30_000}))
	m.do(m.ana, allowance.KindReview, review(false, m.latestCost(pins)))
	m.refused(m.bo, "allowance/income", invoice.KindEnter, enter("C1", invoice.Amounts{Total: -36_001}))
	crates := m.do(m.bo, invoice.KindEnter, enter("C1", invoice.Amounts{Total: -30_000, Returned: 30_000}))
	m.books("after the crates went back", 1000, 0)
	m.refused(m.bo, "allowance/income", invoice.KindEnter, enter("C2", invoice.Amounts{Total: -6001}))
	m.do(m.bo, invoice.KindWithdraw, m.withdrawing(crates))
	m.books("until the withdrawal is approved", 1000, 0)
	m.do(m.ana, allowance.KindReview, review(false, m.latestCost(pins)))
	m.books("after the approval", 31_000, -30_000)
}

func TestOpeningSheetReconcilesASignedBalance(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2028-01-10")
	m.bookOn("2028-01-02", -30)
	closing := bank.ClosingBody{Day: calendarDay("2028-01-02"), Balance: 970}
	for _, signer := range []*testDevice{m.ana, m.cy} {
		m.do(signer, bank.KindBook, bank.BookBody{Account: m.till, Closing: closing})
	}
	m.decide(booksSheet("2027-12-31", year.OpeningItem{Account: m.till, Amount: 1000}))
	account, _ := m.years().Bank.Accounts.Get(m.till)
	equal(t, "reconciled through", account.Reconciled, closing.Day)
}

func TestReturnThatBecomesAPayoutNeedsAThirdSigner(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	paper := b.onPaper(1)[0]
	topUp := b.post(b.key(1, 100, 1), paper, noPurpose)
	k := b.key(2, -50_000, 1)
	returned := b.post(k, paper, bank.Purpose{Returns: topUp})
	id := b.correct(bank.CorrectBody{Target: returned, Other: paper})
	b.refused(b.ana, "entry/no-lapse", bank.KindLapse, bank.LapseBody{Correction: id})
	b.holds(paper, 0)
	b.do(b.dee, bank.KindConsent, agreeTo(id))
	b.holds(paper, -49_900)
}

func TestRefundBecomesNoPayoutWithoutAThirdSigner(t *testing.T) {
	s := newStall(t, member.Rules)
	seller := s.bo.id()
	id := s.do(s.bo, sale.KindOpen, s.request(1, s.bread))
	s.cancel(s.bo, id)
	s.pay(id, 900)
	answered, refund := s.pay(id, -400), s.pay(id, -500)
	correct := func(target, other record.ID) record.ID {
		correction := s.do(s.ana, bank.KindCorrect, bank.CorrectBody{Target: target, Other: other})
		s.do(s.cy, bank.KindReview, agreeTo(correction))
		return correction
	}
	s.do(s.bo, bank.KindConsent, agreeTo(correct(answered, seller)))
	s.leave(s.bo)
	s.refused(s.ana, "bank/debits-person", bank.KindCorrect, bank.CorrectBody{Target: refund, Other: seller})

	line, _ := s.years().Bank.LineOf(refund)
	correct(refund, bank.SuspenseID(s.id))
	payout := correct(s.years().Bank.PaymentOf(line.Key), seller)
	equal(t, "the seller before a third signature", s.euros(seller), 500)
	s.do(s.dee, bank.KindConsent, agreeTo(payout))
	equal(t, "the seller after it", s.euros(seller), 0)
}
