package coop_test

import (
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// bankWorld is a co-op with a bank account. Ana, Bo and Chi are members, and Ana and Bo are its treasurers.
type bankWorld struct {
	t                           *testing.T
	ana, bo, chi                *testDevice
	account, treasury, suspense record.ID
}

func newBankWorld(t *testing.T) *bankWorld { return newBankWorldIn(t, member.Rules) }

func newBankWorldIn(t *testing.T, rules int64) *bankWorld {
	w, d := found(t, "Ana", "Bo", "Chi")
	b := &bankWorld{t, d[0], d[1], d[2], bank.AccountID(w.id, "Current"), w.id, bank.SuspenseID(w.id)}
	b.decide(proposal.Effect{Kind: proposal.EffectRules, Amount: rules})
	b.decide(proposal.NewEffect(proposal.EffectOutside,
		bank.AccountBody{Name: "Current", Unit: "euro", Kind: ledger.OwnerBank, Currency: "EUR"}))
	b.setRole(b.chi, member.Treasurer, false)
	return b
}

func (b *bankWorld) settle() {
	sync(b.ana, b.bo, b.chi)
	commitAll(b.ana, b.bo, b.chi)
}

func (b *bankWorld) decide(e proposal.Effect) {
	id := b.ana.decide([]*testDevice{b.bo, b.chi}, e)
	b.settle()
	noneFailed(b.t, b.ana.proposal(id))
}

func (b *bankWorld) setRole(who *testDevice, role string, on bool) {
	b.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: who.id(), Name: role, On: on})
}

// try signs an act and shares it, or expects it to be refused with code.
func (b *bankWorld) try(who *testDevice, code, kind string, body any) (id record.ID) {
	b.t.Helper()
	err := who.c.Try(who.device(), kind, record.MarshalFields(body))
	if code == "" && err != nil || code != "" && !reason.Is(err, code) {
		b.t.Fatalf("%s: got %v, want %q", who.who, err, code)
	}
	if code == "" {
		id = who.act(kind, record.MarshalFields(body))
		b.settle()
	}
	return id
}

func (b *bankWorld) book(who *testDevice, code string, lines ...bank.LineBody) {
	b.t.Helper()
	b.try(who, code, bank.KindBook, bank.BookBody{Account: b.account, Lines: lines})
}

func (b *bankWorld) post(lines ...bank.LineBody) {
	b.t.Helper()
	b.book(b.ana, "", lines...)
	b.book(b.bo, "", lines...)
}

func (b *bankWorld) state(who *testDevice, code string, day bank.Day, balance int64) {
	b.t.Helper()
	b.try(who, code, bank.KindBook, bank.BookBody{Account: b.account, Closing: bank.ClosingBody{Day: day, Balance: balance}})
}

func (b *bankWorld) has(owner record.ID, want int64) {
	b.t.Helper()
	l := b.ana.c.State().Ledger
	l.CheckZero()
	equal(b.t, "balance", l.Account(ledger.AccountKey{Unit: "euro", Owner: owner}).Balance, want)
}

func (b *bankWorld) row() bank.Account {
	a, _ := b.ana.c.State().Bank.Accounts.Get(b.account)
	return a
}

func bankLine(day bank.Day, amount int64, other record.ID) bank.LineBody {
	return bank.LineBody{Day: day, Amount: amount, N: 1, Other: other}
}

func TestBankLinesNeedTwoPeople(t *testing.T) {
	b := newBankWorld(t)
	topUp := bankLine(100, 50, b.chi.id())
	b.book(b.ana, "", topUp, topUp)
	phone := b.ana.addDevice("phone")
	phone.act(bank.KindBook, record.MarshalFields(bank.BookBody{Account: b.account, Lines: []bank.LineBody{topUp}}))
	b.ana.pull(phone)
	b.book(b.chi, "bank/not-treasurer", topUp)
	b.book(b.bo, "", bankLine(100, 50, b.bo.id()))
	b.has(b.account, 0)

	b.book(b.bo, "", topUp)
	b.post(bankLine(100, 50, b.bo.id())) // a posted line does not change
	b.has(b.chi.id(), 50)
	b.has(b.account, -50)
	equal(t, "waiting", b.row().Waiting, 0)

	b.setRole(b.bo, member.Treasurer, false)
	fee := bankLine(101, -500_000, b.treasury)
	b.book(b.chi, "bank/treasurer-first", fee)
	b.state(b.chi, "bank/treasurer-first", 101, 0)
	b.book(b.ana, "", fee)
	b.book(b.chi, "bank/treasurer-first", bankLine(101, -500_000, record.ID{}))
	b.setRole(b.bo, member.Auditor, true)
	b.book(b.bo, "bank/not-second-signer", fee)
	b.book(b.chi, "", fee)
	b.has(b.treasury, -500_000)
}

func TestConcurrentBankImportsPostOnce(t *testing.T) {
	b := newBankWorld(t)
	twin := bankLine(100, 50, b.chi.id())
	twin.N = 2
	body := record.MarshalFields(bank.BookBody{Account: b.account, Closing: bank.ClosingBody{Day: 100, Balance: 100},
		Lines: []bank.LineBody{bankLine(100, 50, b.chi.id()), twin}})
	for _, who := range []*testDevice{b.ana, b.bo, b.ana, b.bo} {
		who.act(bank.KindBook, body)
	}
	b.settle()
	same(b.ana, b.bo, b.chi)
	b.has(b.chi.id(), 100)
	equal(t, "reconciled", b.row().Reconciled, 100)
	equal(t, "problems", problems(b.ana.c.State()), "")
}

