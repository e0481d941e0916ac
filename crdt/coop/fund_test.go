package coop_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
)

// fundCoop is a co-op under rules 2 whose founders are all treasurers. Its methods keep their desks in sync.
type fundCoop struct {
	t                 *testing.T
	w                 *world
	desks             []*testDevice
	ana, bo, chi, dee *testDevice
}

func newFundCoop(t *testing.T) fundCoop {
	w, desks := foundUpgraded(t, "Ana", "Bo", "Chi", "Dee")
	return fundCoop{t, w, slices.Clone(desks), desks[0], desks[1], desks[2], desks[3]}
}

func (c fundCoop) decide(effects ...proposal.Effect) {
	c.t.Helper()
	noneFailed(c.t, c.ana.proposal(c.ana.decide(c.desks[1:], effects...)))
	commitAll(c.desks...)
}

func (c fundCoop) mustApply(d *testDevice, kind string, body any) record.ID {
	c.t.Helper()
	id := d.pull(c.desks...).act(kind, record.MarshalFields(body))
	sync(c.desks...)
	return id
}

func (c fundCoop) fails(d *testDevice, code, kind string, body any) {
	c.t.Helper()
	d.pull(c.desks...)
	refuse(c.t, errorText(d.c.Trial(d.device()).Apply(record.ID{1}, kind, record.MarshalFields(body))), code)
}

func (c fundCoop) balances(want map[record.ID]int64) {
	c.t.Helper()
	for owner, balance := range want {
		equal(c.t, "balance of "+owner.Short(), c.ana.balance(owner), balance)
	}
	c.ana.c.State().Ledger.CheckZero()
}

func (c fundCoop) claimStatus(id record.ID) fund.Status {
	claim, _ := c.ana.c.State().Funds.Claims.Get(id)
	return claim.Status
}

func (c fundCoop) leaves(d *testDevice) {
	sync(c.desks...)
	others := slices.DeleteFunc(slices.Clone(d.c.People().Tellers), func(k record.Key) bool { return k == d.device() })
	c.decide(proposal.Effect{Kind: proposal.EffectTellers, Keys: others})
	d.pull(c.desks...).act(member.KindLeave, nil)
	sync(c.desks...)
}

func claimOf(amount int64) fund.ClaimBody {
	return fund.ClaimBody{Unit: "hour", Amount: amount, Text: "Bin bags"}
}

func yesTo(id record.ID) fund.AnswerBody { return fund.AnswerBody{ID: id, Yes: true} }

func grant(name string, amount int64) proposal.Effect {
	return proposal.NewEffect(proposal.EffectFund, fund.FundBody{Name: name, Unit: "hour", Amount: amount})
}

func noLongerTreasurer(d *testDevice) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectOffice, Member: d.id(), Name: member.Treasurer}
}

func TestExpenseIsPaidOnceApproved(t *testing.T) {
	c := newFundCoop(t)
	b := claimOf(1200)
	b.Payee = c.bo.id()
	id := c.mustApply(c.ana, fund.KindClaim, b)
	c.fails(c.ana, "expense/own", fund.KindClaimAnswer, yesTo(id))
	c.fails(c.bo, "expense/own", fund.KindClaimAnswer, yesTo(id))
	c.fails(c.ana.addDevice("phone"), "expense/own", fund.KindClaimAnswer, yesTo(id))
	c.fails(c.bo, "expense/not-claimant", fund.KindClaimCancel, fund.NameBody{ID: id})
	c.mustApply(c.chi, fund.KindClaimAnswer, yesTo(id))
	c.fails(c.chi.addDevice("tablet"), "expense/approved-before", fund.KindClaimAnswer, yesTo(id))
	equal(t, "status after one approval", c.claimStatus(id), fund.Open)
	c.mustApply(c.dee, fund.KindClaimAnswer, yesTo(id))
	c.balances(map[record.ID]int64{c.w.id: -1200, c.bo.id(): 1200, c.ana.id(): 0})
	c.fails(c.ana, "expense/paid", fund.KindClaimCancel, fund.NameBody{ID: id})

	refused := c.mustApply(c.ana, fund.KindClaim, claimOf(100))
	c.mustApply(c.bo, fund.KindClaimAnswer, fund.AnswerBody{ID: refused, Note: "No receipt"})
	c.mustApply(c.chi, fund.KindClaimAnswer, yesTo(refused))
	c.mustApply(c.dee, fund.KindClaimAnswer, yesTo(refused))
	equal(t, "status despite a refusal", c.claimStatus(refused), fund.Open)
	c.mustApply(c.bo, fund.KindClaimAnswer, yesTo(refused))
	equal(t, "status once the refusal is replaced", c.claimStatus(refused), fund.Paid)

	withdrawn := c.mustApply(c.ana, fund.KindClaim, claimOf(100))
	c.mustApply(c.ana, fund.KindClaimCancel, fund.NameBody{ID: withdrawn})
	c.fails(c.bo, "expense/cancelled", fund.KindClaimAnswer, yesTo(withdrawn))
}

