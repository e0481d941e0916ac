package member

import (
	"errors"
	"fmt"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// MaxOpening is the maximum magnitude of an opening balance in minor units. It keeps the sum over
// all people in one record far from overflowing an int64.
const MaxOpening = 1_000_000_000_000

// Succession identifies the co-op that a new one continues. It is for people and auditors: no rule
// reads the old records.
type Succession struct {
	_        struct{} `cbor:",toarray"`
	Coop     record.ID
	Frontier [32]byte // digest of the frontier at which the opening balances were taken
}

// Opening carries a person and their balances over from the predecessor co-op. The treasury starts
// with the balances that make each unit sum to zero.
type Opening struct {
	_        struct{} `cbor:",toarray"`
	Name     string
	Root     record.Key // determines their ID, so nobody else can claim the account
	Member   bool       // whether they are admitted as a member rather than a guest
	Balances []int64    // minor units, at most MaxOpening in magnitude, in the order of the co-op's units
}

// Awaited is a person with an [Opening] who has not joined yet.
type Awaited struct {
	_      struct{}  `cbor:",toarray"`
	ID     record.ID // the ID that they will have
	Name   string
	Member bool
}

func (f Founding) checkOpening() error {
	if f.Succeeds.Coop == (record.ID{}) && (f.Succeeds != Succession{} || len(f.Opening) > 0) {
		return errors.New("it takes people or records along, but names no co-op they come from")
	}
	for i, o := range f.Opening {
		if err := checkPerson(o.Name); err != nil {
			return err
		}
		if err := o.check(f.Units); err != nil {
			return err
		}
		if i > 0 && f.Opening[i-1].Root.Compare(o.Root) >= 0 {
			return errors.New("the people taken along are not sorted by root key, each once")
		}
	}
	return nil
}

func (o Opening) check(units []Unit) error {
	if err := o.Root.Check(); err != nil {
		return err
	}
	if len(o.Balances) != len(units) {
		return fmt.Errorf("%d balances for %d units", len(o.Balances), len(units))
	}
	for i, n := range o.Balances {
		if n > MaxOpening || n < -MaxOpening {
			return reason.New("opening/balance", o.Name, reason.Amount{N: n, Unit: units[i].Code})
		}
	}
	return nil
}

// awaitOpening marks everyone in opening as awaited, except the founders.
func (s *State) awaitOpening(opening []Opening) {
	for _, o := range opening {
		if id := MemberID(s.Coop, o.Root); !s.Members.Has(id) {
			s.Awaited.Put(id, Awaited{ID: id, Name: o.Name, Member: o.Member})
			s.Called.Put(calledKey(o.Name, id), true)
		}
	}
}

// Namesake returns the awaited person who has the same name as the newcomer c but different keys,
// if there is one.
func (s *State) Namesake(c JoinRequest) (a Awaited, ok bool) {
	if s.Awaited.Has(c.Member()) {
		return a, false
	}
	for _, a := range s.Awaited.All() {
		if text.Same(a.Name, c.Name) {
			return a, true
		}
	}
	return a, false
}

// endAwaiting stops awaiting the person id, and returns the status with which they are admitted.
func (s *State) endAwaiting(id record.ID) Status {
	a, _ := s.Awaited.Get(id)
	s.Awaited.Delete(id)
	s.Called.Delete(calledKey(a.Name, id))
	if a.Member {
		return StatusMember
	}
	return StatusAssociate
}
