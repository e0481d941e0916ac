// Package consent describes what a signer was shown, so that a signature counts for that or not at all. See
// docs/protocol/consent.md.
//
// A body can name something by an index, a revision or a derived ID, whose meaning depends on the records that are
// ordered before it. Such a body has a field of type [Shown]. Package coop fills it in before a node signs, and
// compares it with the state in which the record is applied.
package consent

import (
	"coop/crdt/reason"
	"coop/crdt/record"
)

// The reason codes for a consent whose terms have changed. The first argument of each is the ID of what it is about.
const (
	OtherAmount = "consent/amount"  // followed by the amount that was shown, and the present one
	OtherTerms  = "consent/changed" // people or text have changed
)

// Term is one thing that a signer was shown, such as a cost or a candidate.
type Term struct {
	_      struct{} `cbor:",toarray"`
	Key    [16]byte // a hash of its people and text
	Amount int64    // minor units or minutes

	About record.ID `cbor:"-"` // what to name in a message
	Unit  string    `cbor:"-"` // of Amount, or "" if that is no money
}

// NewTerm returns the term for an amount and the facts that go with it.
func NewTerm(about record.ID, amount reason.Amount, facts ...any) Term {
	sum := record.DomainDerived.Hash(record.Marshal(append([]any{"consent", amount.Unit}, facts...)))
	return Term{Key: [16]byte(sum[:]), Amount: amount.N, About: about, Unit: amount.Unit}
}

// Same reports whether t and o mean the same.
func (t Term) Same(o Term) bool { return t.Key == o.Key && t.Amount == o.Amount }

// Compare returns an error unless the terms that were shown are the present ones. It names a changed amount in
// preference to anything else. present must not be empty.
func Compare(shown, present []Term) (err error) {
	if len(shown) != len(present) {
		return reason.New(OtherTerms, present[0].About)
	}
	for i, now := range present {
		in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: now.Unit} }
		switch was := shown[i]; {
		case was.Same(now):
		case was.Key == now.Key && now.Unit != "":
			return reason.New(OtherAmount, now.About, in(was.Amount), in(now.Amount))
		case err == nil:
			err = reason.New(OtherTerms, now.About)
		}
	}
	return err
}

// Shown is an encoded list of terms. It is a string so that bodies stay comparable, but is encoded as bytes.
type Shown string

// Encode returns the field for a list of terms.
func Encode(terms []Term) Shown { return Shown(record.Marshal(terms)) }

// Terms decodes s. The terms lack the fields that are not encoded.
func (s Shown) Terms() (terms []Term, err error) {
	err = record.Unmarshal([]byte(s), &terms)
	return terms, err
}

// MarshalCBOR encodes s as a byte string.
func (s Shown) MarshalCBOR() ([]byte, error) { return record.Marshal([]byte(s)), nil }

// UnmarshalCBOR is the inverse of [Shown.MarshalCBOR].
func (s *Shown) UnmarshalCBOR(b []byte) error {
	var content []byte
	err := record.Unmarshal(b, &content)
	*s = Shown(content)
	return err
}
