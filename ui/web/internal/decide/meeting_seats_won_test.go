package decide_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

func TestMeetingIsWarnedOfASecondSeat(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newRoomCoop(t)
	seat := decide.OpenProposal{
		Title: "First seat", Role: "moderator", Type: "approve", Meeting: c.meeting, Stay: []string{"Ana"},
		Options: []decide.PollOption{{Person: "Chi"}, {Person: "Dee"}},
	}
	first := c.do(c.ana, seat)
	seat.Title = "Second seat"
	second, totals := c.do(c.ana, seat), []string{"Chi=1", "Dee=3"}
	c.both(c.roll())
	webtest.CheckPageTexts(t, c.people[0], "/items/"+second, "!has already won")
	c.both(decide.SignCount{Proposal: first, Totals: totals, Voters: 4})
	webtest.CheckPageTexts(t, c.people[0], "/items/"+second, "Dee has already won", "!Chi has already won")
	c.both(decide.SignCount{Proposal: second, Totals: totals, Voters: 4})
	webtest.CheckPageTexts(t, c.people[0], "/items/"+second, "Dee has won two seats")
}
