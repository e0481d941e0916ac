package coop_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// applies forwards a join request, and admits nobody.
func (m *mill) applies(who string) member.JoinRequest {
	request := m.ana.invited(who)
	m.ana.act(member.KindIntroduce, request.Encode())
	m.settle()
	return request
}

func (m *mill) admits(request member.JoinRequest) *testDevice {
	m.t.Helper()
	m.ana.act(member.KindAdmit, member.Admit(request, m.ana.key))
	m.settle()
	return m.desk(request.Name, request.Name, m.ana.held)
}

// returns has someone who left ask to join again from a new device.
func (m *mill) returns(who *testDevice) member.JoinRequest {
	invite := key("return of " + who.who)
	m.ana.act(member.KindInvite, member.NewInvite(invite.Public(), 1, 0, true))
	terms := member.JoinRequestTerms{Coop: m.id, Name: who.who, DeviceName: "phone"}
	request, err := member.NewJoinRequest(terms, invite, rootOf(who.who), key(who.who+"'s phone"))
	equal(m.t, "the request", errorText(err), "")
	return request
}

func choice(ids ...record.ID) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)}
}

func probation(id record.ID) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectClassMove, Members: []record.ID{id}, Name: "New"}
}

func (m *mill) startProbation() {
	for _, c := range []member.Class{{Name: "Members"}, {Name: "New", NoVote: true}} {
		m.decide(proposal.NewEffect(proposal.EffectClass, c))
	}
}

func (m *mill) requireAgreement() record.ID {
	return m.decided(proposal.Effect{Kind: proposal.EffectAgreement, Text: "House rules"}).ID
}

func (m *mill) triesToOpen(who *testDevice, effects ...proposal.Effect) string {
	b := proposal.OpenBody{Title: "Let us", Rule: proposal.RuleFor(effects), Effects: effects, ClosesAt: m.clock + 1}
	kind, body, err := proposal.OpenRecord(who.c.People(), who.id(), b)
	if err != nil {
		return err.Error()
	}
	return errorText(who.c.Try(who.device(), kind, body))
}

func dismissing(who *testDevice) member.DismissBody { return member.DismissBody{Person: who.id()} }

func TestVoteOnAnApplicantAuthorizesNobody(t *testing.T) {
	m := newMill(t, member.Rules)
	fay := m.applies("Fay")
	refused := m.ana.open(choice(fay.Member()))
	equal(t, "authorized during the vote", m.ana.c.Stands(fay.Device), false)
	for _, d := range m.all[:3] {
		d.pull(m.ana).vote(refused, proposal.No)
	}
	m.settle()
	equal(t, "the first vote", m.ana.proposal(refused).Status, proposal.StatusRejected)
	equal(t, "chosen after it", m.ana.c.People().IsChosen(fay), false)
	equal(t, "authorized after it", m.ana.c.Stands(fay.Device), false)

	second := m.decided(choice(fay.Member()))
	noneFailed(t, second)
	equal(t, "authorized before her admission", m.ana.c.Stands(fay.Device), false)
	d := m.admits(fay)
	equal(t, "her status", m.entryOf(d).Status, member.StatusMember)
	equal(t, "still chosen", m.ana.c.People().IsChosen(fay), false)
	register := m.ana.c.People().Register
	last, _ := register.Get(member.Row(register.Len() - 1))
	equal(t, "the decision in the register", last.Decision, second.ID)
	m.ana.everywhere()
}

func TestOnlyForwardedRequestsCanBeVotedOn(t *testing.T) {
	m := newMill(t, member.Rules)
	refuse(t, m.triesToOpen(m.ana, choice(m.ana.invited("Gil").Member())), "member/unknown")

	old := newMill(t, member.ChosenPeople.Since()-1)
	refuse(t, old.triesToOpen(old.ana, choice(old.applies("Fay").Member())), "member/unknown")
	old.requireAgreement()
	old.effectFails(promotion(old.ana.join("Gil")), "agreement/not-accepted")
}

