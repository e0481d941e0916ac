package coop_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
)

// bookkeepers is a mill with a bank account. Ana is its only treasurer, and Bo gives the second signatures.
type bookkeepers struct {
	*mill
	account record.ID
}

func newBookkeepers(t *testing.T, rules int64) bookkeepers {
	m := newMill(t, rules)
	m.decide(proposal.NewEffect(proposal.EffectOutside,
		bank.AccountBody{Name: "Current", Unit: "euro", Kind: ledger.OwnerBank, Currency: "EUR"}))
	t.Cleanup(func() {
		restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
		equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
	})
	return bookkeepers{m, bank.AccountID(m.id, "Current")}
}

func (b bookkeepers) bank() *bank.State { return &b.ana.c.State().Bank }

func (b bookkeepers) key(day bank.Day, amount int64, n uint32) bank.Key {
	return bank.Key{Account: b.account, Day: 20_000 + day, Amount: amount, N: n}
}

func lineBody(k bank.Key, other record.ID, p bank.Purpose) bank.BookBody {
	body := bank.BookBody{Account: k.Account}
	body.Add(k.Signed(bank.Version{Other: other}), p)
	return body
}

func (b bookkeepers) both(body bank.BookBody) {
	b.t.Helper()
	b.do(b.ana, bank.KindBook, body)
	b.do(b.bo, bank.KindBook, body)
}

// post books a line and returns its payment.
func (b bookkeepers) post(k bank.Key, other record.ID, p bank.Purpose) record.ID {
	b.t.Helper()
	b.both(lineBody(k, other, p))
	return b.bank().PaymentOf(k)
}

// correct gives both signatures for a correction and returns its ID.
func (b bookkeepers) correct(body bank.CorrectBody) record.ID {
	b.t.Helper()
	id := b.do(b.ana, bank.KindCorrect, body)
	b.do(b.bo, bank.KindReview, agreeTo(id))
	return id
}

func (b bookkeepers) refused(who *testDevice, code, kind string, body any) {
	b.t.Helper()
	refuse(b.t, errorText(who.c.Try(who.device(), kind, record.MarshalFields(body))), code)
}

func (b bookkeepers) holds(owner record.ID, want int64) {
	b.t.Helper()
	equal(b.t, "balance", b.ana.c.State().Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: owner}).Balance, want)
}

// spent checks the total of a category in the figures of the financial years.
func (b bookkeepers) spent(code category.Code, want int64) {
	b.t.Helper()
	sum := int64(0)
	for flow, total := range b.ana.c.State().Years.Flows("euro", 0, 1<<20) {
		if flow.Category == code {
			sum += total.Amount
		}
	}
	equal(b.t, string(code), sum, want)
}

func agreeTo(id record.ID) bank.AnswerBody { return bank.AnswerBody{ID: id, Agree: true} }

func spentOn(code category.Code, amount int64) bank.Purpose {
	return bank.Purpose{Split: category.Whole(code, amount)}
}

func TestInvalidCategoriesAreRefused(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	hall := category.Category{Code: category.Rent, Kind: category.Spending, Name: "Hall", Number: "4210"}
	b.refused(b.bo, "category/not-treasurer", category.KindPut, hall)
	b.do(b.ana, category.KindPut, hall)
	got, _ := b.ana.c.State().Categories.Get(category.Rent)
	equal(t, "renamed category", got, hall)
	for code, c := range map[string]category.Category{
		"category/other-kind":   {Code: category.Rent, Kind: category.Asset, Name: "Hall"},
		"category/kind":         {Code: "x", Kind: category.Equity, Name: "X"},
		"category/code":         {Code: "X Y", Kind: category.Asset, Name: "X"},
		"category/name-taken":   {Code: "x", Kind: category.Asset, Name: "HALL"},
		"category/number":       {Code: "x", Kind: category.Asset, Name: "X", Number: "=1"},
		"category/number-taken": {Code: "x", Kind: category.Asset, Name: "X", Number: "4210"},
	} {
		b.refused(b.ana, code, category.KindPut, c)
	}
}

