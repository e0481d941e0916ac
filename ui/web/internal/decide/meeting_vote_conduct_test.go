package decide_test

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// newBoardMeeting has the board of Ana, Bo and Chi meet, with a motion that pays Dee.
func newBoardMeeting(t *testing.T) roomCoop {
	c := roomCoop{pollCoop: newEuroCoop(t, "Bo", "Chi", "Dee")}
	c.ana, c.bo = c.houses[0], c.houses[1]
	nodetest.Decide([]string{"board:Board,3,24,all,500 euro,5000"}, c.houses...)
	nodetest.Decide([]string{"office:Ana,board", "office:Bo,board", "office:Chi,board"}, c.houses...)
	begun := c.ana.Now().Local().Add(-time.Hour)
	page := c.people[0].Post("/meetings/new", "title", "Board meeting", "board", "Board", "day", begun.Format(time.DateOnly),
		"start", begun.Format("15:04"), "agenda", "1. The lease", "chair", "Ana", "secretary", "Bo")
	c.meeting = strings.TrimPrefix(webtest.PagePath(page), "/meetings/")
	c.motion = c.do(c.ana, decide.OpenProposal{Title: "A freezer", Effects: []string{"budget:Dee,90 euro,Freezer"}, Meeting: c.meeting})
	return c
}

func (c roomCoop) id(i int) string { return c.houses[i].See().Me.ID.String() }

func (c roomCoop) signMinutes(present ...string) {
	c.both(decide.SignMinutes{Meeting: c.meeting, Present: present})
}

func TestBoardMeetingMinutesDissent(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardMeeting(t)
	ana, bo, chi := c.people[0], c.people[1], c.people[2]
	c.both(decide.Vote{Proposal: c.motion, Option: "yes"})
	changed := decide.BoardVotes{Votes: []decide.DirectorVote{{Director: "Ana", Choices: []string{"no"}}}}
	c.bo.Refuses(decide.ConcludeItem{Proposal: c.motion, Room: &changed}, "board/voted-in-app")
	end := "/items/" + c.motion + "/end"
	webtest.CheckPageTexts(t, ana, end, "A freezer", "Not voted: Chi", "Votes in the room", "!Dee")
	proceed(ana, t, end, ana.Get(end), "close", "vote-"+c.id(2), "no", "reason-"+c.id(2), "Too dear")
	c.sync()
	webtest.CheckPageTexts(t, bo, end, "Chi: No", "Too dear")
	webtest.WantText(t, proceed(bo, t, end, bo.Get(end), "confirm"), "Carried: 2 for, 1 against")
	c.sync()
	webtest.CheckPageTexts(t, chi, "/news", "recorded your vote")

	post := c.do(c.ana, decide.OpenProposal{
		Title: "Chair", Role: "chair", Meeting: c.meeting, Options: []decide.PollOption{{Person: "Ana"}, {Person: "Chi"}},
	})
	c.do(c.ana, decide.ConcludeItem{Proposal: post, Room: &decide.BoardVotes{Papers: []string{"Chi=2", "none=1"}}})
	c.do(c.bo, decide.ConcludeItem{Proposal: post})
	c.signMinutes("Ana", "Bo", "Chi")
	webtest.CheckPageTexts(t, c.people[3], "/meetings/"+c.meeting+"/minutes", "Quorate: 3 of 3", "(in the room): Too dear",
		"Paper ballot, counted by Ana and Bo", "None of these1", "!Addendum")
	if !c.houses[2].See().Me.Holds("chair") {
		t.Error("Chi is not the chair")
	}
}

func TestMinutesListThoseWhoLeftAfterACount(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi"}})
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=3"}})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo"}})
	c.signMinutes()
	webtest.CheckPageTexts(t, c.people[3], "/meetings/"+c.meeting+"/minutes", "Ana, Bo, Chi")
}

func TestCountAndMinutesMarkAWithdrawnCandidate(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	c.do(c.houses[3], decide.NominateCandidate{Proposal: c.election, Withdraw: true})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi"}})
	webtest.CheckPageTexts(t, c.people[0], "/items/"+c.election+"/count", "Dee · No longer a candidate")
	c.both(decide.SignCount{Proposal: c.election, Papers: "1\n1\n1"})
	c.signMinutes()
	webtest.CheckPageTexts(t, c.people[3], "/meetings/"+c.meeting+"/minutes", "Dee (no longer a candidate)")
}

