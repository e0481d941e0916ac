package desk

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// In a network, a member's devices belong to different people, who share one vote.

// ownVotes returns the votes that the user's co-op has cast in time on a proposal of its network, oldest first.
func (v *View) ownVotes(poll record.ID) []proposal.Vote {
	if !v.State.People.IsNetwork() {
		return nil
	}
	b, _ := v.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: poll, Voter: v.Me.ID})
	return slices.DeleteFunc(slices.Clone(b.Votes), func(v proposal.Vote) bool { return v.Late })
}

// otherDevice returns the device that signed a vote, unless that is this one.
func (v *View) otherDevice(vote proposal.Vote) (record.Key, bool) {
	ref, held := v.Coop.History().Find(vote.ID)
	if !held {
		return record.Key{}, false
	}
	device := v.Coop.History().At(ref).Device
	return device, device != v.Device
}

// SharedVoteWarning warns that voting would replace the vote that another delegate has cast, or returns nil.
func (v *View) SharedVoteWarning(poll record.ID) *reason.Reason {
	if votes := v.ownVotes(poll); len(votes) > 0 {
		if device, other := v.otherDevice(votes[len(votes)-1]); other {
			return reason.New("caution/network-voted", device)
		}
	}
	return nil
}

// ReplacedVoteWarning says that the latest vote has replaced one from another device than this, or returns nil.
func (v *View) ReplacedVoteWarning(poll record.ID) *reason.Reason {
	if votes := v.ownVotes(poll); len(votes) > 1 {
		if device, other := v.otherDevice(votes[len(votes)-2]); other {
			return reason.New("caution/network-replaced", device)
		}
	}
	return nil
}

// readChangedVote reports that another delegate has replaced the co-op's vote.
func (r *notifier) readChangedVote(n Notification, kind string, ref history.Ref) {
	if n.by != r.Me.ID || !r.State.People.IsNetwork() {
		return
	}
	var cast proposal.CastBody
	var ballot proposal.BallotBody
	if body := r.Load(ref).Body; kind == proposal.KindCast && record.Unmarshal(body, &cast) == nil {
		ballot.Poll = cast.Proposal
	} else if record.UnmarshalFields(body, &ballot, member.Rules) != nil {
		return
	}
	votes := r.ownVotes(ballot.Poll)
	if i := slices.IndexFunc(votes, func(v proposal.Vote) bool { return v.ID == n.ID }); i > 0 {
		if device, other := r.otherDevice(votes[i]); other {
			r.notify(n, WhyYours, ballot.Poll, reason.New("news/network-vote", device, ballot.Poll))
		}
	}
}
