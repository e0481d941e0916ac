package decide_test

import (
	"testing"
	"time"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func TestPollWithoutEffectsStaysOpenUntilAllHaveVoted(t *testing.T) {
	c := newPollCoop(t, "Bo")
	ana, bo := c.people[0], c.people[1]
	bell, shed := c.open("simple", "title", "A bell"), c.open("simple", "title", "A shed")
	ana.Post(bell, "do", "vote", "option", "no")
	ana.Post(shed, "do", "vote", "option", "no")
	c.sync()
	webtest.CheckPageTexts(t, bo, "/decisions", "A bell", "Open until", "!Rejected")
	webtest.CheckPageTexts(t, bo, bell, "Open until", "Submit vote", "are added to the totals")
	webtest.CheckPageTexts(t, ana, bell, "Open until", "!Change vote")
	webtest.CheckPageTexts(t, bo, "/", "A bell Proposed by Ana")
	webtest.CheckPageTexts(t, ana, "/", "!Read and vote")
	webtest.WantNoText(t, ana.Post("/decisions/new", "do", "look", "title", "A van"), "remaining votes")
	bo.Post(bell, "do", "vote", "option", "yes")
	c.sync()
	webtest.CheckPageTexts(t, bo, bell, "Rejected", "Yes 1", "!not counted", "!Open until")
	webtest.CheckPageTexts(t, bo, bell, "could no longer pass", "!everyone had voted")
	webtest.CheckPageTexts(t, bo, bell, "It was decided at 0 yes and 1 no. Votes added since: 1.")
	webtest.CheckPageTexts(t, bo, "/", "A shed Proposed by Ana", "!A bell Proposed by Ana")
	webtest.CheckPageTexts(t, bo, "/decisions", "1 yes, 1 no")
	webtest.WantText(t, ana.Post(bell, "do", "vote", "option", "yes"), "Yes 1", "No 1", "so it was not counted")

	c.closeAfter(8 * 24 * time.Hour)
	webtest.CheckPageTexts(t, bo, "/", "!Read and vote")
	webtest.CheckPageTexts(t, bo, shed, "Rejected", "!Submit vote")
	webtest.WantText(t, bo.Post(shed, "do", "vote", "option", "yes"), "so it was not counted")
}

func TestPendingResultIsMarkedOnEveryPage(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	id := ana.Does(decide.OpenProposal{Title: "Bookkeeper", Effects: []string{"office:Bo,treasurer"}})
	nodetest.AwaitSame(ana, others[0], others[1])
	street.Part(ana)
	for _, h := range others {
		h.Votes(id, proposal.Yes)
	}
	others[0].Await("both votes", func(v *view.View) bool { return v.State.Provisional() == 2 })
	bo := webtest.OpenAsMember(t, others[0])
	webtest.CheckPageTexts(t, bo, "/decisions/"+id.String(), "Passed (pending)", "can still change", "!What changed")
	webtest.CheckPageTexts(t, bo, "/decisions", "Passed (pending)")
	webtest.CheckPageTexts(t, bo, "/find?q=Bookkeeper", "Passed (pending)")
	webtest.CheckPageTexts(t, bo, "/news", "passed (pending confirmation)")
}

func TestVoteFromOfflineIsAddedAndIsNoProblem(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	id := ana.Does(decide.OpenProposal{Title: "A bell"})
	nodetest.AwaitSame(ana, others[0])
	street.Part(ana)
	others[0].Votes(id, proposal.Yes)
	ana.Votes(id, proposal.No)
	street.Meet(ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	bo := webtest.OpenAsMember(t, others[0])
	webtest.CheckPageTexts(t, bo, "/decisions/"+id.String(), "Yes 1", "No 1", "!not counted")
	webtest.CheckPageTexts(t, bo, "/news", "arrived after the result was certain")
	webtest.CheckPageTexts(t, bo, "/trouble", "!voted after the decision")
}

func TestRecentDecisionsIncludeAPollThatWasOpenForLong(t *testing.T) {
	c := newPollCoop(t, "Bo")
	var polls []string
	for _, title := range []string{"A bell", "A shed", "A van", "A fence", "A sign", "A scale"} {
		polls = append(polls, c.open("simple", "title", title))
	}
	for _, poll := range append(polls[1:], polls[0]) {
		for _, person := range c.people {
			person.Post(poll, "do", "vote", "option", "yes")
			c.sync()
		}
	}
	webtest.CheckPageTexts(t, c.people[0], "/decisions", "A bell", "A van", "A scale", "!A shed")
}