func TestEndOfVoteIsPreviewed(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	pat := c.do(c.ana, people.ProposeWithoutDevice{Names: []string{"Pat"}, Helpers: []string{"Ana"}})
	for _, h := range c.houses[:3] {
		c.do(h, decide.Vote{Proposal: pat, Option: "yes"})
	}
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Pat"}})
	c.do(c.bo, decide.Vote{Proposal: c.motion, Option: "yes"})
	c.do(c.houses[3], decide.Vote{Proposal: c.motion, Option: "yes"})
	webtest.CheckPageTexts(t, c.people[0], "/items/"+c.motion+"/end", "Not voted:", "too few members voted for it themselves",
		"unable to vote in the app: Pat", "show of hands")
	webtest.CheckPageTexts(t, c.people[0], "/meetings/"+c.meeting, "It lapses when the minutes are final", "Its 2 votes so far")
	webtest.CheckPageTexts(t, c.people[0], "/decisions/"+c.motion, "Yes votes needed 3")
}

func TestNoticeKeepsWhatWasAnnounced(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	c.do(c.ana, decide.AmendItem{Proposal: c.motion, Amounts: []string{"700 euro"}})
	c.both(c.roll())
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=4"}})
	c.signMinutes()
	at := "/meetings/" + c.meeting
	webtest.CheckPageTexts(t, c.people[2], at+"/notice", "900.00", "!Resolved", "At least 3 people must vote in favour")
	webtest.WantText(t, c.people[2].Get(at), "Print or email the notice")
}

func TestBallotOffersNoneOfThese(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	at, bo := "/decisions/"+c.election, c.people[1]
	c.do(c.houses[3], decide.NominateCandidate{Proposal: c.election, Withdraw: true})
	c.bo.Refuses(decide.CastBallot{Proposal: c.election, Choices: []string{"Dee"}}, "vote/stood-down")
	c.bo.Refuses(decide.CastBallot{Proposal: c.election, Choices: []string{"Chi", "none"}}, "choice/none-alone")
	if strings.Contains(bo.Get(at), `name="place-2"`) {
		t.Error("the ballot has the candidate who withdrew")
	}
	webtest.WantText(t, bo.PostExpecting(at, http.StatusBadRequest, "do", "vote", "opposable", "yes"), "None of these")
	bo.Post(at, "do", "vote", "opposable", "yes", "option", "none")
	c.do(c.houses[2], decide.CastBallot{Proposal: c.election, Choices: []string{"Chi"}})
	c.do(c.houses[3], decide.CastBallot{Proposal: c.election, Choices: []string{"no"}})
	c.both(decide.ConcludeItem{Proposal: c.election})
	c.closeAfter(15 * 24 * time.Hour)
	webtest.CheckPageTexts(t, bo, at, "Nobody is elected", "Votes for none of them: 2 of 3", "Too little support")
}

// TestLaterResultsAreAddenda reads a meeting of rules 3, where votes can change after the minutes are signed.
func TestLaterResultsAreAddenda(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	_, c := newOldCoop(t, 3)
	ana, bo := c.ana, c.bo
	c.meeting = c.beginEarlierMeeting()
	c.motion = c.doEarlier(ana, decide.OpenProposal{Title: "Close on Mondays", Meeting: c.meeting})
	c.both(decide.Vote{Proposal: c.motion, Option: "yes"})
	c.both(nodetest.AsEarlierRelease(decide.ConcludeItem{Proposal: c.motion}))
	c.doEarlier(bo, decide.SignMinutes{Meeting: c.meeting, Present: []string{"Ana", "Bo"}})
	c.do(ana, decide.Vote{Proposal: c.motion, Option: "no"})
	c.doEarlier(ana, decide.SignMinutes{Meeting: c.meeting})
	c.doEarlier(bo, people.Rename{Name: "Bob"})
	c.closeAfter(15 * 24 * time.Hour)

	text := webtest.MainText(c.people[0].Get("/meetings/" + c.meeting + "/minutes"))
	signed, later, _ := strings.Cut(text, "Addendum of ")
	if !strings.Contains(signed, "Anayes") || strings.Contains(signed, "Bob") ||
		!strings.Contains(later, "Not carried: 1 for, 1 against") {
		t.Errorf("got:\n%s", text)
	}
}

