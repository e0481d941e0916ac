package desk

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
)

// settledEarly reports whether p is a yes/no poll without effects that ended because its result was certain.
func (d *Desk) settledEarly(p proposal.Proposal) bool {
	if len(p.Effects) > 0 || p.Status != proposal.StatusPassed && p.Status != proposal.StatusRejected {
		return false
	}
	poll := d.State.Proposals.PollOf(p.ID)
	return poll.Simple() && poll.End == "" && len(p.Closers) == 0 && poll.Closed == record.ID{} &&
		poll.Meeting == record.ID{}
}

// addedVote returns the last vote that someone without a counted vote signed before the deadline of a settled poll.
func (d *Desk) addedVote(p proposal.Proposal, voter record.ID) (proposal.Vote, bool) {
	s := d.State.Proposals
	if _, counted := s.Voted(p.ID, voter); !counted {
		ballot, _ := s.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: voter})
		for _, v := range slices.Backward(ballot.Votes) {
			if v.Late && v.Time <= p.ClosesAt && !s.MarkingOf(v).Lapsed {
				return v, true
			}
		}
	}
	return proposal.Vote{}, false
}

// AddedVotes continues a yes/no poll without effects, which the rules end as soon as its result is certain. It returns
// the votes that the remaining voters have cast since, by voter, and who can still cast one before the deadline. The
// rules mark these votes as late. They cannot change the result, so pages include them in the totals.
func (d *Desk) AddedVotes(id record.ID) (added map[record.ID]proposal.Vote, missing []record.ID) {
	p, _ := d.State.Proposals.Proposals.Get(id)
	if !d.settledEarly(p) {
		return nil, nil
	}
	added = map[record.ID]proposal.Vote{}
	for _, voter := range p.Voters {
		if v, ok := d.addedVote(p, voter); ok {
			added[voter] = v
		} else if d.mayAddVote(p, voter) {
			missing = append(missing, voter)
		}
	}
	return added, missing
}

// mayAddVote reports whether a voter of a settled poll has no counted vote, and is in time to add one.
func (d *Desk) mayAddVote(p proposal.Proposal, voter record.ID) bool {
	if d.Now.UnixMilli() >= p.ClosesAt || slices.Contains(p.Gone, voter) {
		return false
	}
	_, counted := d.State.Proposals.Voted(p.ID, voter)
	m, _ := d.State.People.Members.Get(voter)
	return !counted && m.Status == member.StatusMember
}
