package coop

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// mayWrite is [member.Member.MayWrite], except that an archive with a teller's seat may state that deadlines have
// passed. It may reveal a nonce even after losing the seat, because the lot still needs it.
func (s *step) mayWrite(by member.Member, r *record.Record) error {
	err := by.MayWrite(r.Kind)
	if err == nil || !s.People.MayBeTeller(by) {
		return err
	}
	statesDeadline := IsAutomatic(r.Kind) || r.Kind == proposal.KindClose
	if r.Kind == proposal.KindReveal || (statesDeadline && slices.Contains(s.People.Tellers, r.Device)) {
		return nil
	}
	return err
}