func TestSignedMinutesCanBeCorrected(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	at, ana, bo := "/meetings/"+c.meeting, c.people[0], c.people[1]
	c.signMinutes("Ana", "Bo")
	proceed(bo, t, at, bo.Get(at), "correct", "correction", "Chi attended <too>.")
	c.sync()
	webtest.CheckPageTexts(t, ana, "/", "signed a correction")
	webtest.CheckPageTexts(t, ana, at+"/minutes", "!Addendum")
	proceed(ana, t, at, ana.Get(at), "correct")
	c.sync()
	webtest.CheckPageTexts(t, c.people[2], at+"/minutes", "Addendum of", "Chi attended <too>.", "Bo, Ana")
	webtest.CheckPageTexts(t, c.people[2], "/news", "A correction was added")
}

// TestHallWithoutTellersHasTheSameResults holds one meeting with the teller and one without, after their notice.
func TestHallWithoutTellersHasTheSameResults(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	var results [2][]string
	for run := range results {
		street, teller, hall := nodetest.Willow(t, true, "Bo", "Chi", "Dee", "Eli")
		all := append([]*nodetest.House{teller}, hall...)
		nodetest.Decide([]string{"bylaw:meeting-decides=votes-cast", "office:Bo,scrutineer", "office:Chi,scrutineer"}, all...)
		c := roomCoop{pollCoop: pollCoop{houses: all}, ana: hall[0], bo: hall[1]}
		c.meeting = c.do(c.ana, decide.CallMeeting{
			Title: "AGM", Start: c.ana.Now().AddDate(0, 0, 15).Format(time.RFC3339), Agenda: "All", Secretary: "Chi",
		})
		c.motion = c.do(c.ana, decide.OpenProposal{Title: "Freezer", Effects: []string{"budget:Eli,90 euro,Freezer"}, Meeting: c.meeting})
		c.election = c.do(c.ana, decide.OpenProposal{
			Title: "Cook", Role: "cook", Type: "approve", Meeting: c.meeting, Options: []decide.PollOption{{Person: "Dee"}},
		})
		if run == 1 {
			street.Part(teller)
			c.houses = hall
		}
		for _, h := range all {
			h.Sleep(15*24*time.Hour + time.Hour)
		}
		for i, h := range hall {
			c.do(h, decide.Vote{Proposal: c.motion, Option: []string{"yes", "no"}[i/3]})
		}
		c.both(decide.ConcludeItem{Proposal: c.motion})
		c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Bo", "Chi", "Dee", "Eli"}})
		c.both(decide.SignCount{Proposal: c.election, Totals: []string{"Dee=2"}, Voters: 3, None: 1, Spoiled: 1})
		c.signMinutes()
		if c.houses = all; run == 1 {
			street.Meet(all...)
		}
		c.sync()
		c.closeAfter(8 * 24 * time.Hour)
		for _, id := range []string{c.motion, c.election} {
			p := workerCoop{t: t, ana: webtest.OpenAsMember(t, teller)}.proposal("/decisions/" + id)
			results[run] = append(results[run], p.Status+": "+p.Item.Outcome.Text)
		}
	}
	if got := strings.Join(results[1], "\n"); got != strings.Join(results[0], "\n") || strings.Count(got, "passed") != 2 {
		t.Errorf("with the teller: %q\nwithout: %q", results[0], results[1])
	}
}

// TestSecretResultsComeWhileTheRoomWaits ends two secret votes within a minute, without moving any clock.
func TestSecretResultsComeWhileTheRoomWaits(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	s := newSecretCoop(t)
	c := roomCoop{pollCoop: s.pollCoop, ana: s.houses[0], bo: s.houses[1]}
	c.meeting = webtest.BeginMeeting(c.ana)
	for range 2 {
		at := s.start("simple", "title", "Close on Mondays", "meeting", c.meeting)
		id := strings.TrimPrefix(at, "/decisions/")
		for _, h := range c.houses {
			c.do(h, decide.Vote{Proposal: id, Option: "yes"})
		}
		c.both(decide.ConcludeItem{Proposal: id})
		c.ana.Await("the result", func(v *view.View) bool { return v.State.Proposals.Undecided.Len() == 0 })
		if p := s.proposal(at); p.Status != "passed" || p.Yes != 5 {
			t.Errorf("got %s with %d votes", p.Status, p.Yes)
		}
	}
}

