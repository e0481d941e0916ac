package desk

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// ConfirmsForBoard reports whether a director's late vote on p is a signature under the board's decision.
func (v *View) ConfirmsForBoard(p proposal.Proposal, director record.ID, late proposal.Vote) bool {
	s := v.State.Proposals
	poll := s.PollOf(p.ID)
	if !poll.BoardItem(p) || !poll.Type.Motion() || poll.Type.Stance(s.MarkingOf(late).Marks) != tally.InFavour {
		return false
	}
	return !v.State.People.Has(member.SeenSignatures) ||
		slices.Contains(s.Supporters(v.State.People, p), director)
}
