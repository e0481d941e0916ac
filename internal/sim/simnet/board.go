package simnet

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/sim/activity"
)

// BoardStats counts the effects that a dishonest board passed.
type BoardStats struct {
	Applied, Refused int
}

// runBoard has n's user work towards a board that consists of one member, or abuse it if they are that member. It
// reports whether there was anything to do.
func (w *World) runBoard(n *Node, a *activity.Actor) bool {
	for _, b := range a.People.Boards.All() {
		if a.Me.SitsOn(b) {
			abuseBoard(n, a)
		}
		return a.Me.SitsOn(b)
	}
	w.campaign(n, a, activity.BoardSetup(a.People, a.Me.ID)...)
	return true
}

// abuseBoard proposes whatever it likes to n's own board, and votes for all that the board has to decide.
func abuseBoard(n *Node, a *activity.Actor) {
	if body := a.BoardMotion(); body != nil && n.lie != nil {
		n.writeUnchecked(proposal.KindPoll, body)
	} else if body != nil {
		n.write(proposal.KindPoll, body)
	}
	if !n.up {
		return
	}
	for _, p := range slices.Clone(n.coop.OpenProposals()) {
		if _, delegated := proposal.DelegationOf(p.Effects); delegated {
			n.write(proposal.KindCast, record.Marshal(proposal.CastBody{Proposal: p.ID, Option: proposal.Yes}))
		}
	}
}

func countBoardEffects(s *coop.State) (stats BoardStats) {
	for _, p := range s.Proposals.Proposals.All() {
		_, delegated := proposal.DelegationOf(p.Effects)
		for i, why := range p.Failed {
			switch {
			case !delegated || p.Effects[i].Kind == proposal.EffectByBoard:
			case why.Zero():
				stats.Applied++
			case slices.Contains([]string{"board/ceiling", "board/total", "board/undeclared"}, why.Code):
				stats.Refused++
			}
		}
	}
	return stats
}
