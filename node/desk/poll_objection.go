package desk

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// notifyObjection tells the author of a motion about a ballot that objects to it, blocks it or vetoes it. The
// notification goes when the voter replaces the ballot.
func (r *notifier) notifyObjection(n Notification, ballot *record.Record) {
	b, _ := decodeFields[proposal.BallotBody](ballot)
	s := r.State.Proposals
	p, ok := s.Proposals.Get(b.Poll)
	if !ok || p.Author != r.Me.ID {
		return
	}
	vote, voted := s.LastVote(p.ID, n.by)
	if voted && vote.ID == n.ID && s.PollOf(p.ID).Type.Stance(s.MarkingOf(vote).Marks) == tally.Blocking {
		r.notify(n, WhyYours, p.ID, reason.New("news/objected", n.by, p.ID))
	}
}
