package desk

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// CheckRetitle returns why the user cannot open p again under another title, even with a second member's help, or nil.
func (v *View) CheckRetitle(p proposal.Proposal) error {
	s, people := v.State.Proposals, v.State.People
	switch poll := s.PollOf(p.ID); {
	case p.Author != v.Me.ID:
		return reason.New("manage/of-another", p.Author)
	case poll.Began != p.ID, s.AmendedBy(p.ID) != record.ID{}, s.PollOf(poll.Follows).LeftUndecided(),
		s.NeedsSecond(p) && v.MandateUsedBy(p.ID) != record.ID{}:
		return reason.New("title/fixed")
	case p.Status != proposal.StatusWithdrawn:
		return s.Manageable(people, p, v.Me.ID, proposal.KindWithdrawPoll)
	}
	for id, next := range s.Proposals.All() {
		if next.Author == p.Author && next.Since > p.Since && s.PollOf(id).Follows == p.ID {
			return reason.New("title/replaced", id)
		}
	}
	return nil
}

// MandateUsedBy returns the decision whose mandate an election uses, or zero.
func (v *View) MandateUsedBy(election record.ID) record.ID {
	for key, m := range v.State.Proposals.Mandates.All() {
		if m.Election == election {
			return key.Decision
		}
	}
	return record.ID{}
}
