package decide_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// beginVoterWait moves all clocks past the usual deadline, and returns once the teller, who comes first, waits for
// someone who is absent.
func beginVoterWait(houses ...*nodetest.House) {
	for _, h := range slices.Backward(houses) {
		h.Sleep(8 * 24 * time.Hour)
	}
	houses[0].Await("the wait", func(v *view.View) bool { return len(v.TellerHeard.Began) > 0 })
}

func TestPagesSayForWhomTheSoleTellerWaits(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo, cy := others[0], others[1]
	van := ana.Does(decide.OpenProposal{Title: "A van"})
	colours := []decide.PollOption{{Text: "Red"}, {Text: "Blue"}}
	colour := ana.Does(decide.OpenProposal{Title: "Colour", Type: "approve", Options: colours})
	paths := []string{"/decisions/" + van.String(), "/decisions/" + colour.String()}
	nodetest.AwaitSame(ana, bo, cy)
	street.Part(ana)
	street.Part(bo)
	b := webtest.OpenAsMember(t, bo)
	webtest.CheckPageTexts(t, b, paths[0], "Submit vote", "!waits for votes")
	ana.Sleep(8 * 24 * time.Hour)
	bo.Sleep(8 * 24 * time.Hour)
	a := webtest.OpenAsMember(t, ana)
	for _, at := range paths {
		webtest.CheckPageTexts(t, b, at, "The computer of Ana waits", "It may still be waiting for: Bo and Cy",
			"the deadline has passed", "With three tellers", "!Submit vote", "!Close voting")
		webtest.CheckPageTexts(t, a, at, "Not heard from yet: Bo and Cy", "Otherwise it waits until", "!Submit vote")
	}
	webtest.CheckPageTexts(t, b, "/", "!Read and vote")

	street.Meet(ana, bo)
	ana.Await("Bo's answer", func(v *view.View) bool {
		began, waits := v.TellerHeard.Began[colour]
		return waits && v.TellerHeard.Pulled[bo.DataDir.Device().Public()] >= began
	})
	street.Part(bo)
	ana.Reopen()
	a = webtest.OpenAsMember(t, ana)
	for _, at := range paths {
		webtest.CheckPageTexts(t, a, at, "Not heard from yet: Cy", "still on their way won't count", "Close voting")
		webtest.WantText(t, a.Post(at, "do", "close"), "Ana closed voting early")
	}
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	for _, at := range paths {
		webtest.CheckPageTexts(t, b, at, "Ana closed voting early", "!waits for votes")
	}
}

func TestCloseAfterEveryoneWasHeardIsNotEarly(t *testing.T) {
	c := newPollCoop(t, "Bo", "Cy")
	at := c.open("simple", "title", "A van")
	c.closeAll()
	webtest.CheckPageTexts(t, c.people[1], at, "Voting has ended.", "!closed voting early")
}

func TestBallotIsOfferedUntilTheGracePeriodIsOver(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	nodetest.Decide([]string{"bylaw:" + member.GraceDays + "=3"}, ana, others[0], others[1])
	at := "/decisions/" + ana.Does(decide.OpenProposal{Title: "A van", Days: 7}).String()
	nodetest.AwaitSame(ana, others[0], others[1])
	street.Part(others[0])
	bo := webtest.OpenAsMember(t, others[0])
	others[0].Sleep(9 * 24 * time.Hour)
	webtest.CheckPageTexts(t, bo, at, "Submit vote", "!waits for votes")
	others[0].Sleep(2 * 24 * time.Hour)
	webtest.CheckPageTexts(t, bo, at, "!Submit vote", "waits for votes")
}
