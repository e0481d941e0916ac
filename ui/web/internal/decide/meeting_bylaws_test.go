package decide_test

import (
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

// shown returns a proposal as the API gives it to Ana.
func (c roomCoop) shown(t *testing.T, id string) decideapi.Proposal {
	return nodetest.Ask(c.ana, func(v *view.View) decideapi.Proposal {
		p, err := decideapi.ProposalRoute.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.IDRequest{ID: id})
		if err != nil {
			t.Error(err)
		}
		return p
	})
}

func TestBylawsAtAMeetingOfMembersWithoutDevices(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := roomCoop{pollCoop: newEuroCoop(t, "Bo")}
	c.ana, c.bo = c.houses[0], c.houses[1]
	nodetest.Decide([]string{"bylaw:meeting-decides=votes-cast", "bylaw:meeting-constitutional=three-quarters"},
		c.houses...)
	c.do(c.ana, people.ProposeWithoutDevice{Names: []string{"Lind", "Okafor", "Petrov"}, Helpers: []string{"Bo"}})
	webtest.PassOpen("", c.houses...)
	c.meeting = webtest.BeginMeeting(c.ana)
	ana, at := c.people[0], "/meetings/"+c.meeting

	form := "/decisions/ask?for=simple"
	webtest.CheckPageTexts(t, ana, form, "As for the bylaws")
	preview := ana.Post(form, "do", "look", "title", "Pets", "meeting", c.meeting, "rule", "constitutional")
	proceed(ana, t, form, preview, "open")
	webtest.CheckPageTexts(t, ana, at+"/notice", "3/4 of the votes cast", "!have a vote on this")

	id := c.do(c.ana, decide.OpenProposal{Title: "Notice", Effects: []string{"bylaw:notice-days=15"}, Meeting: c.meeting})
	const who, rule = "have a vote on this: 2 of 5", "two thirds of the members who can vote in the app (2)"
	webtest.CheckPageTexts(t, ana, "/decisions/"+id, who, "put the same question to the room")
	webtest.CheckPageTexts(t, ana, at+"/notice", who, rule, "!of all members")
	if r := c.shown(t, id).Result; r.Summary.Code != "tally/share" || r.Electorate != 2 {
		t.Errorf("got %s among %d, want tally/share among 2", r.Summary.Code, r.Electorate)
	}
	c.both(decide.Vote{Proposal: id, Option: "yes"})
	c.both(decide.ConcludeItem{Proposal: id})
	webtest.CheckPageTexts(t, ana, at+"/minutes", who, rule, "!of all members")
}

func TestBoardIsShownHowToAdmitMembers(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newBoardMeeting(t)
	ana, form := c.people[0], "/decisions/new?what=members"
	webtest.CheckPageTexts(t, ana, form, "!Propose the resolution")
	webtest.CheckPageTexts(t, ana, form+"&meeting="+c.meeting, "Propose the resolution", "must first allow")
	nodetest.Decide([]string{"bylaw:endorsements=2"}, c.houses...)
	webtest.CheckPageTexts(t, ana, form+"&board=Board", "Endorsements needed for each guest: 2")
}
