package coop_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// lastRules runs a test under rules 3, where only a node refuses, and under the latest.
func lastRules(t *testing.T, test func(t *testing.T, m *mill, closed bool)) {
	for _, rules := range []int64{rules3, member.Rules} {
		t.Run(fmt.Sprint("rules", rules), func(t *testing.T) { test(t, newMill(t, rules), rules > rules3) })
	}
}

// onPaper admits n members without a device, for whom Eli may spend 10 euro each.
func (m *mill) onPaper(n int) (ids []record.ID) {
	b := member.DevicelessBody{Helpers: []member.HelperTerms{euroHelper(m.eli, 1000)}}
	for i := range n {
		b.Names = append(b.Names, fmt.Sprint("Neighbour ", i))
		ids = append(ids, member.DevicelessID(m.id, b.Names[i]))
	}
	m.decide(proposal.NewEffect(proposal.EffectDeviceless, b))
	return ids
}

func euroHelper(d *testDevice, total int64) member.HelperTerms {
	return member.HelperTerms{Helper: d.id(), May: member.AllScopes, Totals: []member.HelperTotal{{Unit: "euro", Amount: total}}}
}

func (m *mill) shareAccount(owner, helper *testDevice) {
	terms := member.HelperTerms{Helper: helper.id(), May: member.AllScopes, Unlimited: true}
	m.do(owner, member.KindAuthorize, member.AuthorizeBody{Owner: owner.id(), Terms: terms})
}

func onBehalf(owner record.ID, kind string, body []byte) coop.OnBehalfBody {
	return coop.OnBehalfBody{Owner: owner, Kind: kind, Body: body}
}

func requestFor(owner, from record.ID, amount int64) coop.OnBehalfBody {
	return onBehalf(owner, ledger.KindRequest, record.Marshal(ledger.RequestBody{From: from, Unit: "euro", Amount: amount}))
}

func paymentFor(owner, to, request record.ID, amount int64) coop.OnBehalfBody {
	b := ledger.TransferBody{To: to, Unit: "euro", Amount: amount, Request: request}
	return onBehalf(owner, ledger.KindTransfer, record.Marshal(b))
}

// household lets helper use the account of owner, and has them do so.
func (m *mill) household(owner, helper *testDevice) {
	m.shareAccount(owner, helper)
	m.do(helper, coop.KindOnBehalf, requestFor(owner.id(), m.eli.id(), 1))
}

func TestAutomaticAdmissionSignsNoLink(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		m.appoint(m.bo, member.Sponsor)
		victim := m.onPaper(1)[0]
		m.ana.signs(member.KindDevicelessChange, member.DevicelessChange{Member: victim, What: member.ChangeName, Name: "Pat Ruiz"})
		guest := m.bo.join("Pat Ruiz")
		m.settle()
		link := member.DevicelessChange{Member: victim, What: member.ChangeLink, Guest: guest.id()}
		m.do(m.ana, member.KindDevicelessChange, link)
		equal(t, "without a device after one officer", m.ana.c.People().WithoutDevice(victim), closed)
		if closed {
			m.do(m.bo, member.KindDevicelessChange, link)
		}
		equal(t, "without a device after two", m.ana.c.People().WithoutDevice(victim), false)
	})
}

func TestOfficerCannotCountersignTheirOwnRequest(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		victim := m.onPaper(1)[0]
		m.appoint(m.cy, member.Auditor)
		m.shareAccount(m.dee, m.cy)
		m.do(m.cy, member.KindAuthorize, member.AuthorizeBody{Owner: victim, Terms: euroHelper(m.dee, 4000)})
		request := m.do(m.cy, coop.KindOnBehalf, requestFor(m.dee.id(), victim, 2000))
		payment := paymentFor(victim, m.dee.id(), request, 2000)
		equal(t, "another officer's signature", m.ana.tries(coop.KindOnBehalf, payment), "")
		m.hole(closed, m.cy, "helper/none", coop.KindOnBehalf, encodeBody(payment))
		equal(t, "the member has paid", m.euros(victim) < 0, !closed)
	})
}

func TestAnyMemberCountersignsIfNoOfficerIsIndependent(t *testing.T) {
	m := newMill(t, member.Rules)
	owner := m.onPaper(1)[0]
	request := m.commit(m.eli, ledger.KindRequest, record.Marshal(ledger.RequestBody{From: owner, Unit: "euro", Amount: 500}))
	payment := paymentFor(owner, m.eli.id(), request, 500)
	m.refused(m.dee, "helper/none", coop.KindOnBehalf, payment)
	m.shareAccount(m.eli, m.ana)
	m.do(m.ana, coop.KindOnBehalf, requestFor(m.eli.id(), m.bo.id(), 1))
	m.refused(m.ana, "helper/none", coop.KindOnBehalf, payment)
	m.do(m.dee, coop.KindOnBehalf, payment)
	equal(t, "Eli's balance", m.euros(m.eli.id()), 500)
}

