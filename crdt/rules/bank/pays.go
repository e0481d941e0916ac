package bank

import (
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
)

// MaxPays is how many debts one line can name. It is a protocol constant.
const MaxPays = 50

// Paid is the share of a line that pays one debt of its counter-account. It moves no money, so no rule looks the
// debt up, and a concurrent change to an invoice cannot get the line rejected.
type Paid struct {
	_ struct{} `cbor:",toarray"`
	// Debt is an invoice, an order, a claim, the payment that charged dues, or the counter-account for its opening
	// balance or, if it holds a worker's pay, for an advance.
	Debt   record.ID `field:"1"`
	Amount int64     `field:"2"` // with the line's sign, or the opposite one for a credit note that it deducts
}

// TakesPays reports whether a line with this purpose can name debts, because it is for nothing else.
func (p Purpose) TakesPays() bool { return p.Equal(Purpose{Document: p.Document, Pays: p.Pays}) }

// checkPays fails unless the debts that p names add up to the line k, and are its only purpose.
func (p Purpose) checkPays(k Key) error {
	if len(p.Pays) == 0 {
		return nil
	}
	invalid, sum := reason.New("bank/pays", MaxPays), int64(0)
	if len(p.Pays) > MaxPays || k.N == 0 || !p.TakesPays() {
		return invalid
	}
	for i, paid := range p.Pays {
		repeated := slices.ContainsFunc(p.Pays[:i], func(o Paid) bool { return o.Debt == paid.Debt })
		if repeated || paid.Amount == 0 || paid.Amount > ledger.MaxAmount || paid.Amount < -ledger.MaxAmount {
			return invalid
		}
		sum += paid.Amount
	}
	if sum != k.Amount {
		return invalid
	}
	return nil
}

// LinesNaming iterates over the posted lines that name a debt, with their [Paid.Amount]. The caller must check that a
// line's counter-account is that of the debt.
func (s *State) LinesNaming(debt record.ID) iter.Seq2[Line, int64] {
	return func(yield func(Line, int64) bool) {
		if s.linesByDebt.Len() == 0 { // every debt asks, and iterating allocates
			return
		}
		for pair, amount := range s.linesByDebt.From(keyPair{Under: Key{Account: debt}}) {
			if pair.Under.Account != debt {
				return
			}
			if l, _ := s.Line(pair.Line); !yield(l, amount) {
				return
			}
		}
	}
}

// indexPays replaces the debts under which the posted line k is listed. Call it before the line's purpose changes.
func (s *State) indexPays(k Key, pays []Paid) {
	for _, was := range s.PurposeOf(k).Pays {
		s.linesByDebt.Delete(keyPair{Under: Key{Account: was.Debt}, Line: k})
	}
	for _, paid := range pays {
		s.linesByDebt.Put(keyPair{Under: Key{Account: paid.Debt}, Line: k}, paid.Amount)
	}
}

// The encodings of a [Purpose] in a table.
type (
	longPurpose  Purpose
	shortPurpose struct {
		_             struct{} `cbor:",toarray"`
		Split         category.Split
		Document      record.ID
		Shares        string
		Returns, Sale record.ID
	}
)

// MarshalCBOR omits an empty [Purpose.Pays], so that the digest stays the same under rules that lack the field.
func (p Purpose) MarshalCBOR() ([]byte, error) {
	if len(p.Pays) > 0 {
		return record.Marshal(longPurpose(p)), nil
	}
	short := shortPurpose{Split: p.Split, Document: p.Document, Shares: p.Shares, Returns: p.Returns, Sale: p.Sale}
	return record.Marshal(short), nil
}

// UnmarshalCBOR is the inverse of [Purpose.MarshalCBOR].
func (p *Purpose) UnmarshalCBOR(b []byte) error {
	const arrayOfSix = 0x86
	*p = (Purpose{})
	if len(b) > 0 && b[0] == arrayOfSix {
		return record.Unmarshal(b, (*longPurpose)(p))
	}
	var s shortPurpose
	err := record.Unmarshal(b, &s)
	*p = Purpose{Split: s.Split, Document: s.Document, Shares: s.Shares, Returns: s.Returns, Sale: s.Sale}
	return err
}

// WasReturned reports whether the bank took back the top-up k, so that it no longer pays what it names.
func (s *State) WasReturned(k Key) bool { return s.postingOf(k).ReturnedBy != Key{} }
