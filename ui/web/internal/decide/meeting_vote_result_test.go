package decide_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func TestHandsAreCountedWithVotesFromTheApp(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	at, ana, bo := "/items/"+c.motion+"/count", c.people[0], c.people[1]
	c.do(c.ana, decide.Vote{Proposal: c.motion, Option: "yes"}) // for Chi too
	c.do(c.houses[3], decide.Vote{Proposal: c.motion, Option: "no"})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo"}})
	c.ana.Refuses(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=2"}, FromApp: true}, "room/counted-twice")
	webtest.CheckPageTexts(t, ana, at, "Votes in the app: 3", "already voted in the app: Ana and Chi")
	proceed(ana, t, at, ana.Get(at), "sign", "app", "add", "total-yes", "1")
	c.sync()
	webtest.CheckPageTexts(t, bo, at, "Declared: carried")
	webtest.WantText(t, proceed(bo, t, at, bo.Get(at), "confirm"), "Carried: 3 for, 1 against")
	c.sync()
	webtest.CheckPageTexts(t, c.people[2], "/", "can still demand a vote")
}

func TestMinutesGetAnAddendumOnlyForAChange(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	minutes, dee := "/meetings/"+c.meeting+"/minutes", c.people[3]
	c.both(c.roll())
	c.do(c.ana, decide.AmendItem{Proposal: c.motion, Text: "A small one.", Amounts: []string{"700"}})
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=1", "no=3"}})
	c.both(decide.SignCount{Proposal: c.election, Papers: "1\n1\n2"})
	c.signMinutes()
	webtest.CheckPageTexts(t, dee, minutes, "Original wordingThe old one leaks.", "900", "A small one.", "ElectedChi", "!Addendum")
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=3", "no=1"}})
	c.closeAfter(15 * 24 * time.Hour)
	page := dee.Get(minutes)
	webtest.WantText(t, page, "Not carried: 1 for", "The scrutineers corrected the result", "Carried: 3 for", "since become final")
	if n := strings.Count(page, "Addendum of"); n != 1 {
		t.Errorf("got %d addenda, want one for the motion alone", n)
	}
	webtest.CheckPageTexts(t, dee, minutes, "was open to challenge until", "!becomes final")
	if p := c.shown(t, c.motion); !p.ResultDate().Equal(p.Item.Meeting.Start) {
		t.Errorf("the result is dated %v, want the meeting's start", p.ResultDate())
	}
	webtest.CheckPageTexts(t, dee, "/decisions?which=rejected", "Not passed", "!Rejected")
}

func TestMeetingVotesOnAmendmentsFirst(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	chi := c.people[2]
	motion := c.do(c.ana, decide.OpenProposal{Title: "House rules", Text: "Quiet at 22.\n\nNo dogs.\n\nNo bikes.", Meeting: c.meeting})
	propose := func(text string) string {
		return c.do(c.houses[2], decide.ProposeAmendment{Proposal: motion, Text: text})
	}
	quiet, dogs := propose("Quiet at 23.\n\nNo dogs.\n\nNo bikes."), propose("Quiet at 22.\n\nSmall dogs.\n\nNo bikes.")
	bikes := propose("Quiet at 22.\n\nNo dogs.\n\nBikes outside.")
	webtest.CheckPageTexts(t, chi, "/decisions/"+motion+"/amendments/"+quiet, "Put it to the meeting")
	vote := c.do(c.houses[2], decide.PromoteAmendment{Amendment: quiet})
	c.houses[2].Refuses(decide.CorrectTitle{Proposal: vote, Title: "Later", Restart: true}, "title/fixed")
	c.do(c.ana, decide.AcceptAmendment{Amendment: dogs})
	c.do(c.ana, decide.AcceptAmendment{Amendment: bikes})
	c.houses[2].Refuses(decide.ReorderItem{Proposal: motion}, "room/not-officer")
	c.do(c.bo, decide.ReorderItem{Proposal: motion, Before: c.motion})
	webtest.CheckPageTexts(t, chi, "/meetings/"+c.meeting+"/chair", "If this amendment is carried", "Quiet at 23.")
	webtest.CheckPageTexts(t, chi, "/items/"+motion, "Vote on the amendments to this motion first")
	c.both(c.roll())
	c.both(decide.SignCount{Proposal: vote, Totals: []string{"yes=3", "no=1"}})
	webtest.CheckPageTexts(t, chi, "/items/"+motion, "Quiet at 23.", "Small dogs.", "Bikes outside.", "!must record")
	webtest.CheckPageTexts(t, chi, "/decisions/"+motion+"/amendments/"+quiet, "Carried at the meeting", "!Put it to")

	// Scrutineers who are no officers leave the new wording to the chair.
	c.do(c.ana, decide.AppointOfficers{Meeting: c.meeting, Chair: "Chi", Secretary: "Dee"})
	vote = c.do(c.houses[2], decide.PromoteAmendment{Amendment: propose("Quiet at 23.\n\nAny dogs.\n\nBikes outside.")})
	c.both(decide.SignCount{Proposal: vote, Totals: []string{"yes=4"}})
	c.ana.Refuses(decide.SignCount{Proposal: motion, Totals: []string{"yes=4"}}, "room/amendment-carried")
	webtest.CheckPageTexts(t, chi, "/", "which you need to record")
	c.do(c.houses[2], decide.AmendItem{Proposal: motion})
	c.both(decide.SignCount{Proposal: motion, Totals: []string{"yes=4"}})
	webtest.CheckPageTexts(t, chi, "/items/"+motion, "Any dogs.", "Carried: 4 for")
}

func TestPostponedMotionKeepsItsCarriedAmendment(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	chair := c.houses[2]
	c.do(c.ana, decide.AppointOfficers{Meeting: c.meeting, Chair: "Chi", Secretary: "Dee"})
	amendment := c.do(chair, decide.ProposeAmendment{Proposal: c.motion, Text: "A used one will do."})
	vote := c.do(chair, decide.PromoteAmendment{Amendment: amendment})
	c.both(c.roll())
	c.both(decide.SignCount{Proposal: vote, Totals: []string{"yes=4"}})
	c.do(chair, decide.PostponeItem{Proposal: c.motion})
	next := webtest.BeginMeeting(chair)
	c.do(chair, decide.PostponeItem{Proposal: c.motion, Meeting: next})
	webtest.CheckPageTexts(t, c.people[2], "/meetings/"+next+"/notice", "A used one will do.", "!The old one leaks.")
}

// falseResult declares that one vote against has carried a motion.
type falseResult struct{ motion string }

func (cmd falseResult) Records(a *command.Author) ([]command.Unsigned, error) {
	p, _ := view.FindProposal(a.State, cmd.motion)
	b := proposal.CountBody{Poll: p.ID, Totals: []uint32{1, 0, 0}}
	b, _, err := a.State.Proposals.Declare(a.State.People, p, b, proposal.Declaring{Early: true})
	b.Result.Carried = true
	return []command.Unsigned{{Kind: proposal.KindCount, Body: record.MarshalFields(b)}}, err
}

func TestFalseResultIsPointedOut(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	c.both(c.roll())
	c.bo.Refuses(decide.SignCount{Proposal: c.motion, Confirm: c.do(c.ana, falseResult{c.motion})}, "room/doubtful")
	c.do(c.bo, falseResult{c.motion})
	for _, page := range []string{"/", "/decisions/" + c.motion, "/meetings/" + c.meeting + "/minutes"} {
		webtest.CheckPageTexts(t, c.people[2], page, "follow from the votes that were counted")
	}
	c.both(decide.SignCount{Proposal: c.motion, Remove: true})
	webtest.CheckPageTexts(t, c.people[2], "/news", "signed the removal")
	webtest.CheckPageTexts(t, c.people[2], "/decisions/"+c.motion, "Submit vote", "!follow from")
}

func TestWinnerDeclinesOnTheItemsPage(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	at, chi := "/items/"+c.election, c.people[2]
	for _, h := range slices.Backward(c.houses) {
		h.Sleep(14*24*time.Hour + time.Minute)
	}
	c.both(c.roll())
	c.both(decide.SignCount{Proposal: c.election, Papers: "1\n1\n2"})
	webtest.WantText(t, proceed(chi, t, at, chi.Get(at), "stand-down"), "not taking the seat: Chi", "Seats left vacant: 1")
}

func TestMinutesShowCastingVoteAndSecondRound(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	nodetest.Decide([]string{"bylaw:casting-vote=chair"}, c.houses...)
	motion, election := c.do(c.ana, decide.OpenProposal{Title: "Sundays", Meeting: c.meeting}), c.addElection("approve")
	c.both(c.roll())
	c.ana.Refuses(decide.SignCount{Proposal: motion, Totals: []string{"no=3"}, CastingVote: "yes"}, "room/casting-form")
	c.both(decide.SignCount{Proposal: motion, Totals: []string{"yes=2", "no=2"}, CastingVote: "yes"})
	webtest.CheckPageTexts(t, c.people[0], "/items/"+motion+"/count", "No casting vote", "Declared: carried")
	count := decide.SignCount{Proposal: election, Totals: []string{"Chi=2", "Dee=1"}, Voters: 4, Majority: true}
	c.both(count)
	webtest.CheckPageTexts(t, c.people[0], "/items/"+election+"/count", "second round must decide", "Second round")
	count.RunOff = []string{"Chi=1", "Dee=3"}
	c.both(count)
	webtest.CheckPageTexts(t, c.people[2], "/meetings/"+c.meeting+"/minutes", "Carried by the chair",
		"casting vote: 2 for, 2 against", "majority in the first round3", "Dee: 3", "ElectedDee", "!follow from")
}

func TestCorrectionTakesNoLaterListUnnoticed(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo"}}) // Ana represents Chi
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=2", "no=1"}})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Dee"}})
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=3"}, KeepList: true})
	slip := decide.SignCount{Proposal: c.motion, Totals: []string{"yes=2", "no=2"}, KeepList: true}
	c.ana.Refuses(slip, "room/other-list")
	slip.KeepList = false
	c.do(c.ana, slip)
	webtest.CheckPageTexts(t, c.people[1], "/items/"+c.motion+"/count", "with 4 instead of 3 taking part")
}