func TestBankLinesCountInTheirCategory(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	k, rent := b.key(1, -300, 1), spentOn(category.Rent, 300)
	b.refused(b.ana, "category/sum", bank.KindBook, lineBody(k, b.id, spentOn(category.Rent, 299)))
	b.refused(b.ana, "category/unknown", bank.KindBook, lineBody(k, b.id, spentOn("yachts", 300)))
	b.refused(b.ana, "bank/takes-no-category", bank.KindBook, lineBody(b.key(1, 300, 1), b.cy.id(), rent))
	b.do(b.ana, bank.KindBook, lineBody(k, b.id, rent))
	b.do(b.bo, bank.KindBook, lineBody(k, b.id, spentOn(category.Goods, 300)))
	b.holds(b.id, 0)
	b.do(b.bo, bank.KindBook, lineBody(k, b.id, rent))
	b.spent(category.Rent, 300)

	split := bank.Purpose{Split: append(category.Whole(category.Rent, 260), category.Whole(category.BankFees, 40)...)}
	b.correct(bank.CorrectBody{Target: k.Payment(), Other: b.id, Purpose: split})
	b.spent(category.Rent, 260)
	b.correct(bank.CorrectBody{Target: k.Payment(), Reverse: true})
	b.spent(category.Rent, 0)
	b.holds(b.account, 0)
	b.refused(b.ana, "entry/not-correctable", bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Reverse: true})

	b.do(b.ana, order.KindSupplier, order.SupplierBody{Name: "Landlord", Unit: "euro"})
	landlord := order.SupplierID(b.id, "Landlord")
	b.post(k, landlord, rent)
	b.holds(landlord, 0)
	b.holds(b.id, -300)
	b.spent(category.Rent, 300)
}

func TestCategoryEntriesNeedTwoSignatures(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	wear := bank.EntryBody{Day: 20_000, Unit: "euro", Debit: category.Depreciation, Credit: category.Equipment, Amount: 9}
	posted := func() int { return len(slices.Collect(b.bank().PostedEntries())) }
	b.refused(b.bo, "entry/treasurer-first", bank.KindEntry, wear)
	personal := wear
	personal.Fund = b.cy.id()
	b.refused(b.ana, "fund/none", bank.KindEntry, personal)
	id := b.do(b.ana, bank.KindEntry, wear)
	b.refused(b.ana, "entry/second-signer", bank.KindReview, agreeTo(id))
	b.refused(b.bo, "entry/treasurer-first", bank.KindReview, bank.AnswerBody{ID: id})
	equal(t, "entries with one signature", posted(), 0)
	b.do(b.bo, bank.KindReview, agreeTo(id))
	equal(t, "entries with two", posted(), 1)
	b.refused(b.ana, "entry/not-waiting", bank.KindReview, bank.AnswerBody{ID: id})
	b.correct(bank.CorrectBody{Target: id, Reverse: true})
	equal(t, "entries after the reversal", posted(), 0)
}

// TestEntryCorrectionNeedsConsent corrects a top-up from before the co-op adopted corrections.
func TestEntryCorrectionNeedsConsent(t *testing.T) {
	b := newBookkeepers(t, 2)
	topUp := b.post(b.key(1, 500, 1), b.cy.id(), bank.Purpose{})
	b.adopt(4)
	to := func(who *testDevice) bank.CorrectBody { return bank.CorrectBody{Target: topUp, Other: who.id()} }
	b.refused(b.ana, "entry/own-benefit", bank.KindCorrect, to(b.ana))
	b.refused(b.bo, "entry/own-benefit", bank.KindReview, agreeTo(b.do(b.ana, bank.KindCorrect, to(b.bo))))

	b.adopt(member.Rules)
	id := b.correct(to(b.dee))
	b.refused(b.dee, "entry/not-debtor", bank.KindConsent, agreeTo(id))
	b.do(b.cy, bank.KindConsent, bank.AnswerBody{ID: id})
	b.refused(b.ana, "entry/no-lapse", bank.KindLapse, bank.LapseBody{Correction: id})
	again := b.correct(to(b.dee))
	b.refused(b.ana, "entry/no-lapse", bank.KindLapse, bank.LapseBody{Correction: again})
	b.refused(b.ana, "entry/needs-decision", bank.KindBook,
		lineBody(b.key(2, -500, 1), b.cy.id(), bank.Purpose{Returns: topUp}))
	b.holds(b.cy.id(), 500)

	b.refused(b.cy, "entry/not-asking", bank.KindConsent, agreeTo(id))
	b.do(b.cy, bank.KindConsent, agreeTo(again))
	b.holds(b.cy.id(), 0)
	b.holds(b.dee.id(), 500)
	b.holds(b.account, -500)
}

