package allapi_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/banking"
	"coop/node/service/books"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/sync/replica"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// mourners is a co-op of Ana, who is its teller and treasurer, Bo, Eli and perhaps others.
type mourners struct {
	bookkeeping
	eli    banker
	living []*nodetest.House // all but Eli
	all    []*nodetest.House
}

func newMourners(t *testing.T, rules int64, others ...string) mourners {
	t.Parallel()
	street, ana, rest := nodetest.OnRules(t, rules, append([]string{"Eli", "Bo"}, others...)...)
	join := func(h *nodetest.House) banker {
		return banker{h, t, api.Direct(allapi.New(h.Node, words.English, api.Process{})), street}
	}
	living := append([]*nodetest.House{ana}, rest[1:]...)
	return mourners{bookkeeping{join(ana), join(rest[1])}, join(rest[0]), living, append(slices.Clone(living), rest[0])}
}

func (m mourners) sync() { nodetest.AwaitSame(m.all...) }

// carry has everyone vote for a proposal that passes at once.
func (m mourners) carry(cmd command.Command) {
	id := m.ana.Does(cmd)
	for _, h := range m.all {
		h.Votes(id, proposal.Yes)
	}
	m.sync()
}

func (m mourners) carryEffects(effects ...string) {
	m.carry(decide.OpenProposal{Title: "Let us", Effects: effects})
}

// chargeDuesOnce starts dues of 6.00 and closes the first period.
func (m mourners) chargeDuesOnce() {
	m.carryEffects("levy:Dues,dues,6 euro")
	const months = 2 // so that today is never the period's last day
	m.carry(books.ProposePeriods{Title: "Periods", First: m.ana.See().Today().String()[:7], Months: months})
	m.chargeDues()
	m.sync()
}

// topUp has Ana enter a top-up, and Bo confirm it.
func (m mourners) topUp(who, amount string) {
	m.ana.Does(banking.EnterBankLine{Account: "Current", Amount: amount, Other: who})
	m.sync()
	m.bo.confirmAll(m.ana)
	m.sync()
}

func (m mourners) elisEntry() peopleapi.Member {
	return askBank(m.ana, peopleapi.MemberRoute, api.WhoRequest{Who: "Eli"})
}

func (m mourners) elisBalance() int64 {
	return m.ana.See().State.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: m.elisEntry().ID}).Balance
}

// openEffects lists the kinds of effects of the open proposals.
func (m mourners) openEffects() (kinds []string) {
	for _, p := range m.ana.See().OpenProposals() {
		for _, e := range p.Effects {
			kinds = append(kinds, e.Kind)
		}
	}
	slices.Sort(kinds)
	return kinds
}

func (b banker) wantTask(kind view.TaskKind, want bool) {
	b.t.Helper()
	if b.hasTask(kind) != want {
		b.t.Errorf("whether %s has the task %s: got %v", b.See().Me.Name, kind, !want)
	}
}

var eliDied = people.RecordDeparture{Who: "Eli", Cause: "died"}

func TestOneVoteEndsAMembershipFromItsDay(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, member.Rules, "Cy")
	m.chargeDuesOnce()
	m.eli.Does(payments.ClaimExpense{Amount: "9", Note: "Stamps"})
	m.sync()
	m.eli.Close()
	today := m.ana.See().Today()
	for _, day := range []string{(today + 1).String(), (today - member.MaxDepartureDays - 1).String()} {
		m.ana.Refuses(people.RecordDeparture{Who: "Eli", Cause: "died", Day: day}, "departure/day")
		m.ana.Refuses(decide.OpenProposal{Title: "Eli", Effects: []string{"departed:Eli,died," + day}}, "departure/day")
	}
	m.ana.Refuses(people.RecordDeparture{Who: "Eli"}, "departure/cause")
	m.ana.Refuses(people.RecordDeparture{Who: "Ana", Cause: "resigned"}, "departure/own")

	day := (today - 2).String()
	id := m.ana.Does(people.RecordDeparture{Who: "Eli", Cause: "died", Day: day})
	m.wantBilled("the votes", m.openEffects(), "[end-membership]")
	m.ana.Refuses(eliDied, "departure/under-vote")
	var cautions []string
	for _, why := range service.Cautions(m.ana.See(), *m.ana.See().OpenProposals()[0]) {
		cautions = append(cautions, why.Code)
	}
	m.wantBilled("the cautions of "+id.Short(), cautions, "[caution/dues-return caution/departure-claim]")

	nodetest.PassAtDeadline(m.living...)
	eli := m.elisEntry()
	m.wantBilled("Eli", fmt.Sprint(eli.Standing, " ", eli.Cause, " ", eli.Departed), "left died "+day)
	m.wantBilled("his balance", m.elisBalance(), "0")
	register := askBank(m.ana, peopleapi.RegisterRoute, peopleapi.RegisterRequest{}).People
	m.wantBilled("the day in the register", register[len(register)-1].Departed, day)
	leaver := askBank(m.ana, booksapi.LeaversRoute, api.Nothing{}).Leavers[0]
	m.wantBilled("the day among former members", leaver.Departed, day)
	m.wantBilled("his missed dues", leaver.MissedDues, "[]")
	if len(leaver.Claims) != 1 || !leaver.Claims[0].Cancelled {
		t.Errorf("his claims are %+v, want the one that was cancelled", leaver.Claims)
	}
	m.ana.Refuses(people.ReturnDues{Who: "Eli"}, "departure/no-dues")
	m.bo.wantTask(people.TaskDepartureUndone, false)
}

