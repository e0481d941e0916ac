package decide_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// TestPollExplainsTurnoutAndTies checks that a poll explains its turnout, and calls only a tie a tie.
func TestPollExplainsTurnoutAndTies(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, bo := webtest.OpenAsMember(t, ana), others[0]
	for vote, check := range map[string]func(testing.TB, string, ...string){"yes": webtest.WantText, "abstain": webtest.WantNoText} {
		poll := ana.Does(decide.OpenProposal{Title: "Open on Sundays? " + vote}).String()
		nodetest.AwaitSame(ana, bo)
		webtest.WantText(t, a.Get("/decisions/"+poll), "At least 1 member must vote.", "It needs more yes than no votes.")
		a.Post("/decisions/"+poll, "do", "vote", "option", vote)
		nodetest.AwaitSame(ana, bo)
		webtest.OpenAsMember(t, bo).Post("/decisions/"+poll, "do", "vote", "option", "no")
		nodetest.AwaitSame(ana, bo)
		webtest.WantText(t, a.Get("/decisions/"+poll), "Rejected")
		check(t, a.Get("/decisions/"+poll), "The vote was a tie.")
	}
}
