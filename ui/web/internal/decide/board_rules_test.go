package decide_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/start"
	"coop/ui/web/internal/webtest"
)

// callBoard has Ana begin a meeting of the board, with Bo as its secretary.
func (c roomCoop) callBoard() (meeting string) {
	begun := c.ana.Now().Local().Add(-time.Hour)
	page := c.people[0].Post("/meetings/new", "title", "Monthly", "board", "Board", "day", begun.Format(time.DateOnly),
		"start", begun.Format("15:04"), "agenda", "1. Posts", "chair", "Ana", "secretary", "Bo")
	return strings.TrimPrefix(webtest.PagePath(page), "/meetings/")
}

func (c roomCoop) proposeBo(meeting, role string) string {
	return c.do(c.ana, decide.OpenProposal{
		Title: "Our " + role, Role: role, Meeting: meeting, Options: []decide.PollOption{{Person: "Bo"}},
	})
}

func (c roomCoop) chooseBo(item string) {
	votes := []decide.DirectorVote{{Director: "Ana", Choices: []string{"Bo"}}, {Director: "Bo", Choices: []string{"Bo"}}}
	c.both(decide.ConcludeItem{Proposal: item, Room: &decide.BoardVotes{Votes: votes}})
}

// newBoardOfTwo founds a co-op in which Ana and Bo have two of a board's three seats.
func newBoardOfTwo(t *testing.T) roomCoop {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Mill", As: "Ana", Units: []string{"euro:2"}})
	bo := nodetest.Join(t, street, ana.Code(0), "Bo")
	street.Meet(ana, bo)
	bo.Await("joined", nodetest.Joined)
	nodetest.Decide([]string{"board:Board,3,24,all,500 euro,5000"}, ana)
	nodetest.Decide([]string{"members:Bo", "office:Ana,board", "office:Bo,board"}, ana)
	c := roomCoop{ana: ana, bo: bo}
	c.houses = []*nodetest.House{ana, bo}
	c.people = []*webtest.User{webtest.OpenAsMember(t, ana)}
	return c
}

func TestFirstBoardChoosesItsChairOnTheEvening(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := roomCoop{pollCoop: newEuroCoop(t, "Bo", "Chi", "Dee")}
	c.ana, c.bo = c.houses[0], c.houses[1]
	nodetest.Decide([]string{"board:Board,2,24,all,500 euro,5000", "office:Chi,scrutineer", "office:Dee,scrutineer"},
		c.houses...)
	annual := webtest.BeginMeeting(c.ana)
	election := c.do(c.ana, decide.OpenProposal{
		Title: "Directors", Role: "board", Meeting: annual, Options: []decide.PollOption{{Person: "Ana"}, {Person: "Bo"}},
	})
	webtest.CheckPageTexts(t, c.people[0], "/meetings/new", "!Who meets?")
	for _, cmd := range []command.Command{
		decide.SignAttendance{Meeting: annual, Present: []string{"Ana", "Bo", "Chi", "Dee"}},
		decide.SignCount{Proposal: election, Papers: "1 2\n1 2\n2 1\n2 1"},
	} {
		c.do(c.houses[2], cmd)
		c.do(c.houses[3], cmd)
	}
	webtest.CheckPageTexts(t, c.people[0], "/", "the officers of")
	webtest.CheckPageTexts(t, c.people[2], "/", "!the officers of")
	webtest.CheckPageTexts(t, c.people[0], "/meetings/new?board=Board", "Who meets?", "Election of the board’s officers")
	post := c.proposeBo(c.callBoard(), "chair")
	webtest.CheckPageTexts(t, c.people[0], "/", "!the officers of")
	webtest.CheckPageTexts(t, c.people[0], "/items/"+post+"/end", "Votes in the room")
	if c.chooseBo(post); !c.bo.See().Me.Holds("chair") || c.bo.See().Me.Holds("board") {
		t.Errorf("Bo has the roles %v, want only the post", c.bo.See().Me.Offices)
	}
}

func TestCommitteeIsOfferedItsOwnPost(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardOfTwo(t)
	a, meeting := c.people[0], c.callBoard()
	c.chooseBo(c.proposeBo(meeting, "chair"))
	nodetest.Decide([]string{"board:Garden,1,24,task,0 euro,0"}, c.houses...)
	nodetest.Decide([]string{"office:Ana,garden"}, c.houses...)
	garden := c.do(c.ana, decide.CallMeeting{
		Title: "Beds", Board: "Garden", Agenda: "Posts", Secretary: "Bo",
		Start: c.ana.Now().Local().Add(-time.Hour).Format("2006-01-02 15:04"),
	})
	for at, suggestion := range map[string]string{meeting: "chair", garden: "garden-chair"} {
		input := regexp.MustCompile(`<input[^>]* name="role"[^>]*>`).FindString(a.Get("/meetings/" + at + "/election"))
		if !strings.Contains(input, `value="`+suggestion+`"`) {
			t.Errorf("the form does not suggest %q: %s", suggestion, input)
		}
	}
}

func TestBoardIsAskedToReplaceAnOfficerWhoLostTheirSeat(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardOfTwo(t)
	meeting := c.callBoard()
	c.chooseBo(c.proposeBo(meeting, "Vice chair"))
	c.both(decide.SignMinutes{Meeting: meeting, Present: []string{"Ana", "Bo"}})
	webtest.CheckPageTexts(t, c.people[0], "/", "!is no longer a member of")
	nodetest.Decide([]string{"office:Bo,-board"}, c.houses...)
	webtest.CheckPageTexts(t, c.people[0], "/", "vice-chair", "is no longer a member of")
}

func TestMinutesHaveAPurchasesWholeTitle(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const purpose = "shelves for the dry goods in the back room"
	c := newBoardOfTwo(t)
	a, meeting := c.people[0], c.callBoard()
	at := "/decisions/new?what=budget&board=Board&meeting=" + meeting
	form := a.Get(at)
	anyone := regexp.MustCompile(`<option value="([^"]*)"[^>]*>(<bdi>)?Anyone`).FindStringSubmatch(form)[1]
	preview := proceed(a, t, at, form, "look", "who", anyone, "amount", "120", "for", purpose)
	proceed(a, t, at, preview, "open")
	webtest.CheckPageTexts(t, a, "/meetings/"+meeting+"/minutes", ": Approve a budget of €120.00 for "+purpose+"; a decision", "!…")
}
