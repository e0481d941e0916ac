package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// The kinds of acts by which a root is rotated. A person commits to their next root while all is well, and keeps it
// elsewhere: whoever steals the present one later cannot choose what follows it (pre-rotation, as in KERI).
const (
	KindSpare  = "member/spare"  // its body is a SpareBody
	KindRotate = "member/rotate" // its body is a recovery card whose root is the spare
)

// MaxRotations is how often somebody gets new keys without a decision. Each time they may have MaxDevices anew.
const MaxRotations = 4

// SpareBody commits to the next root.
type SpareBody struct {
	_       struct{}   `cbor:",toarray"`
	Spare   record.ID  // MemberID of that root, which is of one co-op
	RootSig record.Sig // of the present root, over the id of the co-op and Spare
}

// NewSpare returns the body by which a root names the next.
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

// rotate recovers somebody without a decision. Anybody may write it: a thief may have taken out all their devices.
// A teller's seat goes along, as it does by the root.
func (s *State) rotate(r *record.Record) error {
	c, err := record.Parse(r, ParseCard)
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
