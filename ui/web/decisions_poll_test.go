package web_test

import (
	"testing"

	"coop/node/nodetest"
	"coop/node/wish"
)

// TestPollWording checks that a poll explains its turnout, and calls only a tie a tie.
func TestPollWording(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, bo := sit(t, ana), others[0]
	for vote, check := range map[string]func(testing.TB, string, ...string){"yes": says, "abstain": silent} {
		poll := ana.Does(wish.OpenProposal{Title: "Open on Sundays? " + vote}).String()
		nodetest.AwaitSame(ana, bo)
		says(t, a.get("/decisions/"+poll), "At least 1 member must vote.", "It needs more yes than no votes.")
		a.post("/decisions/"+poll, "do", "vote", "option", vote)
		nodetest.AwaitSame(ana, bo)
		sit(t, bo).post("/decisions/"+poll, "do", "vote", "option", "no")
		nodetest.AwaitSame(ana, bo)
		says(t, a.get("/decisions/"+poll), "Rejected")
		check(t, a.get("/decisions/"+poll), "The vote was a tie.")
	}
}

// TestPreselectedCurrency checks that the form for a new co-op points out its default currency.
func TestPreselectedCurrency(t *testing.T) {
	says(t, stand(t).get("/found"), "Hours is preselected. Untick it if you don’t need it.")
}