func TestExpenseNeedsEligibleApprovers(t *testing.T) {
	c := newFundCoop(t)
	id := c.mustApply(c.ana, fund.KindClaim, claimOf(100))
	c.mustApply(c.dee, fund.KindClaimAnswer, yesTo(id))
	c.decide(noLongerTreasurer(c.dee))
	c.fails(c.dee, "expense/not-treasurer", fund.KindClaimAnswer, yesTo(id))
	c.mustApply(c.bo, fund.KindClaimAnswer, yesTo(id))
	equal(t, "status with a former treasurer's approval", c.claimStatus(id), fund.Open)

	c.decide(noLongerTreasurer(c.chi)) // too few treasurers remain for Ana's claims
	c.fails(c.ana.join("Eve"), "expense/not-member", fund.KindClaimAnswer, yesTo(id))
	c.mustApply(c.dee, fund.KindClaimAnswer, yesTo(id))
	equal(t, "status once any member counts", c.claimStatus(id), fund.Paid)

	for founders, want := range map[int]fund.Status{1: fund.Open, 2: fund.Paid} {
		_, desks := foundUpgraded(t, []string{"Ana", "Bo"}[:founders]...)
		small := fundCoop{t: t, desks: slices.Clone(desks), ana: desks[0]}
		id := small.mustApply(desks[0], fund.KindClaim, claimOf(100))
		last := desks[founders-1]
		last.write(fund.KindClaimAnswer, record.MarshalFields(yesTo(id)))
		small.ana.pull(last)
		equal(t, fmt.Sprint("status among ", founders), small.claimStatus(id), want)
	}
}

func TestExpenseApprovedInTwoPartitionsIsPaidOnce(t *testing.T) {
	c := newFundCoop(t)
	id := c.mustApply(c.ana, fund.KindClaim, claimOf(700))
	c.mustApply(c.bo, fund.KindClaimAnswer, yesTo(id))
	for _, d := range []*testDevice{c.chi, c.dee} {
		d.act(fund.KindClaimAnswer, record.MarshalFields(yesTo(id)))
		equal(t, "balance in a partition", d.balance(c.ana.id()), 700)
	}
	commitAll(c.desks...)
	same(c.desks...)
	c.balances(map[record.ID]int64{c.w.id: -700, c.ana.id(): 700})
}