func TestChosenPersonNeedsNoInvitation(t *testing.T) {
	m := newMill(t, member.Rules)
	fay, gil := m.applies("Fay"), m.applies("Gil")
	m.decide(choice(fay.Member()))
	for _, request := range []member.JoinRequest{fay, gil} {
		m.ana.act(member.KindUninvite, member.NewUninvite(request.Invite))
	}
	m.ana.refusedWith("invite/revoked", member.KindIntroduce, gil.Encode())
	m.ana.refusedWith("invite/revoked", member.KindAdmit, member.Admit(gil, m.ana.key))
	m.ana.act(member.KindIntroduce, fay.Encode())
	m.bo.pull(m.ana).refusedWith("member/no-sponsor", member.KindAdmit, member.Admit(fay, m.bo.key))
	equal(t, "Fay's status", m.entryOf(m.admits(fay)).Status, member.StatusMember)
	invite, _ := m.ana.c.People().Invites.Get(fay.Invite)
	equal(t, "uses of the revoked invitation", invite.Used, 0)
}

func TestChosenPersonBecomesAMemberByAgreeing(t *testing.T) {
	m := newMill(t, member.Rules)
	agreement := m.requireAgreement()
	request, gil, hal := m.applies("Fay"), m.ana.join("Gil"), m.ana.join("Hal")
	m.decide(choice(request.Member(), gil.id()))
	fay := m.admits(request)
	for d, want := range map[*testDevice]member.Status{
		fay: member.StatusMember, gil: member.StatusMember, hal: member.StatusAssociate,
	} {
		equal(t, d.who+" before agreeing", d.pull(m.ana).member(d).Status, member.StatusAssociate)
		d.act(member.KindAgree, agreeing(agreement))
		equal(t, d.who+" afterwards", d.member(d).Status, want)
	}
}

func TestLeavingOrExpulsionEndsAChoice(t *testing.T) {
	m := newMill(t, member.Rules)
	m.requireAgreement()
	fay, gil, hal := m.ana.join("Fay"), m.ana.join("Gil"), m.ana.join("Hal")
	m.decide(choice(fay.id(), gil.id()))
	open := m.ana.open(choice(hal.id()))
	for _, d := range []*testDevice{fay, hal} {
		d.pull(m.ana).act(member.KindLeave, nil)
		m.ana.pull(d)
	}
	m.decide(proposal.Effect{Kind: proposal.EffectExpel, Member: gil.id()})
	for _, d := range m.all[:3] {
		d.vote(open, proposal.Yes)
	}
	m.settle()
	equal(t, "why Hal was not chosen", m.ana.proposal(open).Failed[0].Code, "member/left")
	equal(t, "chosen people", m.ana.c.People().Chosen.Len(), 0)
}

func TestSomeoneOnProbationNeverHasAVote(t *testing.T) {
	m := newMill(t, member.Rules)
	m.startProbation()
	fay := m.applies("Fay")
	m.decide(choice(fay.Member()), probation(fay.Member()))
	m.effectFails(proposal.Effect{Kind: proposal.EffectClassEnd, Name: "New"}, "class/has-members")
	d := m.admits(fay)
	equal(t, "her status", m.entryOf(d).Status, member.StatusMember)
	equal(t, "whether she votes", m.votes(d.id()), false)
}

func TestSponsorEndsAGuestsAccess(t *testing.T) {
	m := newMill(t, member.Rules)
	gil := m.ana.join("Gil")
	m.ana.pay(gil.id(), 300)
	m.settle()
	body := record.MarshalFields(dismissing(gil))
	m.bo.refusedWith("member/no-sponsor", member.KindDismiss, body)
	m.ana.refusedWith("dismiss/no-guest", member.KindDismiss, record.MarshalFields(dismissing(m.bo)))
	m.do(m.ana, member.KindDismiss, dismissing(gil))
	equal(t, "his status", m.entryOf(gil).Status, member.StatusLeft)
	equal(t, "whether his device is authorized", m.ana.c.Stands(gil.device()), false)
	equal(t, "payments that wait for him", len(m.ana.c.State().Ledger.Pending(gil.id())), 0)

	m.ana.act(member.KindAdmit, member.Admit(m.returns(gil), m.ana.key))
	equal(t, "his status after returning", m.entryOf(gil).Status, member.StatusAssociate)
	equal(t, "still dismissed", m.ana.c.People().Dismissed.Has(gil.id()), false)

	old := newMill(t, member.Dismissals.Since()-1)
	old.ana.refusedWith("act/unknown", member.KindDismiss, record.MarshalFields(dismissing(old.ana.join("Gil"))))
}

