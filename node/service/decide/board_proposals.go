package decide

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/node/command"
)

// decider returns the name of the board that decides t, or "". A board's meeting decides whatever a board can.
func (cmd OpenProposal) decider(a *command.Author, t proposal.Terms) string {
	if cmd.Board != "" || cmd.ByMembers || (!t.Type.Motion() && !fills(t)) {
		return cmd.Board
	}
	return a.State.Proposals.BoardOfMeeting(t.Meeting)
}

func fills(t proposal.Terms) bool {
	_, ok := proposal.FillOf(t.Effects)
	return ok
}

// fitToBoard has the named board decide t, if there is a name. It also completes an election to a board.
func fitToBoard(a *command.Author, name string, t *proposal.Terms) error {
	if name == "" {
		completeBoardElection(a, t)
		return nil
	}
	b, err := a.State.People.Board(text.Line(name))
	if err != nil {
		return err
	}
	elects := fills(*t) && t.Meeting != record.ID{}
	if elects && t.Type == tally.TypeElect {
		t.Type, t.Top = tally.TypeApprove, max(1, t.Seats)
	}
	for _, e := range t.Effects {
		if !elects && !slices.Contains(b.Powers, e.Kind) {
			return reason.New("board/no-power", b.Name, a.Effects.Title(e.Kind))
		}
	}
	d := proposal.Delegation{Board: b.Name, Concerns: a.State.Concerned(t.Effects)}
	t.Effects = append(t.Effects, proposal.NewEffect(proposal.EffectByBoard, d))
	return nil
}

// completeBoardElection takes the seats and the term from the charter, unless the user gave others.
func completeBoardElection(a *command.Author, t *proposal.Terms) {
	fill, _ := proposal.FillOf(t.Effects)
	b, seats, isSeat := a.State.People.SeatsOf(fill.Role)
	if !isSeat {
		return
	}
	t.Seats = cmp.Or(t.Seats, int(seats.Count))
	start := a.Now
	if m, ok := a.State.Meetings.Meetings.Get(t.Meeting); ok {
		start = time.UnixMilli(m.Start)
	}
	fill.Until = cmp.Or(fill.Until, start.AddDate(0, int(b.Months), 0).UnixMilli())
	setFill(t, fill)
}
