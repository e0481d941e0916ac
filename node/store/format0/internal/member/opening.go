package member

import (
	"errors"
	"fmt"

	"coop/crdt/record"
)

const MaxOpening = 1_000_000_000_000

type Succession struct {
	_        struct{} `cbor:",toarray"`
	Coop     record.ID
	Frontier [32]byte
}

// Opening is a person of a predecessor co-op, with their opening balances.
type Opening struct {
	_        struct{} `cbor:",toarray"`
	Name     string
	Root     record.Key
	Member   bool
	Balances []int64
}

type Awaited struct {
	_      struct{} `cbor:",toarray"`
	ID     record.ID
	Name   string
	Member bool
}

func (f Founding) checkOpening() error {
	if f.Succeeds.Coop == (record.ID{}) && (f.Succeeds != Succession{} || len(f.Opening) > 0) {
		return errors.New("it takes people or records along, but names no co-op they come from")
	}
	for i, o := range f.Opening {
		if err := checkPerson("the name", o.Name); err != nil {
			return err
		}
		if err := o.check(len(f.Units)); err != nil {
			return fmt.Errorf("%s: %w", o.Name, err)
		}
		if i > 0 && f.Opening[i-1].Root.Compare(o.Root) >= 0 {
			return errors.New("the people taken along are not sorted by root key, each once")
		}
	}
	return nil
}

func (o Opening) check(units int) error {
	if err := o.Root.Check(); err != nil {
		return err
	}
	if len(o.Balances) != units {
		return fmt.Errorf("%d balances for %d units", len(o.Balances), units)
	}
	for _, n := range o.Balances {
		if n > MaxOpening || n < -MaxOpening {
			return fmt.Errorf("an account cannot begin with %d minor units, more than %d from zero", n,
				int64(MaxOpening))
		}
	}
	return nil
}

func (s *State) expect(opening []Opening) {
	for _, o := range opening {
		if id := MemberID(s.Coop, o.Root); !s.Members.Has(id) {
			s.Awaited.Put(id, Awaited{ID: id, Name: o.Name, Member: o.Member})
		}
	}
}

func (s *State) arrive(id record.ID) Status {
	a, _ := s.Awaited.Get(id)
	s.Awaited.Delete(id)
	if a.Member {
		return StatusMember
	}
	return StatusAssociate
}
