package decide_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// roomCoop is a co-op whose meeting has begun. Ana and Bo are its officers and scrutineers, and Ana holds Chi's proxy.
type roomCoop struct {
	pollCoop
	ana, bo                   *nodetest.House
	meeting, motion, election string // IDs
}

// newEuroCoop is like newPollCoop, with euros.
func newEuroCoop(t *testing.T, others ...string) (c pollCoop) {
	_, ana, rest := nodetest.Willow(t, true, others...)
	c.houses = append([]*nodetest.House{ana}, rest...)
	for _, h := range c.houses {
		c.people = append(c.people, webtest.OpenAsMember(t, h))
	}
	return c
}

func newRoomCoop(t *testing.T) roomCoop { return newRoomCoopWith(t, "A <b>freezer") }

// newRoomCoopWith is like newRoomCoop, with the given title for the motion.
func newRoomCoopWith(t *testing.T, motion string) roomCoop {
	c := roomCoop{pollCoop: newEuroCoop(t, "Bo", "Chi", "Dee")}
	c.ana, c.bo = c.houses[0], c.houses[1]
	nodetest.Decide([]string{
		"bylaw:meeting-decides=votes-cast", "bylaw:proxy-max=2", "office:Ana,scrutineer", "office:Bo,scrutineer",
	}, c.houses...)
	c.meeting = webtest.BeginMeeting(c.ana)
	c.motion = c.do(c.ana, decide.OpenProposal{
		Title: motion, Text: "The old one leaks.", Effects: []string{"budget:Dee,900 euro,Freezer"}, Meeting: c.meeting,
	})
	c.election = c.addElection("elect")
	c.do(c.houses[2], decide.SetProxy{Holder: "Ana", Meeting: c.meeting})
	return c
}

func (c roomCoop) do(by *nodetest.House, cmd command.Command) string {
	id := by.Does(cmd)
	if c.houses[0].Name != "Ana" { // without her, the only teller, nothing is confirmed
		for _, h := range c.houses {
			h.Await("the record", func(v *view.View) bool { return slices.Contains(v.State.Pending, id) })
		}
	} else {
		c.sync()
	}
	return id.String()
}

func (c roomCoop) addElection(kind string) string {
	return c.do(c.ana, decide.OpenProposal{
		Title: "Cook", Role: "cook", Type: kind, Meeting: c.meeting, Options: []decide.PollOption{{Person: "Chi"}, {Person: "Dee"}},
	})
}

// both has Ana and Bo give the same command.
func (c roomCoop) both(cmd command.Command) {
	c.do(c.ana, cmd)
	c.do(c.bo, cmd)
}

func (c roomCoop) roll() decide.SignAttendance {
	return decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo"}, Proxies: []string{"Dee=Bo"}}
}

func roomPages(t *testing.T, ctx context.Context) {
	c := newRoomCoopWith(t, "Buy a freezer") // the secretary's guide shows these pages
	c.both(c.roll())
	counted := c.addElection("elect")
	c.both(decide.SignCount{Proposal: counted, Papers: "1 2\n2\n1"})
	c.do(c.bo, decide.SignCount{Proposal: c.motion, Totals: []string{"yes=3"}})
	a, at := c.people[0], "/meetings/"+c.meeting
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"meeting-edit": at + "/edit", "meeting-notice": at + "/notice", "meeting-election": at + "/election",
		"room-empty": "/meetings/" + webtest.BeginMeeting(c.ana) + "/chair", "room": "/items/" + c.motion,
		"room-election": "/items/" + c.election, "room-roll": at + "/roll", "room-count": "/items/" + c.motion + "/count",
		"room-papers": "/items/" + c.election + "/count", "room-decision": "/decisions/" + counted,
	})
}

func roomForms(t *testing.T, covered map[string]bool) {
	c := newRoomCoop(t)
	a, b := webtest.FormTrial{User: c.people[0], T: t, Covered: covered}, webtest.FormTrial{User: c.people[1], T: t, Covered: covered}
	at, motion, me := "/meetings/"+c.meeting, "/items/"+c.motion, c.ana.See().Me.ID.String()
	a.Send(at+"/edit", "", "place", "The yard")
	a.Send(at+"/election", "", "title", "Baker", "role", "baker", "candidate", me)
	a.Send(motion, "amend", "amount", "700")
	a.Send(motion, "proxy", "option", "no", "grantor", c.houses[2].See().Me.ID.String())
	a.Send("/items/"+c.election, "nominate", "person", me)
	a.Send("/items/"+c.election, "postpone")
	a.Send(at+"/roll", "sign", "present", me)
	c.sync()
	b.Send(at+"/roll", "confirm")
	c.sync()
	a.Send(motion+"/end", "close")
	a.Send(motion+"/count", "sign", "total-yes", "2")
	c.sync()
	b.Send(motion+"/count", "confirm")
	b.Send(motion, "demand")
	b.Send(motion+"/count", "remove")
	b.Send(motion, "reorder")
}

