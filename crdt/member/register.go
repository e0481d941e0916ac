package member

import (
	"cmp"

	"coop/crdt/record"
)

// Row numbers the rows of the register: 0, 1, 2 …
type Row uint64

// Compare orders rows by number.
func (r Row) Compare(o Row) int { return cmp.Compare(r, o) }

// Change is a row of the register of members: what somebody became. It never changes, so the
// register as of an act is the rows up to that act.
type Change struct {
	_        struct{} `cbor:",toarray"`
	Member   record.ID
	Status   Status
	Act      record.ID // with which it took place
	Decision record.ID // the proposal that made it so; zero: the act itself did
}

// become returns somebody with another status, which goes into the register.
func (s *State) setStatus(m Member, status Status) Member {
	m.Status = status
	s.setVoter(m.ID, status == StatusMember)
	s.Register.Put(Row(s.Register.Len()), Change{Member: m.ID, Status: status, Act: s.act, Decision: s.decision})
	return m
}

// Decides says that what changes from here on, until the next Advance, is by a decision.
func (s *State) Decides(proposal record.ID) { s.decision = proposal }
