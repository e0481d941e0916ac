package decide

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// settledEarly reports whether p is a yes/no poll without effects that ended because its result was certain.
func settledEarly(v *view.View, p proposal.Proposal) bool {
	if len(p.Effects) > 0 || (p.Status != proposal.StatusPassed && p.Status != proposal.StatusRejected) {
		return false
	}
	poll := v.State.Proposals.PollOf(p.ID)
	return poll.Simple() && poll.End == "" && len(p.Closers) == 0 && poll.Closed == record.ID{} &&
		poll.Meeting == record.ID{}
}

// addedVote returns the last vote that someone without a counted vote signed before the deadline of a settled poll.
func addedVote(v *view.View, p proposal.Proposal, voter record.ID) (proposal.Vote, bool) {
	s := v.State.Proposals
	if _, counted := s.Voted(p.ID, voter); !counted {
		ballot, _ := s.Ballots.Get(proposal.BallotKey{Proposal: p.ID, Voter: voter})
		for _, vote := range slices.Backward(ballot.Votes) {
			if vote.Late && vote.Time <= p.ClosesAt && !s.MarkingOf(vote).Lapsed {
				return vote, true
			}
		}
	}
	return proposal.Vote{}, false
}

// AddedVotes continues a yes/no poll without effects, which the rules end as soon as its result is certain. It returns
// the votes that the remaining voters have cast since, by voter, and who can still cast one before the deadline. The
// rules mark these votes as late. They cannot change the result, so pages include them in the totals.
func AddedVotes(v *view.View, id record.ID) (added map[record.ID]proposal.Vote, missing []record.ID) {
	p, _ := v.State.Proposals.Proposals.Get(id)
	if !settledEarly(v, p) {
		return nil, nil
	}
	added = map[record.ID]proposal.Vote{}
	for _, voter := range p.Voters {
		if vote, ok := addedVote(v, p, voter); ok {
			added[voter] = vote
		} else if mayAddVote(v, p, voter) {
			missing = append(missing, voter)
		}
	}
	return added, missing
}

// mayAddVote reports whether a voter of a settled poll has no counted vote, and is in time to add one.
func mayAddVote(v *view.View, p proposal.Proposal, voter record.ID) bool {
	if v.Now.UnixMilli() >= p.ClosesAt || slices.Contains(p.Gone, voter) {
		return false
	}
	_, counted := v.State.Proposals.Voted(p.ID, voter)
	m, _ := v.State.People.Members.Get(voter)
	return !counted && m.Status == member.StatusMember
}

// maxSettledPolls bounds the result of [SettledPolls].
const maxSettledPolls = 40

// SettledPolls returns the polls that can have [AddedVotes] and whose deadline has not passed, the latest deadline
// first. The result must not be modified.
func SettledPolls(v *view.View) []*proposal.Proposal {
	all := v.State.Proposals.Proposals
	polls := view.Derive(v, "settled polls", all.Identity(), func() (list []*proposal.Proposal) {
		for _, p := range all.All() {
			if p.Silent() > 0 && len(p.Closers) == 0 && settledEarly(v, p) {
				list = append(list, new(p))
			}
		}
		slices.SortStableFunc(list, func(a, b *proposal.Proposal) int { return cmp.Compare(b.ClosesAt, a.ClosesAt) })
		return slices.Clone(list[:min(len(list), maxSettledPolls)])
	})
	over := func(p *proposal.Proposal) bool { return p.ClosesAt <= v.Now.UnixMilli() }
	if i := slices.IndexFunc(polls, over); i >= 0 {
		return polls[:i]
	}
	return polls
}

// awaitingAddedVote returns the settled polls to which the user can add their vote. Only pages ask for it.
func awaitingAddedVote(v *view.View) (polls []*proposal.Proposal) {
	if !v.OnPages() {
		return nil
	}
	for _, p := range SettledPolls(v) {
		_, added := addedVote(v, *p, v.Me.ID)
		if !added && mayAddVote(v, *p, v.Me.ID) && slices.Contains(p.Voters, v.Me.ID) {
			polls = append(polls, p)
		}
	}
	return polls
}
