package decide_test

import (
	"html"
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func TestRareChoicesAreFoldedAway(t *testing.T) {
	c := newPollCoop(t, "Bo")
	ana := c.people[0]
	units, clauses := len(ana.See().State.People.Units), 0
	for _, clause := range member.ClausesIn(member.Rules) {
		if clauses++; clause.PerUnit() {
			clauses += units - 1
		}
	}
	for _, want := range []struct {
		path, mark string
		shown, all int
	}{
		{"/bylaws", "clause=", 7 + units, clauses},
		{"/decisions/new?what=bylaw", "clause=", 7 + units, clauses},
	} {
		_, page, _ := strings.Cut(ana.Get(want.path), "<h1")
		page, _, _ = strings.Cut(page, "</main>")
		open, _, _ := strings.Cut(page, "<details")
		if shown, all := strings.Count(open, want.mark), strings.Count(page, want.mark); shown != want.shown || all != want.all {
			t.Errorf("%s shows %d of %d choices, want %d of %d", want.path, shown, all, want.shown, want.all)
		}
	}
}

func TestSeatsFollowTheRole(t *testing.T) {
	c := newEuroCoop(t, "Bo", "Chi")
	ana := c.people[0]
	c.sayYes(c.proposeFromLink(t, "/boards", "Propose a new board", "name", "Board", "seats", "3", "unit", "euro"), 0, 1)
	nodetest.Decide([]string{"office:Ana,buyer", "mandate:buyer,2,approve,Ana"}, c.houses...)
	at := "/meetings/" + webtest.BeginMeeting(c.houses[0]) + "/election"
	for _, want := range []struct {
		role, typed string
		seats       int
	}{{"board", "", 3}, {"Buyer", "", 2}, {"gardener", "", 1}, {"driver", "2", 2}} {
		fields := []string{"title", "Election", "role", want.role, "candidate", webtest.IDOf(c.houses[1])}
		if want.typed != "" {
			fields = append(fields, "seats", want.typed)
		}
		path := webtest.PagePath(proceed(ana, t, at, ana.Get(at), "", fields...))
		s := ana.See().State
		p, _ := view.FindProposal(s, strings.TrimPrefix(path, "/decisions/"))
		if got := s.Proposals.PollOf(p.ID).Seats; got != want.seats {
			t.Errorf("the election of %s has %d seats, want %d", want.role, got, want.seats)
		}
	}
}

func TestEveryKindOfProposalStartsOnOnePage(t *testing.T) {
	c := newPollCoop(t, "Bo")
	ana := c.people[0]
	for _, at := range []string{"/decisions/new", "/decisions/ask"} {
		page := ana.Get(at)
		_, menu, _ := strings.Cut(page, `class="proposal-kinds"`)
		open, _, _ := strings.Cut(menu, "<details")
		if strings.Count(open, "<a ") != 5 || !strings.Contains(open, "what=budget") || strings.Count(menu, "ask?for=") != 13 {
			t.Errorf("%s has the menu %s", at, menu)
		}
		preview := proceed(ana, t, at, page, "look", "title", "Paint "+at+"?", "days", "5")
		webtest.WantText(t, proceed(ana, t, at, preview, "open"), "Paint "+at+"?", "Submit vote")
	}
}

func TestDiscussionLeadsToAProposal(t *testing.T) {
	c := newPollCoop(t, "Bo")
	ana, bo := c.people[0], c.people[1]
	talk := webtest.PagePath(bo.Post("/discussions", "do", "start", "title", "A shed?", "text", "Erasable words"))
	c.sync()
	page := ana.Get(talk)
	from := "discussion=" + strings.TrimPrefix(talk, "/discussions/")
	for _, at := range []string{"/decisions/new?" + from, "/decisions/ask?for=consent&" + from} {
		if !strings.Contains(page, html.EscapeString(at)) {
			t.Fatalf("no link leads to %s", at)
		}
		page = ana.Get(at)
		preview := proceed(ana, t, at, page, "look")
		webtest.WantText(t, preview, "A shed?")
		webtest.WantNoText(t, preview, "Erasable words")
	}
}

func TestElectionNeedsOnlyARoleAndCandidates(t *testing.T) {
	c := newPollCoop(t, "Bo")
	ana, at := c.people[0], "/meetings/"+webtest.BeginMeeting(c.houses[0])+"/election?then=agenda"
	agenda := proceed(ana, t, at, ana.Get(at), "", "role", "gardener", "candidate", webtest.IDOf(c.houses[1]))
	webtest.WantText(t, agenda, "Election: gardener", "Add an election")
}
