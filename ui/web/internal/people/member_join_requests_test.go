package people_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/people"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// TestApprovalTakesTheStepItAnnounces has the founder approve Bo and then Chi with the card's main button.
func TestApprovalTakesTheStepItAnnounces(t *testing.T) {
	type step struct {
		announced, done string
		joins           bool
	}
	alone := step{"Approving makes them a member", "is now a member", true}
	for bylaw, steps := range map[string][]step{
		"endorsements=0":      {alone, {"They get no records until", "The members vote on Chi until", false}},
		"endorsements=1":      {alone, alone},
		"endorsements=2":      {alone, {"endorses them", "needs more endorsements", true}},
		"join-questions=Why?": {alone},
	} {
		street := nodetest.NewStreet()
		ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Elm", As: "Ana", Bylaws: []string{bylaw}})
		a := webtest.OpenAsMember(t, ana)
		invite, err := ana.Invite(t.Context(), 2, 0, true)
		if err != nil {
			t.Fatal(err)
		}
		for i, s := range steps {
			newcomer := nodetest.Join(t, street, invite.Code, []string{"Bo", "Chi"}[i])
			street.Meet(ana, newcomer)
			ana.Await("the request", func(v *view.View) bool { return len(v.PendingJoins()) > 0 })
			page := a.Get("/people")
			webtest.WantText(t, page, s.announced)
			webtest.WantText(t, page, newcomer.Name+" gets all of the co-op’s records")
			if strings.HasPrefix(bylaw, "join-questions") {
				webtest.WantText(t, page, "Why?")
			}
			form, _ := webtest.FillForm(t, "/people", page, "admit")
			webtest.WantText(t, a.Submit(form), s.done)
			if !s.joins {
				if ana.See().State.People.Devices.Has(newcomer.See().Device) {
					t.Errorf("with %s, %s is authorized", bylaw, newcomer.Name)
				}
				continue
			}
			newcomer.Await("admission", nodetest.Joined)
			nodetest.AwaitSame(ana, newcomer)
			if got := newcomer.See().Me.Status; (got == member.StatusMember) != (s == alone) {
				t.Errorf("with %s, %s is %s", bylaw, newcomer.Name, got)
			}
		}
	}
}

func TestApprovalWithoutTellersIsPending(t *testing.T) {
	for bylaw, want := range map[string]string{"endorsements=1": "membership is pending", "quorum=40": "you voted yes"} {
		street, ana, others := nodetest.Willow(t, true, "Bo")
		nodetest.Decide([]string{"bylaw:" + bylaw, "tellers:Bo"}, ana, others[0])
		invite, err := ana.Invite(t.Context(), 1, 0, true)
		if err != nil {
			t.Fatal(err)
		}
		nodetest.AwaitSame(ana, others[0])
		street.Part(ana)
		chi := nodetest.Join(t, street, invite.Code, "Chi")
		street.Meet(ana, chi)
		ana.Await("the request", func(v *view.View) bool { return len(v.PendingJoins()) > 0 })
		page := webtest.OpenAsMember(t, ana).Post("/people", "do", "admit", "id", chi.See().Device.String())
		webtest.WantText(t, page, want)
	}
}

// askToJoin has someone ask to join at a house with an invitation that needs approval.
func askToJoin(t *testing.T, street *nodetest.Street, at *nodetest.House, name string) *nodetest.House {
	t.Helper()
	invite, err := at.Invite(t.Context(), 1, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	applicant := nodetest.Join(t, street, invite.Code, name)
	street.Meet(at, applicant)
	at.Await("the request", func(v *view.View) bool { _, err := v.FindPendingJoin(name); return err == nil })
	return applicant
}

func TestVoteShowsTheApplicantAndCanBeRepeated(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	gus := askToJoin(t, street, ana, "Gus").See()
	a.Post("/", "do", "admit", "id", gus.Device.String())
	nodetest.AwaitSame(ana, bo)
	vote := nodetest.Ask(bo, func(v *view.View) proposal.Proposal { return *v.OpenProposals()[0] })
	page := "/decisions/" + vote.ID.String()
	webtest.CheckPageTexts(t, b, page, "Gus becomes a member", gus.VerificationCode())
	webtest.CheckPageTexts(t, a, "/", "!Gus wants to join")
	webtest.CheckPageTexts(t, a, "/people", "The members vote until", "Approve as a guest", "!They match")

	bo.Votes(vote.ID, proposal.No)
	nodetest.AwaitSame(ana, bo)
	webtest.CheckPageTexts(t, b, page, "Gus becomes a member", "Rejected")
	webtest.CheckPageTexts(t, a, "/people", "ended without admitting them", "Propose again")
	webtest.WantText(t, a.Post("/people", "do", "admit", "id", gus.Device.String()), "The members vote on Gus until")
}

func TestDismissedGuestIsTold(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	bo, a := others[0], webtest.OpenAsMember(t, ana)
	b := webtest.OpenAsMember(t, bo)
	page := webtest.PageOfPerson(bo)
	ana.Votes(ana.Does(people.ProposeMembers{Who: []string{"Bo"}}), proposal.No)
	webtest.CheckPageTexts(t, a, "/", "The vote on Bo did not pass", "Review their access")
	webtest.WantText(t, a.Post(page, "do", "dismiss"), "Access ended")
	bo.Await("the end of his access", func(v *view.View) bool { return v.Broken != nil || v.ShutOut != nil })
	webtest.CheckPageTexts(t, b, "/", "has ended your access", "!You have left", "!has left")
	webtest.CheckPageTexts(t, a, page, "Propose expulsion")
	webtest.CheckPageTexts(t, a, "/decisions/new?what=expel", "Bo")
}

func TestUnderRules8ApprovalMakesAGuestAndGrowthIsNoRefusal(t *testing.T) {
	street, ana, others := nodetest.OnRules(t, 8, "Bo")
	bo, a := others[0], webtest.OpenAsMember(t, ana)
	var votes []record.ID
	for _, name := range []string{"Cy", "Di", "Ed", "Flo"} {
		applicant := askToJoin(t, street, ana, name)
		webtest.CheckPageTexts(t, a, "/people", "starts the vote", name+" gets all of the co-op’s records",
			"Propose the upgrade")
		ana.Refuses(people.ProposeMembers{Who: []string{name}}, "rules/upgrade-needed")
		webtest.WantText(t, a.Post("/people", "do", "admit", "id", applicant.See().Device.String()), "joined as a guest")
		applicant.Close() // its clock would contradict the members'
		votes = append(votes, nodetest.Ask(ana, func(v *view.View) record.ID {
			guest, _ := view.FindMember(v.State, name)
			vote, _ := v.AdmissionVote(guest.ID)
			return vote.ID
		}))
	}
	bo.Votes(votes[3], proposal.No)
	for _, vote := range votes[:3] {
		bo.Votes(vote, proposal.Yes)
	}
	nodetest.AwaitSame(ana, bo)
	ana.Sleep(31 * 24 * time.Hour)
	bo.Sleep(31 * 24 * time.Hour)
	ana.Await("the deadline", func(v *view.View) bool { return v.State.Proposals.Undecided.Len() == 0 })
	webtest.CheckPageTexts(t, a, "/decisions/"+votes[2].String(), "No result", "!Rejected")
	webtest.CheckPageTexts(t, a, "/", "The vote on Flo did not pass", "Propose expulsion", "!The vote on Ed",
		"Propose membership for Ed")
}

// dismissalForms sends the form that ends a guest's access.
func dismissalForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	trial := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	trial.Send(webtest.PageOfPerson(others[0]), "dismiss")
}
