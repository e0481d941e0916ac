package outbox

import (
	"fmt"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
	"coop/node/wish"
)

// keepVote stores a vote, unless it is secret: nothing may remember the choices of a secret ballot.
func (b *Box) keepVote(d *desk.Desk, w wish.CastBallot, form string) (kept bool, err error) {
	p, err := desk.FindProposal(d.State, w.Proposal)
	if err != nil {
		return false, err
	}
	if d.State.Proposals.PollOf(p.ID).Procedure.Secret || !takesVote(d, p.ID, d.Me.ID) {
		return false, nil
	}
	w.Proposal = p.ID.String() // a prefix could become ambiguous
	e := newEntry(d, p.ID)
	e.Vote = &w
	e.Form = form
	e.Terms = pollTerms(d, p.ID)
	e.Previous = latestVote(d, p.ID, d.Me.ID)
	return true, b.add(d, e)
}

// checkVote returns the reason why a vote must not be signed without asking, or nil.
func (e Entry) checkVote(d *desk.Desk) error {
	switch {
	case latestVote(d, e.About, e.Account) != e.Previous:
		return reason.New("outbox/voted")
	case e.TooLate(d):
		return reason.New("outbox/vote-ended")
	case pollTerms(d, e.About) != e.Terms:
		return reason.New("outbox/amended")
	}
	return nil
}

// takesVote reports whether the deadline of a poll is still ahead, and a vote would be counted.
func takesVote(d *desk.Desk, id, voter record.ID) bool {
	p, _ := d.State.Proposals.Proposals.Get(id)
	if p.TimeOver(d.Now.UnixMilli()) {
		return false
	}
	if poll := d.State.Proposals.PollOf(id); poll.BoardItem(p) && d.State.Proposals.AfterConclusion(p, poll, voter) {
		return false // a yes would now be a final signature, under a result that its voter has not seen
	}
	_, mayAdd := d.AddedVotes(id)
	return d.State.Proposals.AcceptsVotes(id) || slices.Contains(mayAdd, voter)
}

func pollTerms(d *desk.Desk, id record.ID) string {
	return fmt.Sprintf("%s %d", d.State.Fingerprint(id), d.State.Proposals.PollOf(id).Revision)
}

// latestVote returns the ID of a voter's latest vote, whether or not it counts, or "" if they have none.
func latestVote(d *desk.Desk, id, voter record.ID) string {
	ballot, _ := d.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: id, Voter: voter})
	if len(ballot.Votes) == 0 {
		return ""
	}
	return ballot.Votes[len(ballot.Votes)-1].ID.String()
}