func TestExpenseClaimsAreLimited(t *testing.T) {
	c := newFundCoop(t)
	c.decide(grant("Garden", 300), grant("garden", 200))
	garden := ledger.FundID("Garden")
	c.balances(map[record.ID]int64{c.w.id: -500, garden: 500})
	approve := func(b fund.ClaimBody) record.ID {
		id := c.mustApply(c.ana, fund.KindClaim, b)
		c.mustApply(c.bo, fund.KindClaimAnswer, yesTo(id))
		c.mustApply(c.chi, fund.KindClaimAnswer, yesTo(id))
		return id
	}
	b := claimOf(501)
	b.Fund = garden
	id := approve(b)
	c.fails(c.chi, "expense/short", fund.KindClaimAnswer, yesTo(id))
	c.dee.pay(garden, 1)
	c.mustApply(c.chi, fund.KindClaimAnswer, yesTo(id))
	c.balances(map[record.ID]int64{garden: 0, c.ana.id(): 501})
	equal(t, "a claim beyond the treasury's limit", c.claimStatus(approve(claimOf(9501))), fund.Open)
	equal(t, "a claim up to it", c.claimStatus(approve(claimOf(9500))), fund.Paid)

	for code, change := range map[string]func(*fund.ClaimBody){
		"expense/too-large":     func(b *fund.ClaimBody) { b.Amount = 10001 },
		"amount/out-of-range":   func(b *fund.ClaimBody) { b.Amount = -1 },
		"fund/no-note":          func(b *fund.ClaimBody) { b.Text = "" },
		"fund/none":             func(b *fund.ClaimBody) { b.Fund = c.bo.id() },
		"expense/payee":         func(b *fund.ClaimBody) { b.Payee = garden },
		"expense/many-receipts": func(b *fund.ClaimBody) { b.Receipts = slices.Repeat([]string{"x"}, 11) },
		"photo/":                func(b *fund.ClaimBody) { b.Receipts = []string{"x"} },
	} {
		b := claimOf(1)
		change(&b)
		c.fails(c.ana, code, fund.KindClaim, b)
	}
	for range fund.MaxOpenClaims {
		id = c.dee.act(fund.KindClaim, record.MarshalFields(claimOf(1)))
	}
	c.fails(c.dee, "expense/many-open", fund.KindClaim, claimOf(1))
	c.leaves(c.dee)
	equal(t, "a leaver's claim", c.claimStatus(id), fund.Cancelled)
}

