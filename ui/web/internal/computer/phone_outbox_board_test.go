package computer_test

import (
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/ui/web/internal/webtest"
)

// TestOutboxSignsNoYesUnderAResultThatWasNotSeen has the officers end a board's vote while Bo's yes waits on his phone.
// Signed afterwards, it would be the third signature of three.
func TestOutboxSignsNoYesUnderAResultThatWasNotSeen(t *testing.T) {
	tier.Long(t)
	c := newOutboxCoop(t)
	officers := []*nodetest.House{c.ana}
	for _, name := range []string{"Cy", "Eve"} {
		h := nodetest.Join(t, c.street, c.ana.Code(0), name)
		c.street.Meet(c.ana, h)
		h.Await("joined", nodetest.Joined)
		if name == "Cy" {
			officers = append(officers, h)
		}
	}
	nodetest.Decide([]string{"board:Board,5,24,all,500 euro,5000"}, c.ana, c.bo)
	nodetest.Decide([]string{
		"members:Cy,Eve", "office:Ana,board", "office:Bo,board", "office:Cy,board", "office:Eve,board",
	}, c.ana, c.bo)
	meeting := c.ana.Does(decide.CallMeeting{
		Title: "Monthly", Board: "Board", Agenda: "Fridge", Secretary: "Cy",
		Start: c.ana.Now().Local().Add(-10 * time.Minute).Format("2006-01-02 15:04"),
	})
	c.poll = c.ana.Does(decide.OpenProposal{
		Title: "Fridge", Meeting: meeting.String(), Effects: []string{"budget:anyone,490 euro,Fridge"},
	})
	nodetest.AwaitSame(c.ana, c.bo, officers[1])
	c.reopen()
	webtest.WantText(t, c.vote("yes"), notSentYet)
	var votes []decide.DirectorVote
	for _, name := range []string{"Ana", "Cy", "Eve"} {
		votes = append(votes, decide.DirectorVote{Director: name, Choices: []string{"yes"}})
	}
	for _, officer := range officers {
		officer.Does(decide.ConcludeItem{Proposal: c.poll.String(), Room: &decide.BoardVotes{Votes: votes}})
		nodetest.AwaitSame(officers...)
	}
	c.connect()
	c.wantVotes()
}