func TestSmallCoopEndsAMembershipInTwoVotes(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, member.Rules)
	m.carry(banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN})
	m.carryEffects("office:Eli,treasurer", "bylaw:credit-limit/euro=50")
	m.ana.street.Part(m.eli.House)
	m.eli.Does(payments.Pay{Who: "Bo", Amount: "1"})
	day := m.ana.See().Today().String()
	id := m.ana.Does(eliDied)
	m.wantBilled("the first vote", m.openEffects(), "[departed]")
	rule := askBank(m.ana, decideapi.ProposalRoute, api.IDRequest{ID: id.String()}).Result.Summary.Text
	if !strings.Contains(rule, "cannot pass before the deadline") {
		t.Errorf("the vote promises an early end: %s", rule)
	}
	nodetest.PassAtDeadline(m.living...) // Ana does not wait for Eli

	m.eli.Sleep(31 * 24 * time.Hour)
	m.ana.street.Meet(m.all...)
	m.sync()
	eli := m.elisEntry()
	m.wantBilled("Eli after his old payment", fmt.Sprint(eli.Cause, eli.Offices, eli.RolesSetAside), "died[] [treasurer]")
	m.topUp("Ana", "20")
	m.wantBilled("the bank after Bo's signature", askBank(m.ana, booksapi.BankRoute, api.Nothing{}).Accounts[0].Balance, "20.00")

	m.bo.wantTask(people.TaskEndMembership, true)
	m.bo.Does(people.RecordDeparture{Who: "Eli"})
	m.bo.wantTask(people.TaskEndMembership, false)
	m.eli.Close()
	nodetest.PassAtDeadline(m.living...)
	eli = m.elisEntry()
	m.wantBilled("Eli", fmt.Sprint(eli.Standing, " ", eli.Cause, " ", eli.Departed), "left died "+day)
}

// wantCaution checks the only caution about a proposal with one effect on Eli, and its amount.
func (m mourners) wantCaution(kind string, day bank.Day, code string, amount int64) {
	m.ana.t.Helper()
	eli := m.elisEntry().ID
	e := proposal.Effect{Kind: kind, Member: eli, Name: member.ChangeResigned, Amount: int64(day)}
	got := service.Cautions(m.ana.See(), proposal.Proposal{Status: proposal.StatusOpen, Effects: []proposal.Effect{e}})
	want := reason.New(code, eli, reason.Amount{N: amount, Unit: "euro"}, day.String())
	if len(got) != 1 || !got[0].Equal(*want) {
		m.ana.t.Errorf("the cautions are %v, want %v", got, want)
	}
}

func TestDuesOfAResignationFollowItsPreviewAndSurviveLeaving(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, member.Rules)
	m.chargeDuesOnce()
	m.eli.Does(people.SaveProfile{Skills: new("Beekeeping")})
	m.eli.Does(people.SavePrivateDetails{Address: new("14 Alder Row")})
	m.sync()
	today := m.ana.See().Today()
	recordResignation := func() {
		m.ana.Does(people.RecordDeparture{Who: "Eli", Cause: "resigned", Day: today.String()})
		m.sync()
		id := m.ana.See().OpenProposals()[0].ID
		for _, h := range m.living {
			h.Votes(id, proposal.Yes)
		}
		nodetest.AwaitDeadlines(m.all...)
		m.wantBilled("Eli's balance", m.elisBalance(), "0")
	}
	recordResignation()
	m.wantCaution(proposal.EffectEndMembership, today+100, "caution/dues-again", 600)

	m.eli.Does(people.Stay{})
	m.sync()
	m.wantCaution(proposal.EffectDeparted, today, "caution/dues-return", 600)
	recordResignation()

	m.eli.Does(people.Leave{Coop: m.eli.See().State.People.Name, EraseProfile: true})
	m.ana.Await("that Eli has left", func(v *view.View) bool { return v.State.Committed.People.Removals > 0 })
	m.wantBilled("his balance after leaving", m.elisBalance(), "0")
	m.wantBilled("the day of his departure", m.elisEntry().Departed, today.String())
}

