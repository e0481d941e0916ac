package decide_test

import (
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// putAmendment returns the meeting's vote on another text for a motion.
func (c roomCoop) putAmendment(motion, text string) string {
	amendment := c.do(c.houses[2], decide.ProposeAmendment{Proposal: motion, Text: text})
	return c.do(c.houses[2], decide.PromoteAmendment{Amendment: amendment})
}

func TestCarriedAmendmentAsksForTheAmount(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	at, chi := "/items/"+c.motion, c.people[2]
	c.both(c.roll())
	c.do(c.ana, decide.AmendItem{Proposal: c.motion, Text: "Spend 900."})
	c.both(decide.SignCount{Proposal: c.putAmendment(c.motion, "Spend 600."), Totals: []string{"yes=4"}})
	c.ana.Refuses(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=4"}}, "room/amendment-carried")
	c.ana.Refuses(decide.AmendItem{Proposal: c.motion}, "room/amendment-amount")
	webtest.CheckPageTexts(t, c.people[0], at, "enter the amount too")
	c.do(c.ana, decide.AmendItem{Proposal: c.motion, Amounts: []string{"900"}})
	webtest.CheckPageTexts(t, chi, at+"/count", "Spend 600.", "still the amount that applies")
	c.do(c.ana, decide.AmendItem{Proposal: c.motion, Amounts: []string{"600"}})
	webtest.CheckPageTexts(t, chi, at, "Spend 600.", "!still the amount that applies")
}

func TestWordingFollowsACorrectedAmendment(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	motion := c.do(c.ana, decide.OpenProposal{Title: "Rules", Text: "Shares 50.\n\nInterest 2.", Meeting: c.meeting})
	at, chi := "/items/"+motion, c.people[2]
	first := c.putAmendment(motion, "Shares 25.\n\nInterest 2.")
	second := c.putAmendment(motion, "Shares 50.\n\nInterest 4.")
	count := func(id string, totals ...string) { c.both(decide.SignCount{Proposal: id, Totals: totals}) }
	for _, page := range []string{"", "/count", "/ballot-papers"} {
		webtest.CheckPageTexts(t, c.people[0], "/items/"+second+page, "Amendment 2 to Rules", "Interest 4.")
	}
	c.both(c.roll())
	count(first, "yes=4")
	count(second, "yes=3", "no=1")
	count(motion, "yes=4")
	count(second, "yes=1", "no=3")
	for _, page := range []string{at, "/items/" + second, "/meetings/" + c.meeting + "/minutes"} {
		webtest.CheckPageTexts(t, chi, page, "includes amendment 2, which was not carried")
	}
	c.both(decide.SignCount{Proposal: motion, Remove: true})
	c.ana.Refuses(decide.SignCount{Proposal: motion, Totals: []string{"yes=4"}}, "room/amendment-undone")
	c.do(c.ana, decide.AmendItem{Proposal: motion})
	count(motion, "yes=4")
	count(first, "yes=3")
	webtest.CheckPageTexts(t, chi, at, "Shares 25.", "Interest 2.", "!text of the motion")
	count(second, "yes=4")
	webtest.CheckPageTexts(t, chi, at, "leaves out amendment 2", "the scrutineers remove")
	c.both(decide.DemandVote{Proposal: first})
	webtest.CheckPageTexts(t, chi, at, "includes amendment 1, whose count was challenged")
}

func TestChallengeWarnsOfAQuorumThatTheAppCannotReach(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	admit := c.do(c.ana, people.ProposeWithoutDevice{Names: []string{"Eve", "Fay"}, Helpers: []string{"Dee"}})
	for _, h := range c.houses[:3] {
		c.do(h, decide.Vote{Proposal: admit, Option: "yes"})
	}
	nodetest.Decide([]string{"bylaw:meeting-quorum=80"}, c.houses...)
	motion := c.do(c.ana, decide.OpenProposal{Title: "Hens", Meeting: c.meeting})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi", "Dee", "Eve"}})
	c.both(decide.SignCount{Proposal: motion, Totals: []string{"yes=5"}})
	c.both(decide.DemandVote{Proposal: motion})
	webtest.CheckPageTexts(t, c.people[2], "/items/"+motion, "4 members can vote in the app, and 5 must take part")
}

func TestItemMovesOnlyToAComingMeeting(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	for title, days := range map[string]int{"Bygone": -3, "Sooner": 20, "Later": 40} {
		start := c.ana.Now().AddDate(0, 0, days).Format("2006-01-02 15:04")
		c.do(c.ana, decide.CallMeeting{Title: title, Start: start, Agenda: "Hens", Secretary: "Bo"})
	}
	page := c.people[0].Get("/items/" + c.do(c.ana, decide.OpenProposal{Title: "Hens", Meeting: c.meeting}))
	if _, rest, _ := strings.Cut(page, "Sooner, "); !strings.Contains(rest, "Later, ") || strings.Contains(page, "Bygone") {
		t.Errorf("the page offers other meetings: %s", webtest.MainText(page))
	}
}

func TestAmendmentsFollowAMovedMotion(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	motion := c.do(c.ana, decide.OpenProposal{Title: "Rules", Text: "Shares 50.\n\nInterest 2.", Meeting: c.meeting})
	first := c.putAmendment(motion, "Shares 25.\n\nInterest 2.")
	second := c.putAmendment(motion, "Shares 50.\n\nInterest 4.")
	c.both(c.roll())
	c.both(decide.SignCount{Proposal: first, Totals: []string{"yes=4"}})
	start := c.ana.Now().AddDate(0, 0, 30).Format("2006-01-02 15:04")
	next := c.do(c.ana, decide.CallMeeting{Title: "Adjourned", Agenda: "The rest", Start: start, Secretary: "Bo"})
	c.do(c.ana, decide.PostponeItem{Proposal: second, Meeting: next})
	c.both(decide.SignCount{Proposal: first, Totals: []string{"yes=1", "no=3"}})
	got := nodetest.Ask(c.ana, func(v *view.View) decide.FloorText {
		old, _ := view.FindProposal(v.State, motion)
		moved, _ := v.State.Proposals.Proposals.Get(v.State.Proposals.PollOf(old.ID).Next)
		return decide.FloorTextOf(v, &v.State.Acts, moved)
	})
	if got.Undecided != 1 || got.Unrecorded() == nil || !strings.HasPrefix(got.Text, "Shares 50.") {
		t.Errorf("the moved motion has %+v, want one undecided amendment and one to take out", got)
	}
}
