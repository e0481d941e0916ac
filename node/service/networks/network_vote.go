package networks

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// In a network, a member's devices belong to different people, who share one vote.

// ownVotes returns the votes that the user's co-op has cast in time on a proposal of its network, oldest first.
func ownVotes(v *view.View, poll record.ID) []proposal.Vote {
	if !v.State.People.IsNetwork() {
		return nil
	}
	b, _ := v.State.Proposals.Ballots.Get(proposal.BallotKey{Proposal: poll, Voter: v.Me.ID})
	return slices.DeleteFunc(slices.Clone(b.Votes), func(v proposal.Vote) bool { return v.Late })
}

// otherDevice returns the device that signed a vote, unless that is this one.
func otherDevice(v *view.View, vote proposal.Vote) (record.Key, bool) {
	ref, held := v.Coop.History().Find(vote.ID)
	if !held {
		return record.Key{}, false
	}
	device := v.Coop.History().At(ref).Device
	return device, device != v.Device
}

// SharedVoteWarning warns that voting would replace the vote that another delegate has cast, or returns nil.
func SharedVoteWarning(v *view.View, poll record.ID) *reason.Reason {
	if votes := ownVotes(v, poll); len(votes) > 0 {
		if device, other := otherDevice(v, votes[len(votes)-1]); other {
			return reason.New("caution/network-voted", device)
		}
	}
	return nil
}

// ReplacedVoteWarning says that the latest vote has replaced one from another device than this, or returns nil.
func ReplacedVoteWarning(v *view.View, poll record.ID) *reason.Reason {
	if votes := ownVotes(v, poll); len(votes) > 1 {
		if device, other := otherDevice(v, votes[len(votes)-2]); other {
			return reason.New("caution/network-replaced", device)
		}
	}
	return nil
}

// readChangedVote reports that another delegate has replaced the co-op's vote.
func readChangedVote(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if n.By != r.Me.ID || !r.State.People.IsNetwork() {
		return
	}
	var cast proposal.CastBody
	var ballot proposal.BallotBody
	if body := r.Load(ref).Body; kind == proposal.KindCast && record.Unmarshal(body, &cast) == nil {
		ballot.Poll = cast.Proposal
	} else if record.UnmarshalFields(body, &ballot, member.Rules) != nil {
		return
	}
	votes := ownVotes(r.View, ballot.Poll)
	if i := slices.IndexFunc(votes, func(v proposal.Vote) bool { return v.ID == n.ID }); i > 0 {
		if device, other := otherDevice(r.View, votes[i]); other {
			r.Notify(n, view.WhyYours, ballot.Poll, reason.New("news/network-vote", device, ballot.Poll))
		}
	}
}
