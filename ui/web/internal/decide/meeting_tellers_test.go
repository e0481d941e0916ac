package decide_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/webtest"
)

// TestMeetingWithThreeTellersOutlastsTheirAbsences holds a meeting that Bo chairs and Chi minutes. The computers of
// Ana, Dee and Eli are the tellers, and a different two of them confirm the votes and the minutes.
func TestMeetingWithThreeTellersOutlastsTheirAbsences(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dee", "Eli")
	bo, chi, dee, eli := others[0], others[1], others[2], others[3]
	all := []*nodetest.House{ana, bo, chi, dee, eli}
	nodetest.Decide([]string{
		"bylaw:meeting-decides=votes-cast", "office:Bo,scrutineer", "office:Chi,scrutineer",
	}, all...)
	nodetest.Decide([]string{"tellers:Ana,Dee,Eli"}, all...)
	c := roomCoop{pollCoop: pollCoop{houses: all}, ana: bo, bo: chi}
	c.meeting = c.do(bo, decide.CallMeeting{
		Title: "AGM", Start: bo.Now().AddDate(0, 0, 15).Format(time.RFC3339), Agenda: "All", Secretary: "Chi",
	})
	c.motion = c.do(bo, decide.OpenProposal{
		Title: "Freezer", Effects: []string{"budget:Eli,90 euro,Freezer"}, Meeting: c.meeting,
	})
	c.election = c.do(bo, decide.OpenProposal{
		Title: "Cook", Role: "cook", Type: "approve", Meeting: c.meeting,
		Options: []decide.PollOption{{Person: "Dee"}, {Person: "Eli"}},
	})
	for _, h := range all {
		h.Sleep(15*24*time.Hour + time.Hour)
	}

	t.Log("Eli's computer is away, and the other two confirm the vote in the app and the count in the room")
	street.Part(eli)
	c.houses = all[:4]
	for _, h := range []*nodetest.House{ana, bo, chi} {
		c.do(h, decide.Vote{Proposal: c.motion, Option: "yes"})
	}
	c.do(dee, decide.Vote{Proposal: c.motion, Option: "no"})
	c.both(decide.ConcludeItem{Proposal: c.motion})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi", "Dee"}})
	c.both(decide.SignCount{Proposal: c.election, Totals: []string{"Dee=3", "Eli=1"}, Voters: 4})
	secretary := webtest.OpenAsMember(t, chi)
	webtest.CheckPageTexts(t, secretary, "/items/"+c.motion, "Carried: 3 for, 1 against")

	t.Log("Dee leaves too, so the signatures under the minutes are pending until Eli is back")
	street.Part(dee)
	for _, officer := range []*nodetest.House{bo, chi} {
		signature := officer.Does(decide.SignMinutes{Meeting: c.meeting})
		for _, h := range all[:3] {
			h.Await("the signature", func(v *view.View) bool { return slices.Contains(v.State.Pending, signature) })
		}
	}
	c.houses = []*nodetest.House{ana, bo, chi, eli}
	for _, h := range all[:3] {
		street.Meet(h, eli)
	}
	c.sync()
	minutes := "/meetings/" + c.meeting + "/minutes"
	webtest.CheckPageTexts(t, secretary, minutes, "Signed by the chair and the secretary.")

	t.Log("Dee returns, the week for challenges passes, and her audit file proves the results")
	for _, h := range c.houses {
		street.Meet(h, dee)
	}
	c.houses = all
	c.closeAfter(8 * 24 * time.Hour)
	state := dee.See().State.Committed
	if cooks := state.People.Holders("cook"); len(cooks) != 1 || cooks[0] != dee.See().Me.ID {
		t.Errorf("the cooks are %v, want Dee", cooks)
	}
	if budgets := state.Ledger.Budgets.Len(); budgets != 1 {
		t.Errorf("there are %d budgets, want the freezer's", budgets)
	}
	file := webtest.OpenAsMember(t, dee).Get("/audit-file?save=minutes&meeting=" + c.meeting)
	audited, err := allapi.Audit([]byte(file))
	if err != nil || audited.Log == nil {
		t.Fatalf("the audit shows no minutes: %v", err)
	}
	if len(audited.Tellers) != 3 {
		t.Errorf("the audit names the tellers %v, want three", audited.Tellers)
	}
	for _, want := range []string{"Signed by the chair and the secretary.", "Carried: 3 for", "Dee won with"} {
		if !strings.Contains(audited.Log.Markdown, want) {
			t.Errorf("the audited minutes lack %q:\n%s", want, audited.Log.Markdown)
		}
	}
}
