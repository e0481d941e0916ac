package desk

import (
	"slices"

	"coop/crdt/proposal"
	"coop/crdt/record"
	"coop/crdt/tally"
	"coop/internal/edition"
)

// ConfirmsForBoard reports whether a director's late vote on p is a signature under the board's decision.
func (d *Desk) ConfirmsForBoard(p proposal.Proposal, director record.ID, late proposal.Vote) bool {
	s := d.State.Proposals
	poll := s.PollOf(p.ID)
	if !poll.BoardItem(p) || !poll.Type.Motion() || poll.Type.Stance(s.MarkingOf(late).Marks) != tally.InFavour {
		return false
	}
	return !edition.Of(d.State.People).Decisions.SeenSignatures ||
		slices.Contains(s.Supporters(d.State.People, p), director)
}

// UnseenSigners returns the directors whose only signature under a board's decision is a yes that its officers had not
// seen, and that had not seen their conclusion. Only older rules accept that.
func (d *Desk) UnseenSigners(p proposal.Proposal) (directors []record.ID) {
	s := d.State.Proposals
	poll := s.PollOf(p.ID)
	item, _ := s.Items.Get(p.ID)
	concluded := poll.BoardItem(p) && poll.Type.Motion() && item.Close.Agreed()
	if !concluded || edition.Of(d.State.People).Decisions.SeenSignatures {
		return nil
	}
	inFavour := func(v proposal.Vote) bool { return poll.Type.Stance(s.MarkingOf(v).Marks) == tally.InFavour }
	confirms := func(v proposal.Vote) bool {
		return inFavour(v) && (d.inPast(item.Close.Record, v.ID) || d.inPast(v.ID, item.Close.Record))
	}
	for _, director := range s.Supporters(d.State.People, p) {
		ballot, _ := s.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: director})
		late := slices.DeleteFunc(slices.Clone(ballot.Votes), func(v proposal.Vote) bool { return !v.Late })
		counted, voted := s.Voted(p.ID, director)
		signedOtherwise := slices.Contains(item.Close.Signers, director) || (voted && inFavour(counted))
		if !signedOtherwise && slices.ContainsFunc(late, inFavour) && !slices.ContainsFunc(late, confirms) {
			directors = append(directors, director)
		}
	}
	return directors
}