func TestEntryCorrectionLapses(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	ask := func(day bank.Day) (record.ID, bank.LapseBody) {
		topUp := b.post(b.key(day, 500, 1), b.cy.id(), bank.Purpose{})
		return topUp, bank.LapseBody{Correction: b.correct(bank.CorrectBody{Target: topUp, Other: b.dee.id()})}
	}
	_, lapse := ask(1)
	c, _ := b.bank().Corrections.Get(lapse.Correction)
	isDue := func(who *testDevice, days int) bool {
		due, _ := who.c.Due(who.device(), time.UnixMilli(c.AskedAt).AddDate(0, 0, days))
		return slices.ContainsFunc(due, func(a coop.Automatic) bool { return a.Kind == bank.KindLapse })
	}
	for i, want := range []int{1, 0} { // a witness starts its clock with one record
		due, _ := b.eli.c.Due(b.eli.device(), time.UnixMilli(c.AskedAt))
		if equal(t, fmt.Sprint("records due in round ", i), len(due), want); len(due) > 0 {
			b.eli.write(due[0].Kind, due[0].Body)
		}
	}
	equal(t, "due after 13 days", isDue(b.ana, 13), false)
	equal(t, "due after 15 days", isDue(b.ana, 15), true)
	b.refused(b.eli, "entry/no-lapse", bank.KindLapse, lapse)
	b.do(b.ana, bank.KindLapse, lapse)
	b.holds(b.cy.id(), 500) // the only teller is a signer
	b.refused(b.bo, "entry/no-lapse", bank.KindLapse, lapse)
	b.refused(b.dee, "entry/no-lapse", bank.KindLapse, lapse)
	equal(t, "due for a witness", isDue(b.eli, 15), true)
	b.do(b.eli, bank.KindLapse, lapse)
	b.holds(b.cy.id(), 0)

	topUp, lapse := ask(2)
	b.decide(proposal.NewEffect(proposal.EffectAdjust,
		period.AdjustBody{From: b.cy.id(), To: b.dee.id(), Unit: "euro", Amount: 500, Corrects: topUp}))
	b.do(b.ana, bank.KindLapse, lapse)
	b.do(b.eli, bank.KindLapse, lapse)
	b.holds(b.cy.id(), 0)
	equal(t, "open corrections", len(slices.Collect(b.bank().OpenCorrections())), 0)
}

func TestEntryReturnsDirectDebit(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	returns := bank.Purpose{Returns: b.post(b.key(5, 500, 1), b.cy.id(), bank.Purpose{})}
	b.refused(b.ana, "bank/no-top-up", bank.KindBook, lineBody(b.key(6, -500, 1), b.dee.id(), returns))
	b.refused(b.ana, "bank/no-top-up", bank.KindBook, lineBody(b.key(4, -500, 1), b.cy.id(), returns))
	line := b.post(b.key(6, -530, 1), b.cy.id(), returns)
	b.holds(b.cy.id(), 0)
	b.spent(category.BankFees, 30)
	b.refused(b.ana, "bank/no-top-up", bank.KindBook, lineBody(b.key(7, -500, 1), b.cy.id(), returns))
	b.refused(b.ana, "entry/taken-back", bank.KindCorrect, bank.CorrectBody{Target: returns.Returns, Reverse: true})

	b.correct(bank.CorrectBody{Target: line, Other: b.id})
	b.holds(b.cy.id(), 500)
	b.correct(bank.CorrectBody{Target: b.bank().PaymentOf(b.key(6, -530, 1)), Other: b.cy.id(), Purpose: returns})
	b.holds(b.cy.id(), 500) // a correction asks first
}

func TestEntryReversalReopensPayout(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.post(b.key(1, 500, 1), b.cy.id(), bank.Purpose{})
	payout, k := b.do(b.cy, bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 200}), b.key(2, -200, 1)
	paid := lineBody(k, bank.SuspenseID(b.id), bank.Purpose{})
	paid.Lines[0].Payout = payout
	b.both(paid)
	id := b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Reverse: true})
	b.refused(b.cy, "entry/own-benefit", bank.KindReview, agreeTo(id))
	b.do(b.bo, bank.KindReview, agreeTo(id))
	equal(t, "payout is open", b.bank().Payouts.Has(payout), true)
	b.holds(bank.SuspenseID(b.id), 200)
}

