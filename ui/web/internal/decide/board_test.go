package decide_test

import (
	"context"
	"html"
	"regexp"
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// previewFromLink follows the link with a label to the form of a proposal, and sends that form.
func previewFromLink(p *webtest.User, t *testing.T, path, label string, fields ...string) (at, page string) {
	t.Helper()
	link := regexp.MustCompile(`href="(/decisions/[^"]*)">` + label + `</a>`).FindStringSubmatch(p.Get(path))
	if link == nil {
		t.Fatalf("%s has no link %q:\n%s", path, label, webtest.MainText(p.Get(path)))
	}
	at = html.UnescapeString(link[1])
	return at, proceed(p, t, at, p.Get(at), "look", append(fields, "title", label)...)
}

// proposeFromLink is like previewFromLink for Ana, who then opens the proposal. It returns the proposal's path.
func (c pollCoop) proposeFromLink(t *testing.T, path, label string, fields ...string) string {
	t.Helper()
	defer c.sync()
	at, preview := previewFromLink(c.people[0], t, path, label, fields...)
	return webtest.PagePath(proceed(c.people[0], t, at, preview, "open"))
}

// sayYes has the people with the given indexes vote for a proposal.
func (c pollCoop) sayYes(at string, voters ...int) {
	for _, i := range voters {
		c.people[i].Post(at, "do", "vote", "option", "yes")
	}
	c.sync()
}

// TestBoardIsElectedDecidesAndIsRecalled creates a board, elects it, has it decide, and recalls it.
func TestBoardIsElectedDecidesAndIsRecalled(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newEuroCoop(t, "Bo", "Chi", "Dee")
	ana, bo, dee := c.people[0], c.people[1], c.people[3]
	c.sayYes(c.proposeFromLink(t, "/boards", "Propose a new board", "name", "Board", "seats", "3", "unit", "euro", "total", "520"), 0, 1, 2)
	webtest.CheckPageTexts(t, dee, "/", "too few members to decide")
	c.sayYes(c.proposeFromLink(t, "/roles", "Call for nominations"), 1, 2, 3)
	c.closeAll()
	othersVote(c.people, c.proposeFromLink(t, "/roles", "Start the election"), "place-1=1")
	c.closeAll()
	webtest.CheckPageTexts(t, ana, "/boards", "Seats filled: 3 of 3", "End of term:", "€520.00 left")
	webtest.CheckPageTexts(t, ana, "/roles", "re-elected at a meeting")
	if calendar := ana.Get("/meetings/calendar"); !strings.Contains(calendar, "SUMMARY:End of term: ") {
		t.Errorf("the calendar lacks the end of the board's term:\n%s", calendar)
	}

	_, page := previewFromLink(ana, t, "/boards", "Budgets", "who", "Dee", "amount", "501", "unit", "euro", "for", "Roof")
	webtest.WantText(t, page, "can approve up to €500.00 per decision")
	budget := c.proposeFromLink(t, "/boards", "Budgets", "who", "Dee", "amount", "500", "unit", "euro", "for", "Roof")
	webtest.CheckPageTexts(t, ana, budget, "Who decides: Board", "only the members of", "2 more yes votes")
	webtest.CheckPageTexts(t, dee, budget, "it concerns you")
	c.sayYes(budget, 1, 2)
	webtest.CheckPageTexts(t, ana, budget, "€500.00 counted towards its total")
	webtest.CheckPageTexts(t, bo, "/", "which has €20.00 left")
	if found := bo.Get("/find?q=board"); !strings.Contains(found, "/boards/"+member.NameID("Board").String()) {
		t.Errorf("the search does not find the board:\n%s", webtest.MainText(found))
	}

	c.sayYes(c.proposeFromLink(t, "/boards", "Renew the total"), 0, 1, 2)
	c.sayYes(c.proposeFromLink(t, "/boards", "Reduce its powers", "ceiling", "100"), 0, 1, 2)
	c.sayYes(c.proposeFromLink(t, "/boards", "Recall its members"), 0, 1, 2)
	webtest.CheckPageTexts(t, ana, "/boards", "Seats filled: 0 of 3", "€100.00", "€520.00 left", "Disputes")
}

func TestClassesAreProposedAndShown(t *testing.T) {
	tier.Long(t)
	c := newEuroCoop(t, "Bo", "Chi", "Dee")
	ana, bo, dee := c.people[0], c.people[1], c.people[3]
	c.sayYes(c.proposeFromLink(t, "/classes", "Propose a new class", "name", "Users"), 0, 1, 2)
	nodetest.Decide(append(webtest.ThreeClasses, "class-move:Workers,Bo"), c.houses...)
	webtest.CheckPageTexts(t, ana, webtest.PageOfPerson(c.houses[1]), "Class of member: Workers")

	proceed(dee, t, "/classes", dee.Get("/classes"), "consent")
	c.sync()
	c.sayYes(c.proposeFromLink(t, "/classes", "Move people here"), 0, 1, 2)
	webtest.CheckPageTexts(t, dee, "/classes", "You are in this class. Its members have no vote.", "!Propose")

	at := c.proposeFromLink(t, "/boards", "Propose a new board", "name", "Board", "seats", "2", decide.SeatsFieldName("Workers"), "1")
	webtest.CheckPageTexts(t, dee, at, "your class of member has no vote")
	bo.Post(at, "do", "vote", "option", "no")
	c.sync()
	c.sayYes(at, 0, 2)
	webtest.CheckPageTexts(t, ana, at, "Users 2 of 2 have voted. Yes: 2 · No: 0", "Workers 1 of 1 have voted. Yes: 0 · No: 1")
	webtest.CheckPageTexts(t, ana, "/boards", "Elected by the class", "Seats filled: 0 of 1", "Seats filled: 0 of 2")
}

// boardPages visits the pages of boards, and a result by class, for [TestPages].
func boardPages(t *testing.T, ctx context.Context) {
	c := newEuroCoop(t, "Bo")
	ana, b := c.houses[0], c.people[0]
	nodetest.Decide(append(webtest.ThreeClasses, "class-move:Workers,Bo", "board:Board,2+Workers=1,24,all,500 euro,5000"), c.houses...)
	nodetest.Decide([]string{"office:Ana,board", "office:Bo,board"}, c.houses...)
	decision := "/decisions/" + ana.Does(decide.OpenProposal{Title: "Roof", Board: "Board", Effects: []string{"fund:Roof,400 euro"}}).String()
	poll := "/decisions/" + ana.Does(decide.OpenProposal{Title: "A party"}).String()
	c.sync()
	c.sayYes(decision, 0, 1)
	c.sayYes(poll, 1)
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+b.Server.Ticket()))
	webtest.CheckPages(t, ctx, b, map[string]string{
		"boards": "/boards", "board": "/boards/" + member.NameID("Board").String(), "board-decision": decision,
		"board-form": "/decisions/new?what=board", "board-budget": "/decisions/new?what=budget&board=Board",
		"class-results": poll,
	})
}