func TestDepartingDeviceSignsNoAct(t *testing.T) {
	tier.Long(t)
	for _, rules := range []int64{8, member.Rules} {
		t.Run(fmt.Sprint("rules ", rules), func(t *testing.T) {
			m := newMourners(t, rules)
			m.carryEffects("office:Eli,sponsor", "bylaw:credit-limit/euro=50")
			code := m.eli.Code(0)
			payment := m.bo.Does(payments.Pay{Who: "Eli", Amount: "1"})
			m.sync()
			id := m.ana.Does(decide.OpenProposal{Title: "Eli", Effects: []string{"departed:Eli,died"}})
			m.sync()
			stirred := m.eli.See().Me.Stirred
			m.eli.Refuses(payments.Accept{Payment: payment.String()}, replica.Departing)
			m.eli.Refuses(decide.Vote{Proposal: id.String(), Option: "no"}, replica.Departing)

			zoe := nodetest.Join(t, m.ana.street, code, "Zoe")
			m.ana.street.Meet(m.eli.House, zoe)
			m.eli.Await("Zoe's request", func(v *view.View) bool { return len(v.Joins) == 1 })
			zoe.Close()
			m.wantBilled("Eli's tasks", len(askBank(m.eli, allapi.StatusRoute, allapi.StatusRequest{}).Tasks), "1")
			for _, h := range m.living {
				h.Votes(id, proposal.Yes)
			}
			nodetest.AwaitDeadlines(m.all...)
			m.wantBilled("Eli's last act", m.eli.See().Me.Stirred, fmt.Sprint(stirred))
			m.wantBilled("the cause", m.elisEntry().Cause, "died")
			m.eli.Refuses(payments.Accept{Payment: payment.String()}, replica.Departing)

			m.bo.Refuses(people.Stay{}, "departure/none")
			m.eli.Does(people.Stay{})
			m.eli.Does(payments.Accept{Payment: payment.String()})
			m.sync()
			m.wantBilled("Eli", fmt.Sprint(m.elisEntry().Standing, m.elisEntry().Offices), "member[sponsor]")
			m.ana.wantTask(people.TaskDepartureUndone, true)
			m.bo.wantTask(people.TaskDepartureUndone, true)
			m.bo.Does(eliDied)
			m.bo.wantTask(people.TaskDepartureUndone, false)
		})
	}
}

func TestSuspendedMemberCanStopTheVoteOnTheirDeath(t *testing.T) {
	tier.Long(t)
	for _, rules := range []int64{8, member.Rules} {
		t.Run(fmt.Sprint("rules ", rules), func(t *testing.T) {
			m := newMourners(t, rules, "Cy")
			nodetest.Decide([]string{"suspend:Eli,90"}, m.living...)
			nodetest.AwaitDeadlines(m.all...)
			id := m.ana.Does(eliDied)
			m.sync()
			m.eli.Does(people.Stay{})
			m.sync()
			m.eli.wantTask(people.TaskDeparting, false)
			m.bo.wantTask(people.TaskDepartureUndone, true)
			p := askBank(m.ana, decideapi.ProposalRoute, api.IDRequest{ID: id.String()})
			if rules > 8 && (p.Result.Cause == nil || p.Result.Cause.Code != "ending/still-member") {
				t.Errorf("the vote is %s because of %v", p.Status, p.Result.Cause)
			}
		})
	}
}

func TestDepartingSoleTellerStillClosesVotes(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, member.Rules, "Cy")
	id := m.bo.Does(decide.OpenProposal{Title: "Ana", Effects: []string{"departed:Ana,died"}})
	for _, h := range m.all[1:] {
		h.Votes(id, proposal.Yes)
	}
	nodetest.AwaitDeadlines(m.all...)
	m.wantBilled("the cause", askBank(m.bo, peopleapi.MemberRoute, api.WhoRequest{Who: "Ana"}).Cause, "died")
}