func TestBudgetRoundFundsPledgedProjects(t *testing.T) {
	c := newFundCoop(t)
	end, pot := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC), ledger.FundID("Projects")
	open := proposal.NewEffect(proposal.EffectRound,
		fund.RoundBody{Fund: pot, Unit: "hour", Amount: 1002, ClosesAt: end.UnixMilli(), Title: "Spring"})
	refuse(t, errorText(c.ana.c.TryEffects([]proposal.Effect{grant("Projects", 1001), open})[1]), "round/short")
	c.decide(grant("Projects", 1100), open)
	round := slices.Collect(c.ana.c.State().Funds.OpenRounds())[0]
	var allowances []int64
	for _, a := range c.ana.c.State().Funds.AllowancesOf(round.ID) {
		allowances = append(allowances, a.Amount)
	}
	equalSlices(t, "allowances", slices.Sorted(slices.Values(allowances)), []int64{250, 250, 251, 251})
	equal(t, "left for claims", c.ana.c.State().FundsEnv().Spendable(round.Account()), 98)

	project := func(title string, target int64) fund.ProjectBody {
		return fund.ProjectBody{Round: round.ID, Title: title, Target: target}
	}
	pledging := func(pledges ...fund.Pledge) fund.PledgeBody {
		return fund.PledgeBody{Round: round.ID, Pledges: pledges}
	}
	to := func(project record.ID, amount int64) fund.Pledge {
		return fund.Pledge{Project: project, Amount: amount}
	}
	bench := c.mustApply(c.ana, fund.KindProject, project("Bench", 300))
	shed := c.mustApply(c.bo, fund.KindProject, project("Shed", 200))
	hose := c.mustApply(c.bo, fund.KindProject, project("Hose", 50))
	c.fails(c.chi, "round/title-taken", fund.KindProject, project("bench", 1))
	c.fails(c.chi, "round/target", fund.KindProject, project("Barn", 1003))
	c.fails(c.ana.join("Eve"), "round/no-allowance", fund.KindPledge, pledging())
	c.fails(c.ana, "round/over-allowance", fund.KindPledge, pledging(to(bench, 200), to(shed, 52)))
	c.fails(c.ana, "round/project-twice", fund.KindPledge, pledging(to(bench, 1), to(bench, 1)))
	c.fails(c.ana, "amount/out-of-range", fund.KindPledge, pledging(to(bench, 500), to(shed, -400)))
	c.fails(c.ana, "round/no-project", fund.KindPledge, pledging(to(round.ID, 1)))
	c.mustApply(c.ana, fund.KindPledge, pledging(to(shed, 250)))
	c.mustApply(c.ana, fund.KindPledge, pledging(to(bench, 200), to(hose, 50)))
	c.mustApply(c.bo, fund.KindPledge, pledging(to(bench, 150)))
	c.mustApply(c.chi, fund.KindPledge, pledging(to(shed, 199)))
	c.mustApply(c.dee, fund.KindPledge, pledging(to(shed, 250)))
	commitAll(c.desks...)

	if due, next := c.ana.c.Due(c.ana.device(), end.Add(-time.Second)); len(due) != 0 || !next.Equal(end) {
		t.Errorf("before the end, %d records are due, and the next at %v", len(due), next)
	}
	c.leaves(c.dee)
	for i, d := range c.desks[:2] {
		equal(t, fmt.Sprint("reserved after ", i, " tellers"), d.c.State().Ledger.Account(round.Account()).Reserved, 1002)
		due, _ := d.c.Due(d.device(), end)
		d.act(due[0].Kind, due[0].Body)
		sync(c.desks...)
	}
	s, funds := c.ana.c.State(), map[string]record.ID{}
	for p := range s.Funds.ProjectsOf(round.ID) {
		funds[p.Title] = p.Fund
	}
	c.balances(map[record.ID]int64{pot: 750, funds["Bench"]: 300, funds["Hose"]: 50})
	equal(t, "the fund of a project that lost a leaver's pledge", funds["Shed"], record.ID{})
	equal(t, "reserved after closing", s.Ledger.Account(round.Account()).Reserved, 0)
	c.fails(c.ana, "round/closed", fund.KindPledge, pledging())
	b := claimOf(300)
	b.Fund = funds["Bench"]
	c.mustApply(c.ana, fund.KindClaim, b)
}

func TestBillMakesAllRequestsOrNone(t *testing.T) {
	c := newFundCoop(t)
	c.decide(noLongerTreasurer(c.dee))
	b := fund.BillBody{Unit: "hour", Note: "Party", To: c.w.id, Source: record.ID{9}, Lines: []fund.BillLine{
		{From: c.ana.id(), Amount: 100}, {From: c.bo.id(), Amount: 250, Note: "With a guest"},
	}}
	c.fails(c.dee, "bill/not-treasurer", fund.KindBill, b)
	id := c.mustApply(c.ana, fund.KindBill, b)
	c.fails(c.bo, "batch/repeated", fund.KindBill, b)
	c.bo.act(ledger.KindTransfer, record.Marshal(ledger.TransferBody{
		To: c.w.id, Unit: "hour", Amount: 250, Request: fund.RequestID(id, c.bo.id()),
	}))
	c.ana.pull(c.bo).act(ledger.KindCancel, answer(fund.RequestID(id, c.ana.id())))
	c.balances(map[record.ID]int64{c.w.id: 250, c.bo.id(): -250})

	b.Source = record.ID{}
	b.Lines = append(b.Lines, b.Lines[1])
	refuse(t, c.ana.problem(c.ana.write(fund.KindBill, record.MarshalFields(b))), "bill/person-twice")
	equal(t, "requests left by a rejected bill", len(c.ana.c.State().Ledger.Pending(c.w.id)), 0)
	b.To = c.chi.id()
	c.fails(c.ana, "fund/none", fund.KindBill, b)
	b.To = record.ID{}
	c.fails(c.ana, "payment/to-oneself", fund.KindBill, b)
}

func journalOf(legs ...fund.Leg) fund.JournalBody { return fund.JournalBody{Note: "Trip", Legs: legs} }