// commit is like [mill.do] for an encoded body.
func (m *mill) commit(d *testDevice, kind string, body any) record.ID {
	m.t.Helper()
	defer m.settle()
	return d.signs(kind, body)
}

func TestHelperPaysTheirHouseholdOnlyWithASecondSigner(t *testing.T) {
	m := newMill(t, member.Rules)
	owner := m.onPaper(1)[0]
	m.shareAccount(m.dee, m.eli)
	request := m.do(m.eli, coop.KindOnBehalf, requestFor(m.dee.id(), owner, 500))
	m.refused(m.eli, coop.OwnBenefit, coop.KindOnBehalf, paymentFor(owner, m.dee.id(), request, 500))
	m.do(m.ana, coop.KindOnBehalf, paymentFor(owner, m.dee.id(), request, 500))
	a, _ := m.ana.c.People().Authorized(owner, m.eli.id())
	equalSlices(t, "taken from Eli's total", a.Spent, []int64{500})
}

func TestHelperCannotWaiveTheirOwnDebt(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		terms := member.HelperTerms{Helper: m.bo.id(), May: member.ScopeTrade}
		m.do(m.cy, member.KindAuthorize, member.AuthorizeBody{Owner: m.cy.id(), Terms: terms})
		roof := m.cy.offer("Roofing")
		m.settle()
		id := m.do(m.bo, deal.KindRequest, requestOf(m.cy, roof, 4000))
		m.do(m.cy, deal.KindAccept, deal.AnswerBody{Deal: id})
		m.do(m.cy, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 4000})
		forCy := func(kind string, b any) coop.OnBehalfBody { return onBehalf(m.cy.id(), kind, encodeBody(b)) }
		refuse(t, m.bo.tries(coop.KindOnBehalf, forCy(deal.KindCancel, deal.AnswerBody{Deal: id})), "helper/total")
		refuse(t, m.bo.tries(coop.KindOnBehalf, forCy(deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 1})), "helper/total")
		m.do(m.bo, deal.KindDispute, deal.AnswerBody{Deal: id, Note: "No"})
		m.do(m.bo, deal.KindSettle, deal.AmountBody{Deal: id})
		m.hole(closed, m.bo, "helper/total", coop.KindOnBehalf, encodeBody(forCy(deal.KindSettle, deal.AmountBody{Deal: id})))
		equal(t, "the debt is still reserved", m.ana.dealByID(id).Reserved > 0, closed)
	})
}

func TestTreasurersOfOneHouseholdNeedAnotherSigner(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.bo, member.Treasurer)
	m.household(m.ana, m.bo)
	m.refused(m.cy, "bank/not-treasurer", bank.KindBook, m.cash(bankLine(20_000, 100, m.dee.id())))
	line := m.cash(bankLine(20_000, 90_000, m.ana.id()))
	m.do(m.ana, bank.KindBook, line)
	m.do(m.bo, bank.KindBook, line)
	equal(t, "Ana's balance after her household's signatures", m.euros(m.ana.id()), 0)
	m.do(m.cy, bank.KindBook, line)
	equal(t, "and after Cy's", m.euros(m.ana.id()), 90_000)
}

func TestHelperApprovesNoClaimOfTheirAccount(t *testing.T) {
	m := newMill(t, member.Rules)
	m.household(m.bo, m.ana)
	id := m.do(m.bo, fund.KindClaim, claimOf(100))
	m.refused(m.ana, "helper/not-independent", fund.KindClaimAnswer, yesTo(id))
	equal(t, "an independent member's approval", m.cy.tries(fund.KindClaimAnswer, yesTo(id)), "")
	m.do(m.bo, member.KindUnauthorize, member.UnauthorizeBody{Owner: m.bo.id(), Key: m.ana.id()})
	m.shareAccount(m.bo, m.ana)
	equal(t, "Ana's, under a new authorization", m.ana.tries(fund.KindClaimAnswer, yesTo(id)), "")
}

func TestApprovingMoneyFirstGainsAHelperNothing(t *testing.T) {
	m := newMill(t, member.Rules)
	m.shareAccount(m.ana, m.bo)
	line := m.cash(bankLine(20_000, 90_000, m.ana.id()))
	m.do(m.ana, bank.KindBook, line)
	m.do(m.bo, bank.KindBook, line)
	spending := paymentFor(m.ana.id(), m.id, record.ID{}, 100)
	m.refused(m.bo, "helper/approved-money", coop.KindOnBehalf, spending)
	m.shareAccount(m.ana, m.bo)
	m.do(m.bo, coop.KindOnBehalf, spending)
}