func TestDeadTellerIsReplacedFirst(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, member.Rules, "Cy")
	m.bo.Does(people.RecordDeparture{Who: "Ana", Cause: "died"})
	m.sync()
	m.wantBilled("the votes", m.openEffects(), "[end-membership tellers]")
	for _, p := range m.bo.See().OpenProposals() {
		for _, h := range m.all[1:] {
			h.Votes(p.ID, proposal.Yes)
		}
	}
	m.sync()
	m.ana.Close()
	nodetest.AwaitDeadlines(m.all[1:]...)
	m.wantBilled("Ana", askBank(m.bo, peopleapi.MemberRoute, api.WhoRequest{Who: "Ana"}).Standing, "left")
}

func TestRules8RemoveRolesAndReturnDuesOnce(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, 8)
	m.carryEffects("office:Eli,treasurer")
	m.chargeDuesOnce()
	m.eli.Close()
	m.ana.Refuses(people.RecordDeparture{Who: "Eli", Cause: "died", Day: "2020-01-01"}, member.NeedsUpgrade)
	m.ana.Does(eliDied)
	m.wantBilled("the votes", m.openEffects(), "[departed office]")
	nodetest.PassAtDeadline(m.living...)
	m.wantBilled("Eli's roles", m.elisEntry().Offices, "[]")
	m.ana.wantTask(people.TaskReturnDues, true)

	m.ana.street.Part(m.bo.House)
	twice := []record.ID{m.ana.Does(people.ReturnDues{Who: "Eli"}), m.bo.Does(people.ReturnDues{Who: "Eli"})}
	m.ana.Refuses(people.ReturnDues{Who: "Eli"}, "departure/no-dues")
	m.ana.street.Meet(m.living...)
	nodetest.AwaitSame(m.living...)
	for _, h := range m.living {
		h.Votes(twice[0], proposal.Yes)
		h.Refuses(decide.Vote{Proposal: twice[1].String(), Option: "yes"}, "departure/dues-twice")
		nodetest.AwaitSame(m.living...)
	}
	m.wantBilled("Eli's balance", m.elisBalance(), "0")
	m.ana.wantTask(people.TaskReturnDues, false)
}

func TestBuyerIsToldOfADeadMembersOrders(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, member.Rules)
	m.carryEffects("bylaw:credit-limit/euro=50")
	order := m.ana.Does(orders.OpenOrder{SupplierFile: millList("1.50"), Title: "Flour"}).String()
	m.sync()
	m.eli.Does(orders.FillBasket{Order: order, Lines: []orders.BasketLine{{Code: "rye", Count: "1"}}})
	m.sync()
	m.ana.wantTask(people.TaskDepartedOrders, false)
	m.bo.Does(eliDied)
	m.sync()
	m.ana.wantTask(people.TaskDepartedOrders, true)
	m.bo.wantTask(people.TaskDepartedOrders, false)
}

func TestOneTransferPaysAnEstateItsPayoutAndCredit(t *testing.T) {
	tier.Long(t)
	m := newMourners(t, member.Rules, "Cy")
	m.carry(banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN})
	m.topUp("Eli", "75")
	m.eli.Does(banking.RequestPayout{Amount: "30"})
	m.sync()
	m.eli.Close()
	m.ana.Does(eliDied)
	nodetest.PassAtDeadline(m.living...)
	due := askBank(m.ana, booksapi.BankRoute, api.Nothing{})
	if len(due.Payouts) != 1 || !due.Payouts[0].Died {
		t.Fatalf("the payouts are %+v, want one with a warning", due.Payouts)
	}
	row := fmt.Sprintf("%s,-75.00,0.00,Estate,%s,%s\n", m.ana.See().Today(), senderIBAN, due.Payouts[0].Reference)
	file := []byte("Date,Amount,Balance,Name,IBAN,Text\n" + row)
	askBank(m.ana, booksapi.BankImportRoute, booksapi.BankImportRequest{File: file})
	nodetest.AwaitSame(m.living...)
	m.bo.confirmAll(m.ana)
	due = askBank(m.ana, booksapi.BankRoute, api.Nothing{})
	m.wantBilled("the bank, payouts and credits", fmt.Sprint(due.Accounts[0].Balance, due.Payouts, due.Leavers), "0.00[] []")
}
