package service_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
)

// askedBy has someone ask to join at p's computer, and returns them with their request.
func (p *person) askedBy(name string) (*person, member.JoinRequest) {
	p.t.Helper()
	applicant, request := p.newcomer(p.all[0], name)
	p.receiveJoinRequest(request)
	return applicant, request
}

// voteOn returns the vote on a person's membership.
func (p *person) voteOn(id record.ID) proposal.Proposal {
	p.t.Helper()
	vote, named := p.view().AdmissionVote(id)
	if !named {
		p.t.Fatalf("no proposal names %s", id.Short())
	}
	return vote
}

func (p *person) answers(vote proposal.Proposal, option string) {
	p.t.Helper()
	p.mustRun(decide.Vote{Proposal: vote.ID.String(), Option: option})
}

// hasTasksOf checks the codes of p's tasks of a kind.
func (p *person) hasTasksOf(kind view.TaskKind, want ...string) {
	p.t.Helper()
	var got []string
	for _, list := range service.Tasks(p.view()) {
		for _, task := range list.Tasks {
			if list.Kind == kind {
				got = append(got, task.What.Code)
			}
		}
	}
	if !slices.Equal(got, want) {
		p.t.Errorf("%s's tasks of the kind %s are %v, want %v", p.name, kind, got, want)
	}
}

func (w *town) isAuthorized(c member.JoinRequest) bool { return w.state().People.Devices.Has(c.Device) }

func (w *town) statusOf(c member.JoinRequest) member.Status {
	m, _ := w.state().People.Members.Get(c.Member())
	return m.Status
}

func TestApprovalAuthorizesNobodyWhileAVoteIsOpenOrHasFailed(t *testing.T) {
	ana, others := willow(t, "Bo", "Chi")
	bo, chi := others[0], others[1]
	gus, request := ana.askedBy("Gus")
	ana.hasTasksOf(people.TaskAdmit, "newcomer/joins")
	ana.mustRun(people.Approve{Who: "Gus"})
	first := ana.voteOn(request.Member())
	if first.Status != proposal.StatusOpen || first.Count.Yes != 1 || ana.isAuthorized(request) {
		t.Fatalf("the vote is %s with %d yes; authorized: %v", first.Status, first.Count.Yes, ana.isAuthorized(request))
	}
	ana.hasTasksOf(people.TaskAdmit)
	ana.refused(people.Approve{Who: "Gus"}, "approve/under-vote", "Gus")

	bo.answers(first, "no")
	chi.answers(first, "no")
	ana.hasTasksOf(people.TaskAdmit)
	if got := bo.view().Labels().Name(request.Member()); got != "Gus" {
		t.Errorf("after the failed vote, the applicant is called %q", got)
	}

	// A request that would otherwise need no vote does not get him past the members.
	invite := ana.newKey()
	ana.sign(member.KindInvite, member.NewInvite(invite.Public(), 1, 0, true))
	terms := member.JoinRequestTerms{Coop: request.Coop, Name: "Gus", DeviceName: view.HostDeviceName}
	asNode, err := member.NewJoinRequest(terms, invite, gus.root, ana.newKey())
	if err != nil {
		t.Fatal(err)
	}
	ana.receiveJoinRequest(asNode)
	ana.mustRun(people.Approve{Who: asNode.Device.Short()})
	second := ana.voteOn(request.Member())
	if second.ID == first.ID || ana.isAuthorized(request) || ana.isAuthorized(asNode) {
		t.Error("approving him again did not leave it to a new vote")
	}
}

func TestApplicantIsProposedAgainWithoutAnInvitation(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	_, request := ana.askedBy("Gus")
	ana.mustRun(people.Approve{Who: "Gus"})
	bo.answers(bo.voteOn(request.Member()), "no")
	ana.mustRun(people.TakeBackInvite{Invite: request.Invite.String()})
	bo.mustRun(people.ProposeMembers{Who: []string{"Gus", request.Device.Short()}})
	ana.mustRun(people.Approve{Who: "Gus"}) // casts her yes in Bo's vote
	bo.answers(bo.voteOn(request.Member()), "yes")
	if !ana.state().People.IsChosen(request) {
		t.Fatal("Gus is not chosen")
	}
	bo.refused(people.ProposeMembers{Who: []string{"Gus"}}, "approve/chosen")
	ana.mustRun(people.Approve{Who: "Gus"})
	if got := ana.statusOf(request); got != member.StatusMember {
		t.Errorf("Gus is %s", got)
	}
}

