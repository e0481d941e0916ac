package people_test

import (
	"testing"

	"coop/crdt/member"
	"coop/node/desk"
	"coop/node/nodetest"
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
		c := webtest.NewTemplateCoop(t, "", bylaw)
		a := webtest.OpenAsMember(t, c.Ana)
		invite, err := c.Ana.Invite(t.Context(), 2, 0, true)
		if err != nil {
			t.Fatal(err)
		}
		for i, s := range steps {
			newcomer := nodetest.Join(t, c.Street, invite.Code, []string{"Bo", "Chi"}[i])
			c.Street.Meet(c.Ana, newcomer)
			c.Ana.Await("the request", func(d *desk.Desk) bool { return len(d.AtDoor()) > 0 })
			page := a.Get("/people")
			webtest.WantText(t, page, s.announced)
			form, _ := webtest.FillForm(t, "/people", page, "admit", "member", "1")
			webtest.WantText(t, a.Submit(form), s.done)
			newcomer.Await("admission", nodetest.Joined)
			nodetest.AwaitSame(c.Ana, newcomer)
			if got := newcomer.See().Me.Status; (got == member.StatusMember) != (s == alone) {
				t.Errorf("with %s, %s is %s", bylaw, newcomer.Name, got)
			}
		}
	}
}
