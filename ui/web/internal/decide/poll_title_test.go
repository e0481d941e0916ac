package decide_test

import (
	"net/http"
	"reflect"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func refusesTitle(t *testing.T, h *nodetest.House, id, code string) {
	t.Helper()
	if _, err := h.Do(t.Context(), decide.CorrectTitle{Proposal: id, Title: "Right"}); !reason.Is(err, code) {
		t.Errorf("got %v, want %s", err, code)
	}
}

func TestCorrectedTitleKeepsAllOtherTerms(t *testing.T) {
	tier.Long(t)
	c := newRoomCoop(t)
	terms := func(id, title string, status proposal.Status) []any {
		s := c.ana.See().State
		p, _ := view.FindProposal(s, id)
		if p.Status != status || title != "" && p.Title != title {
			t.Errorf("%q is %s, want %q to be %s", p.Title, p.Status, title, status)
		}
		poll := s.Proposals.PollOf(p.ID)
		return []any{p.Doc, p.Version, p.Rule, p.Effects, p.ClosesAt, poll.Type, poll.Choices, poll.Seats, poll.Top,
			poll.Meeting, poll.Role}
	}
	refusesTitle(t, c.bo, c.motion, "manage/of-another")
	refusesTitle(t, c.ana, c.motion, "title/short-notice")
	nodetest.Decide([]string{"mandate:auditor,1,elect,Ana"}, c.houses...)
	people := []decide.PollOption{{Person: "Chi"}, {Person: "Dee"}}
	for _, id := range []string{
		c.motion, c.election, c.do(c.ana, decide.OpenProposal{Title: "Scor", Type: "score", Top: 4, Options: people}),
		c.do(c.ana, decide.OpenProposal{Title: "Bakr", Type: "optin", Role: "baker"}),
		c.do(c.ana, decide.OpenProposal{Title: "Audtor", Role: "auditor", Options: people, Meeting: c.meeting}),
	} {
		next := c.do(c.ana, decide.CorrectTitle{Proposal: id, Title: "Right", Restart: true})
		if was, is := terms(id, "", proposal.StatusWithdrawn), terms(next, "Right", proposal.StatusOpen); !reflect.DeepEqual(was, is) {
			t.Errorf("the terms changed from %v to %v", was, is)
		}
		refusesTitle(t, c.ana, id, "title/replaced")
		refusesTitle(t, c.ana, next, "title/same")
	}
}

func TestCorrectedTitleInheritsNoVotes(t *testing.T) {
	tier.Long(t)
	c := newRoomCoop(t)
	ana := c.people[0]
	wantUnvoted := func(page string) {
		t.Helper()
		s := c.ana.See().State
		p, _ := view.FindProposal(s, webtest.PagePath(page)[len("/decisions/"):])
		if p.Title != "Do not sell" || !s.Proposals.Asked(p, c.bo.See().Me.ID) {
			t.Errorf("Bo is not asked about %q", p.Title)
		}
	}
	fields := []string{"do", "retitle", "title", "Do not sell"}
	at := c.open("simple", "title", "Do now sell")
	c.sayYes(at, 1)
	webtest.WantText(t, ana.PostExpecting(at+"/manage", http.StatusConflict, fields...), "vote again", "Start again anyway")
	wantUnvoted(ana.Post(at+"/manage", append(fields, "restart", "yes")...))

	id := c.do(c.ana, decide.OpenProposal{Title: "Do now sell", Effects: []string{"task:Dee,Sell"}})
	c.sayYes("/decisions/"+id, 1)
	refusesTitle(t, c.ana, id, "title/needs-second")
	c.do(c.ana, decide.WithdrawPoll{Proposal: id})
	c.do(c.bo, decide.SecondChange{Proposal: id})
	webtest.CheckPageTexts(t, ana, "/decisions/"+id, "Manage vote")
	wantUnvoted(ana.Post("/decisions/"+id+"/manage", fields...))

	decided := c.do(c.ana, decide.OpenProposal{Title: "Bel"})
	c.sayYes("/decisions/"+decided, 0, 1, 2)
	refusesTitle(t, c.ana, decided, "proposal/decided")
}

func TestOnlyItsAuthorRetitlesADraft(t *testing.T) {
	c := newPollCoop(t, "Bo")
	id := c.houses[0].Does(decide.DraftProposal{Title: "Rulez", Text: "Be kind."}).String()
	c.people[0].Post("/drafts/"+id, "do", "retitle", "title", "House rules")
	c.sync()
	webtest.CheckPageTexts(t, c.people[1], "/drafts/"+id, "House rules", "Be kind.", "!Correct title")
	refusesTitle(t, c.houses[1], id, "field/of-another")
}