func legOf(from, to record.ID, amount int64) fund.Leg {
	return fund.Leg{From: from, To: to, Unit: "hour", Amount: amount}
}

func TestJournalEntryNeedsConsent(t *testing.T) {
	c := newFundCoop(t)
	ana, bo, chi, dee := c.ana.id(), c.bo.id(), c.chi.id(), c.dee.id()
	c.fails(c.ana, "journal/from-fund", fund.KindJournal, journalOf(legOf(c.w.id, ana, 1)))
	c.fails(c.ana, ledger.Short, fund.KindJournal, journalOf(legOf(ana, bo, 5001), legOf(bo, chi, 1)))

	ring := c.mustApply(c.ana, fund.KindJournal, journalOf(legOf(ana, bo, 9000), legOf(bo, chi, 8000), legOf(chi, ana, 7000)))
	c.fails(c.dee, "journal/not-payer", fund.KindJournalAnswer, yesTo(ring))
	c.fails(c.dee, "journal/not-payer", fund.KindJournalAnswer, fund.AnswerBody{ID: ring})
	c.mustApply(c.bo, fund.KindJournalAnswer, yesTo(ring))
	c.balances(map[record.ID]int64{ana: 0, bo: 0})
	spent := c.ana.pay(dee, 3001)
	c.fails(c.chi, ledger.Short, fund.KindJournalAnswer, yesTo(ring))
	c.ana.act(ledger.KindCancel, answer(spent))
	c.mustApply(c.chi, fund.KindJournalAnswer, yesTo(ring))
	c.balances(map[record.ID]int64{ana: -2000, bo: 1000, chi: 1000})
	c.fails(c.bo, "journal/posted", fund.KindJournalAnswer, yesTo(ring))

	b := journalOf(legOf(bo, ana, 1000), legOf(chi, ana, 1000))
	b.Source = record.ID{9}
	declined := c.mustApply(c.ana, fund.KindJournal, b)
	c.fails(c.ana, "batch/repeated", fund.KindJournal, b)
	c.mustApply(c.bo, fund.KindJournalAnswer, fund.AnswerBody{ID: declined})
	c.fails(c.chi, "journal/ended", fund.KindJournalAnswer, yesTo(declined))

	c.decide(
		proposal.NewEffect(proposal.EffectLevy, period.LevyBody{Name: "Fee", Unit: "hour", Kind: "trade", Rate: 10_000}),
		proposal.Effect{Kind: proposal.EffectBylaw, Name: member.MaxBalance + "/hour", Amount: 15})
	c.fails(c.ana, "ledger/max-balance", fund.KindJournal, journalOf(legOf(ana, bo, 501)))
	levied := c.mustApply(c.bo, fund.KindJournal, b)
	c.mustApply(c.chi, fund.KindJournalAnswer, yesTo(levied))
	c.balances(map[record.ID]int64{ana: 0, bo: -10, chi: -10, c.w.id: 20})

	abandoned := c.mustApply(c.ana, fund.KindJournal, journalOf(legOf(bo, dee, 1)))
	c.leaves(c.dee)
	c.fails(c.bo, "journal/ended", fund.KindJournalAnswer, yesTo(abandoned))
}

func TestJournalEntryMovesMoneyFromSuspense(t *testing.T) {
	c := newFundCoop(t)
	c.decide(noLongerTreasurer(c.dee), proposal.NewEffect(proposal.EffectOutside,
		bank.AccountBody{Name: "Till", Unit: "hour", Kind: ledger.OwnerCash, Currency: "EUR"}))
	suspense := bank.SuspenseID(c.w.id)
	c.ana.pay(suspense, 500)
	c.fails(c.ana, "journal/account", fund.KindJournal, journalOf(legOf(bank.AccountID(c.w.id, "Till"), suspense, 1)))
	id := c.mustApply(c.ana, fund.KindJournal, journalOf(legOf(suspense, c.dee.id(), 500)))
	c.fails(c.ana, "journal/accepted-before", fund.KindJournalAnswer, yesTo(id))
	c.fails(c.dee, "journal/not-payer", fund.KindJournalAnswer, yesTo(id))
	c.mustApply(c.bo, fund.KindJournalAnswer, yesTo(id))
	c.balances(map[record.ID]int64{suspense: 0, c.dee.id(): 500})
	id = c.mustApply(c.ana, fund.KindJournal, journalOf(legOf(suspense, c.dee.id(), 1)))
	c.fails(c.bo, ledger.Short, fund.KindJournalAnswer, yesTo(id))
}

