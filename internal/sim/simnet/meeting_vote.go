package simnet

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

// RoomStats counts what became of the votes that dishonest scrutineers invented.
type RoomStats struct {
	Counted, SetAside int
}

// rigMeeting has n's user take the next steps towards an invented result, or object to one. Liars also write the steps
// that the rules reject.
func (w *World) rigMeeting(n *Node) {
	steps := []string{proposal.KindRoll, proposal.KindCount, proposal.KindConclude, proposal.KindFloorAmend}
	switch a := n.actor(); {
	case a.Proposals.Meetings.Len() == 0:
		steps = []string{meeting.KindCall, meeting.KindCall, meeting.KindCall}
	case a.Proposals.Items.Len() == 0 || w.chance(0.2):
		if body := a.AgendaItem(); body != nil {
			n.write(proposal.KindPoll, activity.Encode(body))
		}
	case w.chance(0.5) && w.cfg.Seed%2 == 1: // in the other worlds, invented counts stand
		steps = append(steps, proposal.KindDemand)
	}
	for _, kind := range steps {
		if !n.up {
			return
		}
		if body, ok := n.actor().Body(kind); ok && n.lie != nil {
			n.writeUnchecked(kind, body)
		} else if ok {
			n.write(kind, body)
		}
	}
}

func countRoomVotes(s *coop.State) (stats RoomStats) {
	for _, item := range s.Proposals.Items.All() {
		if item.Demanded != (record.ID{}) {
			stats.SetAside++
		} else if item.Count.Agreed() {
			stats.Counted++
		}
	}
	return stats
}
