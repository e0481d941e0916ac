package decide_test

import (
	"slices"
	"testing"
	"time"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/web/internal/webtest"
)

// beginVoterWait moves all clocks past the usual deadline, and returns once the teller, who comes first, waits for
// someone who is absent.
func beginVoterWait(houses ...*nodetest.House) {
	for _, h := range slices.Backward(houses) {
		h.Sleep(8 * 24 * time.Hour)
	}
	houses[0].Await("the wait", func(d *desk.Desk) bool { return len(d.TellerHeard.Began) > 0 })
}

func TestPagesSayForWhomTheSoleTellerWaits(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo, cy := others[0], others[1]
	van := ana.Does(wish.OpenProposal{Title: "A van"})
	colours := []wish.PollOption{{Text: "Red"}, {Text: "Blue"}}
	colour := ana.Does(wish.OpenProposal{Title: "Colour", Type: "approve", Options: colours})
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
	ana.Await("Bo's answer", func(d *desk.Desk) bool {
		began, waits := d.TellerHeard.Began[colour]
		return waits && d.TellerHeard.Pulled[bo.Home.Device().Public()] >= began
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
	at := "/decisions/" + ana.Does(wish.OpenProposal{Title: "A van", Days: 7}).String()
	nodetest.AwaitSame(ana, others[0], others[1])
	street.Part(others[0])
	bo := webtest.OpenAsMember(t, others[0])
	others[0].Sleep(9 * 24 * time.Hour)
	webtest.CheckPageTexts(t, bo, at, "Submit vote", "!waits for votes")
	others[0].Sleep(2 * 24 * time.Hour)
	webtest.CheckPageTexts(t, bo, at, "!Submit vote", "waits for votes")
}

// TestYesThatNobodySawIsNoSignature has Di choose yes and then no while she is offline. A board of five needs three
// signatures, and its officers Ana and Bo give two.
func TestYesThatNobodySawIsNoSignature(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, rules := range []int64{7, member.Rules} {
		street := nodetest.NewStreet()
		ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Mill", As: "Ana", Units: []string{"euro:2"}, Rules: rules})
		c := roomCoop{ana: ana}
		c.houses = []*nodetest.House{ana}
		for _, name := range []string{"Bo", "Di", "Eve"} {
			h := nodetest.Join(t, street, ana.Code(0), name)
			street.Meet(ana, h)
			h.Await("joined", nodetest.Joined)
			c.houses = append(c.houses, h)
		}
		c.bo = c.houses[1]
		di := c.houses[2]
		nodetest.Decide([]string{"board:Board,5,24,all,500 euro,5000"}, ana)
		nodetest.Decide([]string{
			"members:Bo,Di,Eve", "office:Ana,board", "office:Bo,board", "office:Di,board", "office:Eve,board",
		}, ana)
		c.people = []*webtest.User{webtest.OpenAsMember(t, ana)}
		id := ana.Does(wish.OpenProposal{
			Title: "Fridge", Meeting: c.callBoard(), Effects: []string{"budget:anyone,490 euro,Fridge"},
		})
		c.sync()
		street.Part(di)
		di.Votes(id, proposal.Yes)
		di.Votes(id, proposal.No)
		c.houses = []*nodetest.House{ana, c.bo}
		c.both(wish.ConcludeItem{Proposal: id.String(), Room: &wish.BoardVotes{Votes: []wish.DirectorVote{
			{Director: "Ana", Choices: []string{"yes"}}, {Director: "Bo", Choices: []string{"yes"}},
			{Director: "Di", Choices: []string{"no"}}, {Director: "Eve", Choices: []string{"yes"}},
		}}})
		street.Meet(ana, di)
		nodetest.AwaitSame(ana, di)
		d := webtest.OpenAsMember(t, di)
		decision, item := "/decisions/"+id.String(), "/items/"+id.String()
		if rules == 7 {
			webtest.CheckPageTexts(t, d, decision, "Passed", "relies on a yes from Di")
			continue
		}
		webtest.CheckPageTexts(t, d, decision, "Confirmed by Ana and Bo.", "Late votes", "!Passed", "!relies on a yes")
		webtest.CheckPageTexts(t, d, item, "Confirming is final")
		d.Post(item, "do", "witness")
		nodetest.AwaitSame(ana, di)
		webtest.CheckPageTexts(t, d, decision, "Passed", "Confirmed by Ana, Bo and Di.")
	}
}