func TestNameOutlastsADroppedRequest(t *testing.T) {
	ana, others := willow(t, "Bo")
	_, request := ana.askedBy("Gus")
	ana.mustRun(people.Approve{Who: "Gus"})
	others[0].answers(ana.voteOn(request.Member()), "no")
	for i := range member.MaxCarried {
		_, other := ana.newcomer(ana, fmt.Sprint("Neighbour ", i))
		ana.sign(member.KindIntroduce, other.Encode())
	}
	if _, applies := ana.state().People.Applicant(request.Member()); applies {
		t.Fatal("the request was not dropped")
	}
	if got := ana.view().Labels().Name(request.Member()); got != "Gus" {
		t.Errorf("the applicant is called %q", got)
	}
}

func TestSecondVoteOnAnAdmittedApplicantAsksNobody(t *testing.T) {
	ana, others := willow(t, "Bo", "Chi")
	bo, chi := others[0], others[1]
	_, request := ana.askedBy("Gus")
	ana.mustRun(people.Approve{Who: "Gus"})
	duplicate := bo.mustRun(people.ProposeMembers{Who: []string{"Gus"}})
	bo.answers(ana.voteOn(request.Member()), "yes")
	chi.hasTasksOf(decide.TaskVote)
	ana.now = ana.now.AddDate(0, 1, 0)
	ana.closes(duplicate)
	if p := ana.proposal(duplicate); p.Status != proposal.StatusRejected || !decide.IsSuperseded(ana.view(), p) {
		t.Errorf("the duplicate is %s, and does not count as superseded", p.Status)
	}
	ana.mustRun(people.Approve{Who: "Gus"})
	if got := ana.statusOf(request); got != member.StatusMember {
		t.Errorf("Gus is %s", got)
	}
}

