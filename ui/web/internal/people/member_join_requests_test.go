package people_test

import (
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// TestApprovalTakesTheStepItAnnounces has the founder approve Bo and then Chi with the card's main button.
func TestApprovalTakesTheStepItAnnounces(t *testing.T) {
	type step struct{ announced, done string }
	alone := step{"Approving makes them a member", "is now a member"}
	for bylaw, steps := range map[string][]step{
		"endorsements=0":      {alone, {"starts the vote", "The vote on their membership has started"}},
		"endorsements=1":      {alone, alone},
		"endorsements=2":      {alone, {"endorses them", "needs more endorsements"}},
		"join-questions=Why?": {{"wants to join", "has joined as a guest, and cannot vote"}},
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
			form, _ := webtest.FillForm(t, "/people", page, "admit", "member", "1")
			webtest.WantText(t, a.Submit(form), s.done)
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
		page := webtest.OpenAsMember(t, ana).Post("/people", "do", "admit", "member", "1", "id", chi.See().Device.String())
		webtest.WantText(t, page, want)
	}
}
