package member

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"coop/crdt/record"
)

const KindReseat = "seat/reseat"

// Reseat is the body of a forced change of the tellers.
type Reseat struct {
	_        struct{} `cbor:",toarray"`
	After    record.ID
	Replaces record.ID
	Tellers  []record.Key
	Sigs     []Consent
}

type Consent struct {
	_      struct{} `cbor:",toarray"`
	Member record.ID
	Key    record.Key
	Sig    record.Sig
}

type reseatTerms struct {
	_               struct{} `cbor:",toarray"`
	Coop            record.ID
	After, Replaces record.ID
	Tellers         []record.Key
}

func ParseReseat(body []byte) (Reseat, error) { return parse[Reseat]("re-seating", body) }

func (r Reseat) check() error {
	if r.After == (record.ID{}) {
		return errors.New("it does not say behind which leader the minutes go on")
	}
	if len(r.Tellers) == 0 || len(r.Tellers) > MaxTellers {
		return fmt.Errorf("%d tellers, not 1 to %d", len(r.Tellers), MaxTellers)
	}
	if err := checkKeys(r.Tellers...); err != nil {
		return err
	}
	for i, c := range r.Sigs {
		if i > 0 && bytes.Compare(r.Sigs[i-1].Member[:], c.Member[:]) >= 0 {
			return errors.New("its signatures are not sorted by member, each once")
		}
	}
	return nil
}

func (r Reseat) terms(coop record.ID) []byte {
	return record.Marshal(reseatTerms{Coop: coop, After: r.After, Replaces: r.Replaces, Tellers: r.Tellers})
}

func (r Reseat) Verify(coop record.ID, c Consent) bool {
	return c.Key.Verify(record.DomainForcedChange, r.terms(coop), c.Sig)
}

func (s *State) ReseatNeeds() int { return max(1, (2*len(s.Voters())+2)/3) }

func (s *State) Consents(id record.ID, key record.Key) bool {
	m, ok := s.Members.Get(id)
	if !ok || m.Status != StatusMember {
		return false
	}
	d, ok := s.Devices.Get(key)
	return m.Root == key || (ok && d.Member == id && !d.out())
}

func (s *State) Reseat(devices []record.Key) { s.seat(slices.Clone(devices)) }