func TestSavingsOfAMemberOnPaperBarNoTreasurer(t *testing.T) {
	for rules, barred := range map[int64]bool{member.IndependentSigners.Since(): true, member.Rules: false} {
		m := newMill(t, rules)
		m.appoint(m.bo, member.Treasurer)
		terms := euroHelper(m.bo, 1000)
		terms.Helper, terms.Role = record.ID{}, member.Treasurer
		m.decide(proposal.NewEffect(proposal.EffectDeviceless,
			member.DevicelessBody{Names: []string{"Tek"}, Helpers: []member.HelperTerms{terms}}))
		tek := member.DevicelessID(m.id, "Tek")
		line := m.cash(bankLine(20_000, 5000, tek))
		m.do(m.ana, bank.KindBook, line)
		m.do(m.bo, bank.KindBook, line)
		slip := paymentFor(tek, m.cy.id(), record.ID{}, 260)
		if barred {
			m.refused(m.bo, "helper/approved-money", coop.KindOnBehalf, slip)
			continue
		}
		m.force(m.cy, ledger.KindAccept, answer(m.do(m.bo, coop.KindOnBehalf, slip)))
		equal(t, "Tek's balance", m.euros(tek), 4740)
		m.refused(m.bo, coop.OwnBenefit, coop.KindOnBehalf, paymentFor(tek, m.bo.id(), record.ID{}, 1))
		m.refused(m.bo, "helper/total", coop.KindOnBehalf, paymentFor(tek, m.cy.id(), record.ID{}, 741))
	}
}

func TestNamingADirectorAsHelperTakesNoVote(t *testing.T) {
	m := newMill(t, member.Rules)
	m.decide(proposal.NewEffect(proposal.EffectBoard, member.Charter{
		Name: "Board", Seats: []member.SeatGroup{{Role: "board", Count: 3}}, Months: 12,
		Powers: proposal.Powers(), Unit: "euro", Ceiling: 500_000, Total: 500_000,
	}))
	for _, d := range m.all[:3] {
		m.appoint(d, "board")
	}
	about := proposal.Delegation{Board: "Board", Concerns: []record.ID{m.dee.id()}}
	id := m.opens(m.ana, proposal.Terms{Type: tally.TypeSimple}, proposal.NewEffect(proposal.EffectByBoard, about),
		proposal.Effect{Kind: proposal.EffectCreditLimit, Member: m.dee.id(), Unit: "euro"})
	m.shareAccount(m.dee, m.bo)
	m.household(m.dee, m.cy)
	equal(t, "Cy, who has used the account, is recused", about.Recuses(m.ana.c.People(), m.cy.id()), true)
	for _, d := range m.all[:2] {
		kind, body := d.ballot(id, tally.MarkYes)
		m.commit(d, kind, body)
	}
	equal(t, "the decision", m.ana.proposal(id).Status, proposal.StatusPassed)
	m.refused(m.bo, "helper/approved-money", coop.KindOnBehalf, requestFor(m.dee.id(), m.eli.id(), 1))
}

func TestAdoptionTiesOnlyHelpersWhoHaveActed(t *testing.T) {
	m := newMill(t, rules3)
	m.shareAccount(m.dee, m.bo)
	m.household(m.dee, m.cy)
	m.adopt(member.Rules)
	people := m.ana.c.People()
	equal(t, "Bo and Cy are independent of Dee", [2]bool{
		people.Independent(m.bo.id(), m.dee.id()), people.Independent(m.cy.id(), m.dee.id()),
	}, [2]bool{true, false})
}

func TestLastMemberWhoCanActStays(t *testing.T) {
	lastRules(t, func(t *testing.T, m *mill, closed bool) {
		m.onPaper(3)
		host := m.ana.join("Host")
		m.decide(proposal.Effect{Kind: proposal.EffectArchive, Member: host.id()})
		m.ana.decide(m.all[1:], proposal.Effect{Kind: proposal.EffectTellers, Keys: []record.Key{host.device()}})
		commitAll(m.ana, host)
		for _, d := range m.all[1:] {
			d.pull(host).signs(member.KindLeave, []byte(nil))
			commitAll(host.pull(d))
		}
		refuse(t, m.ana.pull(host).tries(member.KindLeave, []byte(nil)), "member/last-voter")
		m.ana.write(member.KindLeave, nil)
		commitAll(host.pull(m.ana))
		equal(t, "Ana is still a voter", slices.Contains(host.c.People().Voters(), m.ana.id()), closed)
	})
}