func TestBankLinesNeedValidCounterAccounts(t *testing.T) {
	b := newBankWorldIn(t, 3)
	b.book(b.ana, "bank/debits-person", bankLine(100, -1, b.chi.id()))
	b.book(b.ana, "bank/counter-account", bankLine(100, 1, b.account))
	b.book(b.ana, "bank/counter-account", bankLine(100, 1, record.ID{1}))
	b.book(b.ana, "bank/counter-account", bank.LineBody{Day: 100, Amount: 1, Other: b.chi.id()})
	b.book(b.ana, "bank/day-range", bankLine(bank.MaxDay+1, 1, b.treasury))
	b.book(b.ana, "amount/out-of-range", bankLine(100, -1<<63, b.treasury))
	b.book(b.ana, "bank/line-count", make([]bank.LineBody, bank.MaxLines+1)...)
	equal(t, "last day", bank.Day(bank.MaxDay).String(), "2199-12-31")
}

// TestBankReconciliationClosesDays has the rules that close reconciled days. See also
// [TestStatementsReconcileInAnyOrder].
func TestBankReconciliationClosesDays(t *testing.T) {
	b := newBankWorldIn(t, 2)
	b.post(bank.LineBody{Day: 99, Amount: 500, Other: b.treasury}, bankLine(100, 50, b.suspense),
		bankLine(120, 7, b.suspense))
	b.book(b.ana, "bank/day-closed", bankLine(99, 1, b.treasury))
	b.book(b.ana, "bank/day-closed", bank.LineBody{Day: 98, Amount: 1, Other: b.treasury})
	b.state(b.ana, "", 110, 550)
	equal(t, "reconciled by one signer", b.row().Reconciled, 0)
	b.state(b.ana, "", 110, 540)
	b.state(b.bo, "", 110, 540)
	equal(t, "reconciled with a line missing", b.row().Reconciled, 0)

	b.book(b.ana, "", bankLine(104, 3, b.suspense))
	b.post(bankLine(105, -10, b.treasury))
	equal(t, "reconciled with a line waiting", b.row().Reconciled, 0)
	b.book(b.bo, "", bankLine(104, 3, record.ID{}))
	equal(t, "reconciled", b.row().Reconciled, 110)
	b.book(b.ana, "bank/day-closed", bankLine(109, 1, b.treasury))
	b.book(b.ana, "", bankLine(110, 1, b.treasury))
}

func TestBankPayoutMustMatchRequest(t *testing.T) {
	b := newBankWorld(t)
	b.post(bankLine(100, 50, b.ana.id()))
	b.try(b.ana, "bank/payout-short", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 51})
	b.try(b.ana, "bank/no-account-in", bank.KindPayout, bank.PayoutBody{Unit: "hour", Amount: 1})
	declined := bank.DeclineBody{Payout: b.try(b.ana, "", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 50})}
	b.has(b.suspense, 50)
	b.try(b.ana, "bank/payout-decliner", bank.KindPayoutDecline, declined)
	b.try(b.chi, "bank/payout-decliner", bank.KindPayoutDecline, declined)
	b.try(b.bo, "", bank.KindPayoutDecline, declined)
	b.has(b.ana.id(), 50)

	transfer := bankLine(101, -31, b.suspense)
	transfer.Payout = b.try(b.ana, "", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 30})
	b.book(b.ana, "bank/payout-differs", transfer)
	transfer.Amount = -30
	b.post(transfer)
	b.try(b.bo, "bank/payout-unknown", bank.KindPayoutDecline, bank.DeclineBody{Payout: transfer.Payout})
	b.has(b.suspense, 0)
	b.has(b.account, -20)
}

func TestBankReassignsUnidentifiedLinesOnce(t *testing.T) {
	b := newBankWorld(t)
	b.post(bankLine(100, 60, b.suspense), bankLine(100, -5, b.suspense), bankLine(100, 7, b.treasury))
	b.state(b.ana, "", 110, 62)
	b.state(b.bo, "", 110, 62)
	reassign := func(amount int64, other record.ID) bank.LineBody {
		l := bankLine(100, amount, other)
		l.Reassign = true
		return l
	}
	b.book(b.ana, "bank/counter-account", reassign(-5, b.account))
	b.book(b.ana, "bank/in-suspense", reassign(60, b.suspense))
	b.book(b.ana, "", reassign(60, b.chi.id()), reassign(60, b.chi.id()))
	b.book(b.bo, "", reassign(60, record.ID{}))
	b.book(b.bo, "", reassign(60, b.chi.id()))
	b.has(b.suspense, 55)

	b.book(b.ana, "", reassign(60, b.chi.id()))
	b.post(reassign(-5, b.treasury), reassign(60, b.bo.id()), reassign(7, b.bo.id()), reassign(8, b.bo.id()))
	b.has(b.chi.id(), 60)
	b.has(b.bo.id(), 0)
	b.has(b.treasury, 2)
	b.has(b.suspense, 0)
	b.has(b.account, -62)
	equal(t, "reconciled", b.row().Reconciled, 110)
	equal(t, "waiting reassignments", b.ana.c.State().Bank.Reassigning.Len(), 0)

	transfer := bankLine(120, -30, b.suspense)
	b.post(transfer)
	transfer.Reassign, transfer.Payout = true, record.ID{1}
	b.book(b.ana, "bank/payout-unknown", transfer)
	transfer.Payout = b.try(b.chi, "", bank.KindPayout, bank.PayoutBody{Unit: "euro", Amount: 30})
	b.setRole(b.bo, member.Treasurer, false)
	b.book(b.bo, "bank/treasurer-first", transfer)
	b.post(transfer)
	equal(t, "open payouts", b.ana.c.State().Bank.Payouts.Len(), 0)
	transfer.Other, transfer.Payout = b.treasury, record.ID{}
	b.post(transfer)
	b.has(b.suspense, 0)
	same(b.ana, b.bo, b.chi)
}