func conductPages(t *testing.T, ctx context.Context) {
	c := newBoardMeeting(t)
	c.do(c.ana, decide.Vote{Proposal: c.motion, Option: "yes"})
	second := c.do(c.ana, decide.OpenProposal{Title: "Close on Mondays", Meeting: c.meeting})
	c.do(c.bo, decide.ConcludeItem{Proposal: second, Room: &decide.BoardVotes{Votes: []decide.DirectorVote{
		{Director: "Bo", Choices: []string{"yes"}}, {Director: "Chi", Choices: []string{"no"}, Reason: "It is our best day"},
	}}})
	a, board := c.people[0], c.meeting
	c.meeting = webtest.BeginMeeting(c.ana)
	election := c.addElection("approve")
	c.do(c.bo, decide.CastBallot{Proposal: election, Choices: []string{"none"}})
	c.both(decide.ConcludeItem{Proposal: election})
	c.signMinutes("Ana", "Bo")
	c.do(c.houses[2], decide.CastBallot{Proposal: election, Choices: []string{"Chi"}})
	c.both(decide.CorrectMinutes{Meeting: c.meeting, Text: "Chi attended too."})
	c.do(c.bo, decide.CorrectMinutes{Meeting: c.meeting, Text: "The roof is 30 years old."})
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"board-meeting": "/meetings/" + board, "board-end": "/items/" + c.motion + "/end",
		"board-confirm": "/items/" + second + "/end", "board-call": "/meetings/new", "opposed": "/decisions/" + election,
		"meeting-corrected": "/meetings/" + c.meeting, "meeting-addenda": "/meetings/" + c.meeting + "/minutes",
	})
}

func conductForms(t *testing.T, covered map[string]bool) {
	c := newBoardMeeting(t)
	a, b := webtest.FormTrial{User: c.people[0], T: t, Covered: covered}, webtest.FormTrial{User: c.people[1], T: t, Covered: covered}
	a.Send("/items/"+c.motion+"/end", "close", "vote-"+c.id(2), "no", "reason-"+c.id(2), "Too dear")
	c.sync()
	b.Send("/items/"+c.motion+"/end", "confirm")
	c.sync()
	c.signMinutes("Ana", "Bo")
	a.Send("/meetings/"+c.meeting, "correct", "correction", "Chi attended too.")

	c = newRoomCoop(t)
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi"}})
	c.both(decide.SignCount{Proposal: c.motion, Totals: []string{"yes=3"}})
	c.both(decide.DemandVote{Proposal: c.motion})
	webtest.CheckPageTexts(t, c.people[2], "/", "you can confirm it")
	webtest.FormTrial{User: c.people[2], T: t, Covered: covered}.Send("/items/"+c.motion, "witness")
}

func TestDirectorsConfirmAVoteInTheRoom(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardMeeting(t)
	at, yes := "/items/"+c.motion, []string{"yes"}
	c.do(c.ana, decide.AppointOfficers{Meeting: c.meeting, Chair: "Ana", Secretary: "Dee"}) // who is no director
	c.bo = c.houses[3]
	c.both(decide.ConcludeItem{Proposal: c.motion, Room: &decide.BoardVotes{Votes: []decide.DirectorVote{
		{Director: "Ana", Choices: yes}, {Director: "Bo", Choices: yes}, {Director: "Chi", Choices: []string{"no"}},
	}}})
	chi := c.people[2]
	webtest.CheckPageTexts(t, chi, "/", "once enough of you confirm it")
	webtest.CheckPageTexts(t, chi, at, "so far: 1", "Quorate: 3 of 3")
	proceed(chi, t, at, chi.Get(at), "witness")
	c.sync()
	c.signMinutes()
	webtest.CheckPageTexts(t, chi, "/meetings/"+c.meeting+"/minutes", "Carried: 2 for, 1 against", "Confirmed byAna, Chi",
		"Chino (in the room)", "Resolved", "!after the decision")
}

func TestBoardIsToldWhyADirectorElectCannotVote(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardMeeting(t)
	nodetest.Decide([]string{"bylaw:meeting-decides=votes-cast", "office:Ana,scrutineer", "office:Bo,scrutineer"}, c.houses...)
	annual := webtest.BeginMeeting(c.ana)
	election := c.do(c.ana, decide.OpenProposal{
		Title: "A director", Role: "board", Meeting: annual, Options: []decide.PollOption{{Person: "Dee"}, {Person: "Chi"}},
	})
	c.both(decide.SignAttendance{Meeting: annual, Present: []string{"Ana", "Bo", "Chi"}})
	c.both(decide.SignCount{Proposal: election, Papers: "Dee\nDee\nDee"})
	votes := decide.BoardVotes{Votes: []decide.DirectorVote{{Director: "Dee", Choices: []string{"yes"}}}}
	c.ana.Refuses(decide.ConcludeItem{Proposal: c.motion, Room: &votes}, "board/not-seated")
}
