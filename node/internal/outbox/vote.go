package outbox

import (
	"fmt"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/view"
)

// keepVote stores a vote, unless it is secret: nothing may remember the choices of a secret ballot.
func (b *Box) keepVote(v *view.View, cmd decide.CastBallot, form string) (kept bool, err error) {
	p, err := view.FindProposal(v.State, cmd.Proposal)
	if err != nil {
		return false, err
	}
	if v.State.Proposals.PollOf(p.ID).Procedure.Secret || !takesVote(v, p.ID, v.Me.ID) {
		return false, nil
	}
	cmd.Proposal = p.ID.String() // a prefix could become ambiguous
	e := newEntry(v, p.ID)
	e.Vote = &cmd
	e.Form = form
	e.Terms = pollTerms(v, p.ID)
	e.Previous = latestVote(v, p.ID, v.Me.ID)
	return true, b.add(v, e)
}

// checkVote returns the reason why a vote must not be signed without asking, or nil.
func (e Entry) checkVote(v *view.View) error {
	switch {
	case latestVote(v, e.About, e.Account) != e.Previous:
		return reason.New("outbox/voted")
	case e.TooLate(v):
		return reason.New("outbox/vote-ended")
	case pollTerms(v, e.About) != e.Terms:
		return reason.New("outbox/amended")
	}
	return nil
}

// takesVote reports whether the deadline of a poll is still ahead, and a vote would be counted.
func takesVote(v *view.View, id, voter record.ID) bool {
	p, _ := v.State.Proposals.Proposals.Get(id)
	if p.TimeOver(v.Now.UnixMilli()) {
		return false
	}
	if poll := v.State.Proposals.PollOf(id); poll.BoardItem(p) && v.State.Proposals.AfterConclusion(p, poll, voter) {
		return false // a yes would now be a final signature, under a result that its voter has not seen
	}
	_, mayAdd := decide.AddedVotes(v, id)
	return v.State.Proposals.AcceptsVotes(id) || slices.Contains(mayAdd, voter)
}

func pollTerms(v *view.View, id record.ID) string {
	return fmt.Sprintf("%s %d", v.State.Fingerprint(id), v.State.Proposals.PollOf(id).Revision)
}

// latestVote returns the ID of a voter's latest vote, whether or not it counts, or "" if they have none.
func latestVote(v *view.View, id, voter record.ID) string {
	ballot, _ := v.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: id, Voter: voter})
	if len(ballot.Votes) == 0 {
		return ""
	}
	return ballot.Votes[len(ballot.Votes)-1].ID.String()
}