// TestRandomFundOperationsKeepLimits lets members write sensible and senseless acts while apart. They must converge,
// and no account may exceed its limit.
func TestRandomFundOperationsKeepLimits(t *testing.T) {
	tier.Long(t)
	c, random := newFundCoop(t), rand.New(rand.NewPCG(28, 3))
	pot := ledger.FundID("Pot")
	c.decide(grant("Pot", 6000), proposal.NewEffect(proposal.EffectRound,
		fund.RoundBody{Fund: pot, Unit: "hour", Amount: 4000, ClosesAt: 1, Title: "Spring"}))
	round := slices.Collect(c.ana.c.State().Funds.OpenRounds())[0].ID
	owners := []record.ID{c.ana.id(), c.bo.id(), c.chi.id(), c.dee.id(), pot, {}}
	made := map[string][]record.ID{}
	owner := func() record.ID { return owners[random.IntN(len(owners))] }
	amount := func() int64 { return random.Int64N(2000) - 50 }
	latest := func(kind string) record.ID {
		ids := append([]record.ID{{}}, made[kind]...)
		return ids[max(0, len(ids)-1-random.IntN(3))]
	}
	for i := range 240 {
		kind, body := fund.KindClaimAnswer, any(fund.AnswerBody{ID: latest(fund.KindClaim), Yes: random.IntN(9) > 0})
		switch random.IntN(10) {
		case 0:
			kind, body = fund.KindClaim, fund.ClaimBody{Unit: "hour", Amount: amount(), Fund: owners[4+i%2], Text: "x"}
		case 1:
			kind, body = fund.KindJournal, journalOf(legOf(owner(), owner(), amount()), legOf(owner(), owner(), amount()))
		case 2, 3:
			kind, body = fund.KindJournalAnswer, yesTo(latest(fund.KindJournal))
		case 4:
			kind, body = fund.KindProject, fund.ProjectBody{Round: round, Title: fmt.Sprint("P", i), Target: amount() / 4}
		case 5:
			kind, body = fund.KindPledge, fund.PledgeBody{
				Round: round, Pledges: []fund.Pledge{{Project: latest(fund.KindProject), Amount: amount()}},
			}
		case 6:
			if i > 160 {
				kind, body = fund.KindRoundClose, fund.NameBody{ID: round}
			}
		}
		d := c.desks[random.IntN(4)].pull(c.desks[random.IntN(4)], c.desks[random.IntN(4)])
		if id := d.write(kind, record.MarshalFields(body)); d.problem(id) == "" {
			made[kind] = append(made[kind], id)
		}
		s, reserved := d.c.State(), int64(0)
		for _, n := range s.Funds.Reservations() {
			reserved += n
		}
		s.Ledger.CheckZero()
		for k, a := range s.Ledger.Accounts.All() {
			if reserved -= a.Reserved; k.Owner != c.w.id && s.Ledger.Available(s.People, k) < 0 || a.Balance < -10000 {
				t.Fatalf("act %d overdrew an account: %+v", i, a)
			}
		}
		equal(t, "reservations that nothing explains", reserved, 0)
		if i%20 == 0 {
			commitAll(c.desks...)
		}
	}
	commitAll(c.desks...)
	same(c.desks...)
	labels := map[string]bool{}
	for _, label := range c.ana.c.State().Ledger.Labels.All() {
		labels[label] = true
	}
	equal(t, "kinds of payments that occurred", len(labels), 4)
}