func TestEntryBuysShares(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.decide(proposal.NewEffect(proposal.EffectCapital, period.CapitalBody{Code: "basic", Unit: "euro", Price: 250}))
	class, _ := b.ana.c.State().Books.Classes.Get("basic")
	shares, k := bank.Purpose{Shares: "basic"}, b.key(1, 500, 1)
	held := func(who *testDevice) int64 { return b.ana.c.State().Books.Holding("basic", who.id()).Count }
	b.refused(b.ana, "share/not-whole", bank.KindBook, lineBody(b.key(1, 510, 1), b.cy.id(), shares))
	line := b.post(k, b.cy.id(), shares)
	equal(t, "shares", held(b.cy), 2)
	b.do(b.cy, bank.KindConsent, agreeTo(b.correct(bank.CorrectBody{Target: line, Other: b.dee.id(), Purpose: shares})))
	equal(t, "shares after the correction", [2]int64{held(b.cy), held(b.dee)}, [2]int64{0, 2})
	b.holds(class.Capital, 500)
	b.holds(b.cy.id(), 0)

	b.do(b.dee, period.KindShareTransfer, period.TransferBody{Code: "basic", Count: 1, To: b.eli.id()})
	id := b.correct(bank.CorrectBody{Target: b.bank().PaymentOf(k), Reverse: true})
	b.refused(b.dee, "share/not-held", bank.KindConsent, agreeTo(id))
}

func TestEntryInFinalYearCountsInOpenYear(t *testing.T) {
	b, none := newBookkeepers(t, member.Rules), bank.Purpose{}
	b.appoint(b.dee, member.Auditor)
	b.post(b.key(0, 700, 0), b.id, none)
	line := b.post(b.key(1, -300, 1), b.id, none)
	years := b.ana.c.State().YearEnv()
	y := years.Of(20_000)
	accounts := year.AdoptBody{First: y.First, Until: y.Until, Digest: years.Digest(y)}
	b.do(b.dee, year.KindSign, year.SignBody{First: y.First, Until: y.Until, Digest: accounts.Digest})
	b.decide(proposal.NewEffect(proposal.EffectAccounts, accounts))

	b.refused(b.ana, "entry/final", bank.KindCorrect, bank.CorrectBody{Target: line, Reverse: true})
	b.refused(b.ana, "entry/final", bank.KindCorrect,
		bank.CorrectBody{Target: line, Other: b.id, Purpose: spentOn(category.Rent, 300)})
	b.refused(b.ana, "entry/final", bank.KindBook, lineBody(b.key(0, 70, 0), b.id, none))
	b.correct(bank.CorrectBody{Target: b.post(b.key(2, -5, 1), b.id, none), Reverse: true}) // it counts in the open year
	id := b.do(b.ana, bank.KindEntry,
		bank.EntryBody{Day: 20_000, Unit: "euro", Debit: category.Stock, Credit: category.Goods, Amount: 9})
	b.do(b.bo, bank.KindReview, agreeTo(id))
	late, _ := b.bank().Entries.Get(id)
	equal(t, "the day on which a late entry counts", late.Counts, y.LastDay()+1)
}

func TestStatementsReconcileInAnyOrder(t *testing.T) {
	b, none := newBookkeepers(t, member.Rules), bank.Purpose{}
	reconciled := func() bank.Day {
		a, _ := b.bank().Accounts.Get(b.account)
		return a.Reconciled
	}
	b.post(b.key(60, 1000, 0), b.id, none)
	b.post(b.key(70, -5, 1), b.id, none)
	b.both(bank.BookBody{Account: b.account, Closing: bank.ClosingBody{Day: 20_090, Balance: 995}})
	january, opening := lineBody(b.key(10, 100, 1), b.cy.id(), none), lineBody(b.key(0, 700, 0), b.id, none)
	b.refused(b.ana, "bank/before-opening", bank.KindBook, january)
	b.refused(b.ana, "bank/opening-late", bank.KindBook, lineBody(b.key(70, 1, 0), b.id, none))
	b.do(b.ana, bank.KindBook, opening)
	b.do(b.ana, bank.KindBook, january)
	b.refused(b.bo, "bank/before-opening", bank.KindBook, january)
	b.do(b.bo, bank.KindBook, opening)
	b.do(b.bo, bank.KindBook, january)
	equal(t, "reconciled without February", reconciled(), 0)
	b.post(b.key(40, 200, 1), b.cy.id(), none)
	equal(t, "reconciled with February", reconciled(), 20_090)
	b.holds(b.id, 695)
	b.post(b.key(0, 0, 0), b.id, none)
	b.holds(b.id, -5)
}
