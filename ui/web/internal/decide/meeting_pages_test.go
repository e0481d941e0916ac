package decide_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

func TestBoardItemThatConcernsADirector(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardMeeting(t)
	ana := c.people[0]
	webtest.CheckPageTexts(t, ana, "/decisions/new?what=budget&board=Board", "Yes votes needed: 2", "!of all members vote")
	id := c.do(c.ana, decide.OpenProposal{Title: "Soap", Effects: []string{"budget:Bo,9 euro,Soap"}, Meeting: c.meeting})
	yes := []string{"yes"}
	votes := []decide.DirectorVote{{Director: "Ana", Choices: yes}, {Director: "Chi", Choices: yes}}
	c.both(decide.ConcludeItem{Proposal: id, Room: &decide.BoardVotes{Votes: votes}})
	for _, page := range []string{"/boards", "/decisions", "/decisions/" + id, "/meetings/" + c.meeting} {
		webtest.CheckPageTexts(t, ana, page, "Carried, awaiting confirmation")
	}
	webtest.CheckPageTexts(t, ana, "/meetings/"+c.meeting+"/minutes", "personal interestBo")
}

func TestBoardIsWarnedOfMissingDevices(t *testing.T) {
	t.Parallel()
	c := roomCoop{pollCoop: newEuroCoop(t, "Bo")}
	c.ana, c.bo = c.houses[0], c.houses[1]
	nodetest.Decide([]string{"board:Board,3,24,all,500 euro,5000"}, c.houses...)
	id := c.do(c.ana, people.ProposeWithoutDevice{Names: []string{"Pat"}, Helpers: []string{"Ana"}})
	c.both(decide.Vote{Proposal: id, Option: "yes"})
	nodetest.Decide([]string{"office:Ana,board", "office:Bo,board", "office:Pat,board"}, c.houses...)
	for _, page := range []string{"/boards", "/decisions/new?what=budget&board=Board"} {
		webtest.CheckPageTexts(t, c.people[0], page, "approve money for", "Ask all members instead")
	}
}

func TestBoardFillsTwoPostsInTheRoom(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardMeeting(t)
	id := c.do(c.ana, decide.OpenProposal{
		Title: "Delegates", Role: "delegate", Seats: 2, Meeting: c.meeting,
		Options: []decide.PollOption{{Person: "Chi"}, {Person: "Dee"}},
	})
	var fields []string
	for i := range 3 {
		fields = append(fields, "vote-"+c.id(i), "#1", "vote-"+c.id(i)+".1", "#2")
	}
	ana, end := c.people[0], "/items/"+id+"/end"
	proceed(ana, t, end, ana.Get(end), "close", fields...)
	c.sync()
	c.do(c.bo, decide.ConcludeItem{Proposal: id})
	if got := c.ana.See().State.People.Holders("delegate"); len(got) != 2 {
		t.Errorf("got %d delegates, want 2", len(got))
	}
}

func TestRunOffOffersOnlyThoseWhoTied(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	id := c.do(c.ana, decide.OpenProposal{
		Title: "Paint", Type: "approve", Meeting: c.meeting,
		Options: []decide.PollOption{{Text: "Red"}, {Text: "Green"}, {Text: "Blue"}},
	})
	ana, at := c.people[0], "/items/"+id+"/count"
	c.both(c.roll())
	page := ana.PostExpecting(at, http.StatusBadRequest, "do", "sign", "total-#2", "3", "voters", "")
	webtest.WantText(t, page, "how many people voted")
	count := decide.SignCount{Proposal: id, Totals: []string{"Red=1", "Green=3", "Blue=3"}, Voters: 4}
	c.both(count)
	if page = ana.Get(at); strings.Count(page, `name="again-`) != 2 || strings.Contains(page, "again-#1") {
		t.Errorf("the run-off is not between Green and Blue:\n%s", webtest.MainText(page))
	}
	count.RunOff = []string{"Green=1", "Blue=3"}
	c.both(count)
	webtest.CheckPageTexts(t, ana, "/decisions/"+id, "Green: 1 · Blue: 3")
}

func TestAttendanceListIsAlphabetical(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	_, ana, _ := nodetest.Willow(t, true, "Zoe", "Éric")
	got := nodetest.Ask(ana, func(v *view.View) (names []string) {
		for _, who := range decideapi.RoomVoters(api.NewPresenter(v, words.Speaker{Language: words.English})) {
			names = append(names, who.Name)
		}
		return names
	})
	if want := []string{"Ana", "Éric", "Zoe"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestFormsSuggestOnePlainTitle(t *testing.T) {
	t.Parallel()
	ana := newEuroCoop(t, "Bo").people[0]
	webtest.CheckPageTexts(t, ana, "/decisions/new?what=agreement", "Title of the agreement", "!Title (optional)")
	const clause = "credit-limit/euro"
	page := ana.Post("/decisions/new?what=bylaw&clause="+clause, "clause", clause, "value", "80", "do", "look")
	if want := `value="Set the credit limit for new members to €80`; !strings.Contains(page, want) {
		t.Errorf("the preview lacks %s", want)
	}
}