func TestLateVotersAreToldWhatTheVoteNeeds(t *testing.T) {
	ana, others := willow(t, "Bo")
	var votes []proposal.Proposal
	names := []string{"Cy", "Di", "Ed"}
	for _, name := range names {
		_, request := ana.askedBy(name)
		ana.mustRun(people.Approve{Who: name})
		votes = append(votes, ana.voteOn(request.Member()))
	}
	for i, name := range names[:2] {
		others[0].answers(votes[i], "yes")
		ana.mustRun(people.Approve{Who: name})
	}
	last := votes[2]
	wantCode := func(want string) {
		t.Helper()
		if got := decide.DescribeLateVoters(ana.view(), ana.proposal(last.ID)); got == nil || got.Code != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
	wantCode("late-voters/needs")
	others[0].answers(last, "yes")
	wantCode("late-voters/passes")
	ana.now = ana.now.AddDate(0, 1, 0)
	ana.closes(last.ID)
	if got := ana.proposal(last.ID).Status; got != proposal.StatusPassed {
		t.Errorf("at the deadline it is %s", got)
	}
}

func TestAgreementAndQuestionsDelayNoApproval(t *testing.T) {
	for _, endorsements := range []string{"0", "1"} {
		_, ana := found(t)
		rules := ana.mustRun(decide.OpenProposal{Title: "Joining", Text: "Be kind.", Effects: []string{
			"agreement:House rules", "bylaw:join-questions=Why?", "bylaw:endorsements=" + endorsements,
		}})
		ana.answers(ana.proposal(rules), "yes")
		bo, request := ana.askedBy("Bo")
		ana.mustRun(people.Approve{Who: "Bo"})
		if !people.AwaitsOnlyAgreement(ana.state().People, request.Member()) {
			t.Errorf("with %s endorsements, Bo needs more than the agreement", endorsements)
		}
		ana.hasTasksOf(people.TaskProposeMembers)
		bo.mustRun(people.AcceptAgreement{Agreement: rules.String()})
		if got := ana.statusOf(request); got != member.StatusMember {
			t.Errorf("with %s endorsements, Bo is %s", endorsements, got)
		}
	}
}

func TestClassIsChosenBeforeMembership(t *testing.T) {
	ana, others := willow(t, "Bo")
	ana.decides("class:Workers,voting", "class:Trial,non-voting")
	ana.join(ana, "Gil")
	effects := ana.effectsOf(decide.OpenProposal{
		Effects: []string{"members:Gil", "class:Apprentices,non-voting", "class-move:Apprentices,Gil"},
	})
	var kinds []string
	for _, e := range effects {
		kinds = append(kinds, e.Kind)
	}
	if want := []string{proposal.EffectClass, proposal.EffectClassMove, proposal.EffectMembers}; !slices.Equal(kinds, want) {
		t.Errorf("the effects are %v", kinds)
	}

	_, request := ana.askedBy("Gus")
	vote := ana.proposal(ana.mustRun(people.ProposeProbation{Who: "Gus", Title: "Probation"}))
	ana.answers(vote, "yes")
	others[0].answers(vote, "yes")
	ana.mustRun(people.Approve{Who: "Gus"})
	if ana.statusOf(request) != member.StatusMember || slices.Contains(ana.state().People.Voters(), request.Member()) {
		t.Error("Gus is not a member without a vote")
	}
}

func TestSecondEndorsementIsAskedOfEveryVoter(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	ana.decides("bylaw:endorsements=2")
	_, request := ana.askedBy("Gus")
	ana.mustRun(people.Approve{Who: "Gus"})
	ana.join(ana, "Gil") // only a guest, whom nobody has endorsed
	bo.hasTasksOf(people.TaskProposeMembers, "task/propose-members")
	bo.mustRun(people.Endorse{Who: "Gus"})
	bo.hasTasksOf(people.TaskProposeMembers)
	if got := ana.statusOf(request); got != member.StatusMember {
		t.Errorf("Gus is %s", got)
	}
}

func TestRaisingOneEndorsementIsOfferedUntilItIsDecided(t *testing.T) {
	_, ana := found(t)
	ana.decides("bylaw:endorsements=1")
	ana.hasTasksOf(people.TaskTwoEndorsements)
	bo, _ := ana.askedBy("Bo")
	ana.mustRun(people.Approve{Who: "Bo"})
	bo.hasTasksOf(people.TaskTwoEndorsements, "task/two-endorsements")
	vote := bo.mustRun(decide.OpenProposal{Title: "Two", Effects: []string{"bylaw:endorsements=2"}})
	ana.hasTasksOf(people.TaskTwoEndorsements)
	ana.answers(ana.proposal(vote), "no")
	bo.hasTasksOf(people.TaskTwoEndorsements)
}

func TestGuestIsDismissedAfterAFailedVote(t *testing.T) {
	ana, others := willow(t, "Bo")
	bo := others[0]
	_, request := ana.askedBy("Gus")
	ana.mustRun(people.Approve{Who: "Gus", Guest: true})
	ana.hasTasksOf(people.TaskEndAccess)
	bo.answers(ana.proposal(ana.mustRun(people.ProposeMembers{Who: []string{"Gus"}})), "no")
	ana.hasTasksOf(people.TaskEndAccess, "task/end-access")
	ana.hasTasksOf(people.TaskProposeMembers)
	bo.refused(people.Dismiss{Who: "Gus"}, "member/no-sponsor")
	ana.refused(people.Dismiss{Who: "Bo"}, member.NoGuestToDismiss)
	ana.mustRun(people.Dismiss{Who: "Gus"})
	ana.refused(people.Dismiss{Who: "Gus"}, member.NoGuestToDismiss)
	ana.hasTasksOf(people.TaskEndAccess)
	if got := ana.statusOf(request); got != member.StatusLeft {
		t.Errorf("Gus is %s", got)
	}

	expulsion := ana.proposal(ana.mustRun(decide.OpenProposal{Title: "Gus", Effects: []string{"expel:Gus"}}))
	ana.answers(expulsion, "yes")
	bo.answers(expulsion, "yes")
	if got := ana.statusOf(request); got != member.StatusExpelled {
		t.Errorf("after a vote on his expulsion, Gus is %s", got)
	}
}

func TestFormerMemberIsVotedOnBeforeReturning(t *testing.T) {
	ana, others := willow(t, "Bo", "Chi")
	chi, id := others[1], others[1].id()
	chi.mustRun(people.Leave{Coop: "Willow Street"})
	invite := ana.newKey()
	ana.sign(member.KindInvite, member.NewInvite(invite.Public(), 1, 0, true))
	terms := member.JoinRequestTerms{Coop: ana.coop.History().Coop(), Name: "Chi", DeviceName: "tablet"}
	request, err := member.NewJoinRequest(terms, invite, chi.root, ana.newKey())
	if err != nil {
		t.Fatal(err)
	}
	ana.receiveJoinRequest(request)
	ana.refused(people.Approve{Who: "Chi"}, "newcomer/doubted")
	ana.mustRun(people.Approve{Who: "Chi", Sure: true})
	if ana.isAuthorized(request) {
		t.Error("Chi is authorized before the vote")
	}
	others[0].hasTasksOf(decide.TaskVote, "task/vote") // her first admission does not make this one superfluous
	others[0].answers(ana.voteOn(id), "yes")
	if !ana.state().People.IsChosen(request) {
		t.Error("Chi is not chosen")
	}
}
