package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// The kinds of operation that rotate a root key (docs/protocol/people.md 12.12). A person commits to their next
// root in advance and stores it separately, so a thief of the current root cannot choose its
// successor. This is pre-rotation, as in KERI.
const (
	KindSpare  = "member/spare"  // the body is a [SpareBody]
	KindRotate = "member/rotate" // the body is a recovery [JoinRequest] whose root is the spare
)

// MaxRotations is how often a person can rotate their root without a decision. It is limited
// because each rotation allows another [MaxDevices] devices.
const MaxRotations = 4

// SpareBody commits to a person's next root key.
type SpareBody struct {
	_       struct{}   `cbor:",toarray"`
	Spare   record.ID  // MemberID of the next root, which is specific to this co-op
	RootSig record.Sig // the current root's signature of the co-op's ID and Spare
}

// NewSpare returns the body with which root commits to next as its successor.
func NewSpare(coop record.ID, root *record.Private, next record.Key) []byte {
	spare := MemberID(coop, next)
	sig := root.Sign(record.DomainSpare, slices.Concat(coop[:], spare[:]))
	return record.Marshal(SpareBody{Spare: spare, RootSig: sig})
}

func (s *State) setSpare(by Member, r *record.Record) error {
	var b SpareBody
	if err := unmarshal(r, &b); err != nil {
		return err
	}
	switch {
	case by.Spare != record.ID{}:
		return reason.New("spare/named-before", by.ID)
	case by.Rotations >= MaxRotations:
		return reason.New("spare/too-often", by.ID, MaxRotations)
	case !by.Root.Verify(record.DomainSpare, slices.Concat(s.Coop[:], b.Spare[:]), b.RootSig):
		return reason.New("spare/unsigned", by.ID)
	case s.Persons.Has(b.Spare):
		return reason.New("spare/in-use")
	}
	by.Spare = b.Spare
	s.Members.Put(by.ID, by)
	return nil
}

// rotate recovers a person with their spare root, without a decision. Anyone may submit it, because
// a thief may have revoked all of the person's devices. A teller's seat moves to the new device,
// since a root may transfer it anyway.
func (s *State) rotate(r *record.Record) error {
	c, err := record.Parse(r, ParseJoinRequest)
	if err != nil {
		return err
	}
	m, err := s.recoverable(c.Recovers, c)
	if err != nil {
		return err
	}
	if m.Spare != c.Member() {
		return reason.New("spare/other", m.ID)
	}
	seat := slices.IndexFunc(s.Tellers, func(k record.Key) bool { return slices.Contains(m.Devices, k) })
	m.Rotations++
	s.rekey(m, c)
	if seat >= 0 {
		s.seat(slices.Replace(slices.Clone(s.Tellers), seat, seat+1, c.Device))
	}
	return nil
}