// TestRoomResultIsChallenged follows a wrong count through a demand to the vote in the app.
func TestRoomResultIsChallenged(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	bo, chi, dee := c.people[1], c.people[2], c.people[3]
	c.ana.Refuses(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=3"}}, "room/no-roll")
	c.do(c.ana, c.roll())
	webtest.CheckPageTexts(t, bo, "/", "needs a second signature")
	c.do(c.bo, c.roll())
	webtest.CheckPageTexts(t, dee, "/news", "holds your written proxy")
	for typed, code := range map[string]string{
		"yes": "room/total", "yes=-1": "room/total", "maybe=1": "choice/no-answer", "yes=5": "room/cast",
	} {
		c.ana.Refuses(decide.SignCount{Proposal: c.motion, Totals: []string{typed}}, code)
	}
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=3", "no=1"}})
	webtest.CheckPageTexts(t, chi, "/", "can still demand a vote in the app")
	webtest.CheckPageTexts(t, chi, "/decisions/"+c.motion, "Carried: 3 for, 1 against", "unless 2 members demand", "!Submit vote",
		"votes cast", "!of all members", "!Not voted")
	chi.Post("/items/"+c.motion, "do", "demand")
	dee.Post("/items/"+c.motion, "do", "demand")
	c.sync()
	webtest.CheckPageTexts(t, bo, "/news", "is being repeated in the app")
	dee.Post("/decisions/"+c.motion, "do", "vote", "option", "no")
	c.closeAfter(15 * 24 * time.Hour)
	webtest.CheckPageTexts(t, bo, "/meetings/"+c.meeting+"/minutes", "in place of the vote in the room",
		"disputed and not confirmed", "Yes: 3; No: 1", "the meeting did not vote on it")

	next := c.do(c.bo, decide.CallMeeting{Title: "Again", Start: "2099-01-05 23:00", End: "01:00", Agenda: "Cook", Secretary: "Ana"})
	dee.Post("/items/"+c.election, "do", "postpone", "meeting", next)
	c.do(c.bo, decide.MoveMeeting{Meeting: next, Start: "2099-01-12 23:00", Agenda: "Cook and cake"})
	webtest.CheckPageTexts(t, chi, "/meetings/"+next+"/notice", "Proposal: Cook", "Chi, Dee", "13 January 2099 01:00", "Cook and cake")
	c.bo.Refuses(decide.PostponeItem{Proposal: c.election, Meeting: next}, "room/postponed")
}

func TestTieInTheRoomNeedsALot(t *testing.T) {
	tier.Long(t)
	c := newRoomCoop(t)
	c.both(c.roll())
	const file = "2 1\n1 1 2 0\n3 2 0\n0\n\"Dee\"\n\"Chi\"\n\"Cook\"\n" // in another order than the options
	c.ana.Refuses(decide.SignCount{Proposal: c.election, Papers: "1\n2"}, "room/needs-lot")
	c.ana.Refuses(decide.SignCount{Proposal: c.election, Papers: "1\n2 2"}, "room/paper")
	c.do(c.ana, decide.SignCount{Proposal: c.election, BLT: file})
	c.do(c.bo, decide.SignCount{Proposal: c.election, Papers: "1\n2, 1\n\n1\n1"})
	webtest.CheckPageTexts(t, c.people[2], "/items/"+c.election, "Paper ballot, counted by Ana and Bo", "This result is provisional")

	tied := c.addElection("approve")
	c.both(decide.SignCount{Proposal: tied, Totals: []string{"Chi=2", "Dee=2"}, Voters: 4})
	at := "/items/" + tied + "/count"
	proceed(c.people[0], t, at, c.people[0].Get(at), "sign", "again-#1", "1", "again-#2", "3")
	c.sync()
	webtest.CheckPageTexts(t, c.people[1], "/items/"+tied, "entered a new count", "The result becomes final on")
	webtest.CheckPageTexts(t, c.people[1], "/meetings/"+c.meeting, "these minutes leave it out")
	webtest.WantText(t, proceed(c.people[1], t, at, c.people[1].Get(at), "confirm"), "Chosen after a run-off: Dee")
}

// TestRoomRequestStopsVoting checks that a request to close stops the vote, but not before its notice has ended.
func TestRoomRequestStopsVoting(t *testing.T) {
	tier.Long(t)
	c := newRoomCoop(t)
	c.both(decide.Vote{Proposal: c.motion, Option: "yes"})
	c.do(c.houses[2], decide.Vote{Proposal: c.motion, Option: "yes"})
	c.both(decide.ConcludeItem{Proposal: c.motion})
	dee := c.people[3]
	webtest.CheckPageTexts(t, dee, "/decisions/"+c.motion, "The notice period runs until", "Submit vote")
	c.ana.Close() // the only teller
	dee.Sleep(15 * 24 * time.Hour)
	webtest.CheckPageTexts(t, dee, "/decisions/"+c.motion, "Carried: 3 for", "This result is provisional", "!Submit vote")
	dee.Refuses(decide.Vote{Proposal: c.motion, Option: "no"}, "room/concluded")
}

// TestElectionIgnoresOtherFields checks that a request cannot set what the form of a meeting's election does not offer.
func TestElectionIgnoresOtherFields(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	nodetest.Decide([]string{"bylaw:meeting-decides=votes-cast"}, ana, others[0])
	a := webtest.OpenAsMember(t, ana)
	page := a.Post("/meetings/"+webtest.BeginMeeting(ana)+"/election",
		"title", "Baker", "role", "baker", "type", "approve", "seats", "1", "candidate", ana.See().Me.ID.String(),
		"rule", "constitutional", "text", "Not on the form")
	p := workerCoop{t: t, ana: a}.proposal(webtest.PagePath(page))
	if p.Title != "Baker" || p.Rule == "constitutional" || p.Text != "" {
		t.Errorf("got the title %q, the rule %q and the text %q", p.Title, p.Rule, p.Text)
	}
}

func TestLeavingLowersTheQuorumButNotTheMinutes(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi"}, Proxies: []string{"Dee=Chi"}})
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=4"}})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Bo"}})
	at := "/meetings/" + c.meeting
	webtest.WantText(t, c.people[0].Get(at+"/chair"), "1 of 4 present or represented")
	webtest.WantText(t, c.people[0].Get(at), "present or represented: 4 of 4", "Chi holds the proxy of Dee")
}