func TestSponsorCannotVetoAnAdmission(t *testing.T) {
	for _, when := range []string{"during the vote", "after it"} {
		m := newMill(t, member.Rules)
		m.startProbation()
		agreement := m.requireAgreement()
		gil := m.ana.join("Gil")
		id := m.ana.open(probation(gil.id()), promotion(gil))
		if when == "during the vote" {
			m.do(m.ana, member.KindDismiss, dismissing(gil))
		}
		for _, d := range m.all[1:4] {
			d.pull(m.ana).vote(id, proposal.Yes)
		}
		m.settle()
		noneFailed(t, m.ana.proposal(id))
		if when == "after it" {
			m.do(m.ana, member.KindDismiss, dismissing(gil))
		}
		m.ana.act(member.KindAdmit, member.Admit(m.returns(gil), m.ana.key))
		phone := m.desk("Gil", "Gil's phone", m.ana.held)
		phone.act(member.KindAgree, agreeing(agreement))
		equal(t, "his status, dismissed "+when, phone.member(gil).Status, member.StatusMember)
		equal(t, "on probation, dismissed "+when, phone.c.People().Voteless(gil.id()), true)
	}
}

func TestSponsorCannotVetoAnExpulsion(t *testing.T) {
	for _, when := range []string{"before the vote", "during it"} {
		m := newMill(t, member.Rules)
		m.requireAgreement()
		gil := m.ana.join("Gil")
		m.decide(promotion(gil))
		expulsion := proposal.Effect{Kind: proposal.EffectExpel, Member: gil.id()}
		if when == "before the vote" {
			m.do(m.ana, member.KindDismiss, dismissing(gil))
		}
		equal(t, "opening it, dismissed "+when, m.triesToOpen(m.ana, expulsion), "")
		id := m.ana.open(expulsion)
		if when == "during it" {
			m.do(m.ana, member.KindDismiss, dismissing(gil))
		}
		request := m.returns(gil)
		m.ana.act(member.KindIntroduce, request.Encode())
		for _, d := range m.all[1:4] {
			d.pull(m.ana).vote(id, proposal.Yes)
		}
		m.settle()
		noneFailed(t, m.ana.proposal(id))
		people := m.ana.c.People()
		equal(t, "his status, dismissed "+when, m.entryOf(gil).Status, member.StatusExpelled)
		equal(t, "whether he is chosen", people.IsChosen(request), false)
		equal(t, "whether a vote could choose him", people.MayYetJoin(gil.id()), false)
		equal(t, "forwarded requests", people.Carried.Len(), 0)
		m.ana.refusedWith("member/expelled", member.KindAdmit, member.Admit(request, m.ana.key))
		m.ana.everywhere()
	}
}

func TestFloodOfRequestsDropsNoChoice(t *testing.T) {
	m := newMill(t, member.Rules)
	fay, gil := m.applies("Fay"), m.applies("Gil")
	m.decide(choice(fay.Member()))
	id := m.ana.open(choice(gil.Member()))
	for i := range member.MaxCarried {
		m.applies(fmt.Sprint("Stranger ", i))
	}
	_, kept := m.ana.c.People().Applicant(fay.Member())
	equal(t, "whether a chosen person's request is kept", kept, true)
	for _, d := range m.all[:3] {
		d.vote(id, proposal.Yes)
	}
	m.settle()
	equal(t, "Gil, whose request was dropped", m.entryOf(m.admits(gil)).Status, member.StatusMember)
}

// twoFounders returns a co-op of Ana and Bo.
func twoFounders(t *testing.T, rules int64) *mill {
	m := newMill(t, rules)
	for _, d := range m.all[2:] {
		m.force(d, member.KindLeave, nil)
	}
	m.all = m.all[:2]
	return m
}

func TestFoundersApprovedOneByOneAllBecomeMembers(t *testing.T) {
	for seed := range uint64(6) {
		m := twoFounders(t, member.Rules)
		requests, votes := map[record.ID]member.JoinRequest{}, []record.ID{}
		for i := range 6 {
			request := m.applies(fmt.Sprint("Founder ", i))
			id := m.ana.open(choice(request.Member()))
			m.ana.vote(id, proposal.Yes)
			requests[id] = request
			votes = append(votes, id)
		}
		admitChosen := func() {
			for _, id := range votes {
				if m.ana.c.People().IsChosen(requests[id]) {
					m.admits(requests[id])
				}
			}
		}
		for _, i := range rand.New(rand.NewPCG(seed, 0)).Perm(len(votes)) {
			m.bo.pull(m.ana).vote(votes[i], proposal.Yes)
			m.settle()
			admitChosen()
		}
		equal(t, "voters before the newcomers have said anything", len(m.ana.c.People().Voters()), 4)
		for _, id := range votes {
			if m.ana.proposal(id).Status == proposal.StatusOpen {
				m.closePoll(id)
				admitChosen()
			}
		}
		equal(t, "voters", len(m.ana.c.People().Voters()), 8)
	}
}

