package decide_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

func paperPages(t *testing.T, ctx context.Context) {
	c := newRoomCoop(t)
	a := c.people[0]
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"ballot-papers": "/items/" + c.election + "/ballot-papers", "proxy-form": "/meetings/" + c.meeting + "/proxy-form",
	})
}

func TestPapersShowWhatIsVotedOn(t *testing.T) {
	tier.Long(t)
	c := newRoomCoop(t)
	ana, motion, election := c.people[0], "/items/"+c.motion+"/ballot-papers", "/items/"+c.election+"/ballot-papers"
	webtest.CheckPageTexts(t, ana, "/decisions/"+c.motion, "Print ballot papers")
	webtest.CheckPageTexts(t, ana, motion, "General meeting", "Ballot paper: A <b>freezer", "900", "!today",
		"Mark one box. Yes No Abstain")
	webtest.CheckPageTexts(t, ana, election, "Write 1 for your first choice", "1. Chi 2. Dee None of these")
	c.people[2].Post("/items/"+c.election, "do", "stand-down", "person", webtest.IDOf(c.houses[2]))
	c.sync()
	webtest.CheckPageTexts(t, ana, election, "2. Dee", "!1. Chi")
	if n := strings.Count(ana.Get(motion+"?copies=7"), "Mark one box"); n != 7 {
		t.Errorf("got %d copies, want 7", n)
	}
	for _, copies := range []string{"0", "101", "many"} {
		resp, err := ana.Client.Get(ana.BaseURL + motion + "?copies=" + copies)
		webtest.WantText(t, ana.Read(resp, err, http.StatusBadRequest), "from 1 to 100")
	}
	webtest.CheckPageTexts(t, ana, "/meetings/"+c.meeting, "Print a proxy form")
	webtest.CheckPageTexts(t, ana, "/meetings/"+c.meeting+"/proxy-form", "at most 2 proxies", "Date and my signature")
}

func TestSearchFindsSignedMinutes(t *testing.T) {
	tier.Long(t)
	c := newRoomCoop(t)
	check := func(words, want string) {
		t.Helper()
		webtest.CheckPageTexts(t, c.people[2], "/find?q="+words, want)
	}
	const found = "Meetings and minutes General meeting"
	c.do(c.bo, decide.WriteMinutes{Meeting: c.meeting, Text: "José repairs the gutter."})
	check("jose+gutter", found)
	c.both(decide.SignMinutes{Meeting: c.meeting, Present: []string{"Ana", "Bo"}})
	c.both(decide.CorrectMinutes{Meeting: c.meeting, Text: "It was the chimney."})
	for m := range c.ana.See().State.Meetings.Newest() {
		c.do(c.ana, decide.EditText{Draft: m.Doc.String(), Text: "Champagne for all."})
	}
	for _, words := range []string{"gutter", "chimney", "roof", "freezer"} {
		check(words, found)
	}
	check("champagne", "!"+found)
}

func TestSecondRoundsPaperOffersOnlyThoseWhoTied(t *testing.T) {
	t.Parallel()
	c := newRoomCoop(t)
	id := c.do(c.ana, decide.OpenProposal{
		Title: "Paint", Type: "approve", Meeting: c.meeting, Seats: 2,
		Options: []decide.PollOption{{Text: "Red"}, {Text: "Green"}, {Text: "Blue"}, {Text: "Pink"}},
	})
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo", "Chi", "Dee"}})
	c.both(decide.SignCount{Proposal: id, Totals: []string{"Red=4", "Green=3", "Blue=1", "Pink=3"}, Voters: 4})
	webtest.CheckPageTexts(t, c.people[0], "/items/"+id+"/ballot-papers",
		"Second round Mark one box. 2. Green 4. Pink", "!Red", "!Blue")
}
