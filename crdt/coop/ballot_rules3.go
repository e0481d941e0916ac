package coop

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	counting "coop/crdt/rules/tally"
)

// Unconfirmed is the reason code for a ballot that a node does not sign yet. Members vote under every version of the
// rules. Before [member.BoundConsents], a ballot cannot say what its voter saw, so its meaning must not depend on acts
// that are still pending.
const Unconfirmed = "consent/unconfirmed"

// checkSettled returns [Unconfirmed] if the order of the pending acts could change what an unsigned ballot means.
func (c *Coop) checkSettled(r *record.Record) error {
	if c.layer.People.Has(member.BoundConsents) || c.isSettled(r) {
		return nil
	}
	return reason.New(Unconfirmed)
}

func (c *Coop) isSettled(r *record.Record) bool {
	switch r.Kind {
	case proposal.KindCast:
		b := arrayBody[proposal.CastBody](r)
		return b.Option != proposal.Yes || c.isQuestionSettled(b.Proposal, 1)
	case proposal.KindBallot:
		b := fieldsBody[proposal.BallotBody](r)
		return c.isBallotSettled(b.Poll, b.Revision, b.Marks)
	case proposal.KindProxyBallot:
		b := fieldsBody[proposal.ProxyBallotBody](r)
		return c.isBallotSettled(b.Poll, b.Revision, b.Marks)
	}
	return true
}

// isQuestionSettled reports whether a revision of a poll can no longer get another text or other amounts. That holds
// too if the poll has no such revision, since the rules then give the better reason.
func (c *Coop) isQuestionSettled(id record.ID, revision uint32) bool {
	p, _ := c.layer.Proposals.Proposals.Get(id)
	poll := c.layer.Proposals.PollOf(id)
	byHours := func(e proposal.Effect) bool { return isDividend(e) && proposal.BodyOf[period.DividendBody](e).Hours }
	switch {
	case poll.Type.Motion() && revision == poll.Revision && revision > c.committed.Proposals.PollOf(id).Revision:
		return false
	case c.committed.Proposals.Proposals.Has(id):
		return true
	}
	return !slices.ContainsFunc(proposal.AllEffects(p.Effects, poll.Choices), byHours)
}

func (c *Coop) isBallotSettled(id record.ID, revision uint32, marks []uint16) bool {
	poll := c.layer.Proposals.PollOf(id)
	if opposes(poll, marks) {
		return true
	}
	settled := c.settledOptions(poll)
	for option, mark := range marks {
		if !numbersOptions(poll.Type) {
			option = int(mark)
		} else if mark == 0 {
			continue
		}
		if poll.Type.Shape() != counting.One && option >= settled && option < len(poll.Choices) {
			return false
		}
	}
	return c.isQuestionSettled(id, revision)
}

// settledOptions returns how many of a poll's first options will keep their place.
func (c *Coop) settledOptions(poll proposal.Poll) int {
	if committed, ok := c.committed.Proposals.Polls.Get(poll.ID); ok {
		return len(committed.Choices)
	}
	if ref, signed := c.h.Find(poll.ID); signed && len(poll.Choices) > 0 { // a run-off has no record
		return len(fieldsBody[proposal.PollBody](c.load(ref)).Options)
	}
	return 0
}