// grownVote returns a vote on Hal that Ana and Bo opened and support, and two members who joined during it.
func grownVote(t *testing.T, rules int64) (m *mill, id record.ID, late []*testDevice) {
	m = twoFounders(t, rules)
	late = []*testDevice{m.ana.join("Fay"), m.ana.join("Gil")}
	id = m.ana.open(promotion(m.ana.join("Hal")))
	m.ana.vote(id, proposal.Yes)
	m.decide(promotionOf(late[0], late[1]))
	m.bo.vote(id, proposal.Yes)
	m.all = append(m.all, late...)
	m.settle()
	return m, id, late
}

func TestThoseWhoJoinDuringAnAdmissionMayVoteOnIt(t *testing.T) {
	for _, c := range []struct {
		votes              []proposal.Option
		beforeClose, after proposal.Status
		electorate         int // only a close leaves out the silent
	}{
		{nil, open, passed, 2},
		{[]proposal.Option{proposal.Yes}, passed, passed, 4},
		{[]proposal.Option{proposal.No}, open, passed, 3},
		{[]proposal.Option{proposal.No, proposal.No}, rejected, rejected, 4},
		{[]proposal.Option{proposal.No, proposal.Abstain}, rejected, rejected, 4},
	} {
		m, id, late := grownVote(t, member.Rules)
		for i, option := range c.votes {
			late[i].vote(id, option)
		}
		m.settle()
		equal(t, fmt.Sprint(c.votes, " before the close"), m.ana.proposal(id).Status, c.beforeClose)
		m.closePoll(id)
		equal(t, fmt.Sprint(c.votes, " after it"), m.ana.proposal(id).Status, c.after)
		equal(t, fmt.Sprint(c.votes, " electorate"), len(m.ana.proposal(id).Voters), c.electorate)
		equal(t, "late voters of a decided vote", len(m.ana.c.State().Proposals.LateVoters(id)), 0)
	}

	m, id, late := grownVote(t, member.LateVoters.Since()-1)
	late[0].refusedWith("vote/not-asked", proposal.KindCast, vote(id, proposal.Yes))
	m.closePoll(id)
	equal(t, "under earlier rules", m.ana.proposal(id).Status, rejected)
}

func TestLateVotersJoinOnlyAdmissions(t *testing.T) {
	m := twoFounders(t, member.Rules)
	fay := m.ana.join("Fay")
	id := m.ana.open(promotion(m.ana.join("Hal")), budgetFor(m.ana, 90_000))
	m.decide(promotion(fay))
	equal(t, "whether Fay may vote", slices.Contains(m.ana.proposal(id).Voters, fay.id()), false)
}

func TestSoleFounderCannotKeepThePowerToAdmit(t *testing.T) {
	m := twoFounders(t, member.Rules)
	m.force(m.bo, member.KindLeave, nil)
	m.all = m.all[:1]
	id := m.ana.open(choice(m.applies("Puppet").Member()))
	m.decide(promotionOf(m.ana.join("Fay"), m.ana.join("Gil")))
	m.ana.vote(id, proposal.Yes)
	m.closePoll(id)
	equal(t, "the vote that she kept open", m.ana.proposal(id).Status, rejected)
}

func TestAdmissionOpensAlthoughAnotherWasOrderedFirst(t *testing.T) {
	m := twoFounders(t, member.Rules)
	fay, gil := m.applies("Fay"), m.applies("Gil")
	m.decide(choice(fay.Member()))
	m.ana.act(member.KindAdmit, member.Admit(fay, m.ana.key))
	commitAll(m.ana)
	admission, budget := m.bo.open(choice(gil.Member())), m.bo.open(budgetFor(m.bo, 100))
	m.settle()
	equal(t, "voters on the admission", len(m.ana.proposal(admission).Voters), 3)
	refuse(t, m.ana.problem(budget), "proposal/other-members")
}