func TestChairIsWarnedOfAProxyBeyondTheLimit(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	chair, warning := "/meetings/"+c.meeting+"/chair", "Ana holds more proxies than the bylaws allow, so Dee is not represented"
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo"}, Proxies: []string{"Dee=Ana"}})
	webtest.CheckPageTexts(t, c.people[0], chair, "4 of 4 present or represented", "!more proxies")
	c.do(c.bo, decide.SetProxy{Holder: "Ana", Meeting: c.meeting})
	webtest.CheckPageTexts(t, c.people[0], chair, "3 of 4 present or represented", warning)
	webtest.CheckPageTexts(t, c.people[0], "/meetings/"+c.meeting+"/roll", warning)
}

func TestAttendanceListAddsNobodyToABoardsQuorum(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardMeeting(t)
	nodetest.Decide([]string{"office:Ana,scrutineer", "office:Bo,scrutineer"}, c.houses...)
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Dee"}})
	webtest.CheckPageTexts(t, c.people[0], "/meetings/"+c.meeting+"/chair", "1 of 3 present")
}

func TestInquorateMeetingExplainsTheQuorumOfTheApp(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	nodetest.Decide([]string{"bylaw:meeting-quorum=75"}, c.houses...)
	c.meeting = webtest.BeginMeeting(c.ana)
	c.sync()
	at, hint := "/meetings/"+c.meeting, "A vote in the app has its own quorum"
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana"}})
	for _, page := range []string{at, at + "/chair"} {
		webtest.CheckPageTexts(t, c.people[0], page, "Not quorate", hint)
	}
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi", "Dee"}})
	for _, page := range []string{at, at + "/chair"} {
		webtest.CheckPageTexts(t, c.people[0], page, "Quorate: 4 of 4", "!"+hint)
	}
}

func TestApprovalOfABudgetNamesTheOwnVotesThatItNeeds(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	poll := decide.OpenProposal{
		Title: "Equipment", Type: "approve", Meeting: c.meeting, Options: []decide.PollOption{{Text: "Oven"}, {Text: "Van"}},
	}
	needs := "At least 3 people must vote for each winner themselves."
	webtest.WantNoText(t, c.people[0].Get("/decisions/"+c.do(c.ana, poll)), needs)
	poll.Effects = []string{"budget:Dee,900 euro,Equipment"}
	webtest.WantText(t, c.people[0].Get("/decisions/"+c.do(c.ana, poll)), needs)
}

func TestOpenMeetingFormKeepsWhatWasSavedMeanwhile(t *testing.T) {
	c := newRoomCoop(t)
	webtest.CheckConcurrentEdits(t, c.people[0], "/meetings/"+c.meeting+"/edit", "",
		"agenda", "The roof", "place", "The yard", "title", "Spring meeting")
}

func TestHallLeadsWithTheCountByHand(t *testing.T) {
	c := newRoomCoop(t)
	c.both(c.roll())
	ana, at := c.people[0], "/items/"+c.motion
	if page := ana.Get(at); !strings.Contains(page, `"btn" href="`+at+`/count"`) || strings.Contains(page, `"btn" href="`+at+`/end"`) {
		t.Errorf("counting is not the main button:\n%s", page)
	}
	webtest.CheckPageTexts(t, ana, "/items/"+c.election, "1. Chi", "2. Dee", "!First choices")
	webtest.CheckPageTexts(t, ana, at, "!Votes in the app")
	c.do(c.bo, decide.Vote{Proposal: c.motion, Option: "yes"})
	webtest.CheckPageTexts(t, ana, at, "Votes in the app")
}
