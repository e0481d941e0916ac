package coop

import (
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// Payments, run-offs and funds have derived IDs, which look like the IDs of records but name none.
// Rules that ask what an author had seen therefore take an [origin], never a [record.ID].

// An origin is the signed record whose causal history limits what an act or a decision may name.
// Every node that applies the act holds that history, so all reach the same verdict.
type origin struct {
	ref    history.Ref
	signed bool // false in a trial, whose unsigned act will descend from all records
}

// hasSeen reports whether the record ref is in the causal history of o.
func (o origin) hasSeen(h *history.History, ref history.Ref) bool {
	return !o.signed || h.InPast(ref, o.ref)
}

// actOrigin returns the origin of the act that is being applied.
func (s *step) actOrigin() (o origin) {
	o.ref, o.signed = s.h.Find(s.at)
	return o
}

// decisionOrigin returns the origin of a proposal's effects: the record that opened it. A run-off
// has none, and takes that of the poll that it continues.
func (s *step) decisionOrigin(id record.ID) origin {
	if ref, signed := s.h.Find(id); signed {
		return origin{ref, true}
	}
	first := s.Proposals.PollOf(id).Follows
	switch {
	case id == proposal.RunOffID(first) && s.People.Has(member.RunOffOrigin):
		return s.decisionOrigin(first)
	case s.leader != 0: // the latest record that every node holds when it commits the act
		return origin{s.leader, true}
	}
	return s.actOrigin()
}

// checkIntroduced fails if an effect would give someone keys that the history does not know. A poll
// that was opened before [member.KeylessPolls] can still have one.
func (s *step) checkIntroduced(p proposal.Proposal, e proposal.Effect) error {
	if !e.IntroducesKeys() || !s.People.Has(member.KeylessPolls) {
		return nil
	}
	if o := s.decisionOrigin(p.ID); o.signed && s.h.At(o.ref).Kind != proposal.KindOpen {
		return reason.New(proposal.KeysByPoll)
	}
	return nil
}

// find returns the index of an admitted record. It panics for any other ID, such as a derived one.
func (c *Coop) find(id record.ID) history.Ref {
	ref, ok := c.h.Find(id)
	if !ok {
		panic("coop: " + id.String() + " is not the ID of an admitted record")
	}
	return ref
}
