package ledger

import (
	"iter"
	"math"
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
)

// PaymentIndex is like [State.Index], for the table behind [State.LatestOf] and [State.Reversals]. It has each payment
// by its number under both parties, and a refund or correction also under the payment that it concerns. Gifts, and
// each person's payments for shares, have IDs of their own.
func (s *State) PaymentIndex() table.Any { return table.Of(&s.related) }

// giftsID is the ID under which payments for their own recipient are filed.
var giftsID = PartyOf("gifts")

// indexPayment files a new payment or request.
func (s *State) indexPayment(p Payment) {
	s.fileUnder(p, p.From, p.To, p.Reverses)
	if p.For == p.To {
		s.fileUnder(p, giftsID)
	}
	if s.KindOf(p.To) == OwnerCapital {
		s.fileUnder(p, PartyOf(p.To, p.From))
	} else if s.KindOf(p.From) == OwnerCapital {
		s.fileUnder(p, PartyOf(p.From, p.To))
	}
}

func (s *State) fileUnder(p Payment, ids ...record.ID) {
	for _, under := range ids {
		if under != (record.ID{}) {
			s.related.Put(table.Link{Under: under, Rank: int64(p.Number), ID: p.ID}, true)
		}
	}
}

// filed iterates over the payments under an ID that match, from a number down.
func (s *State) filed(under record.ID, from Number, match func(Payment) bool) iter.Seq[Payment] {
	return func(yield func(Payment) bool) {
		for l := range s.related.Down(table.Link{Under: under, Rank: int64(min(from, math.MaxInt64-1)) + 1}) {
			if l.Under != under {
				return
			}
			if p, _ := s.Payments.Get(l.ID); match(p) && !yield(p) {
				return
			}
		}
	}
}

func anyPayment(Payment) bool { return true }

// IsGift reports whether a payment pays for nothing. Its payer says so by naming the recipient as its subject.
func (s *State) IsGift(p Payment) bool { return p.For == p.To && !s.Labels.Has(p.ID) }

// Gifts iterates over the payments for which [State.IsGift] holds, latest first.
func (s *State) Gifts() iter.Seq[Payment] { return s.filed(giftsID, math.MaxUint64, s.IsGift) }

// CapitalPayments iterates over the payments between an [OwnerCapital] and a person, latest first.
func (s *State) CapitalPayments(capital, holder record.ID) iter.Seq[Payment] {
	return s.filed(PartyOf(capital, holder), math.MaxUint64, anyPayment)
}

// CorrectionsOf iterates over the payments that name one in [Derived.Corrects], latest first.
func (s *State) CorrectionsOf(id record.ID) iter.Seq[Payment] {
	return s.filed(id, math.MaxUint64, func(p Payment) bool { return p.Reverses != id })
}

// latestUnder is like [State.Latest] for the payments that are filed under an ID. It yields all payments of a ledger
// whose tables were filled directly, such as one from format 0, because that has no index.
func (s *State) latestUnder(id record.ID, from Number) iter.Seq[Payment] {
	if s.related.Len() == 0 {
		return s.Latest(from)
	}
	return s.filed(id, from, anyPayment)
}

// LatestOf is like [State.Latest] for the payments and requests of one party. It reads nobody else's.
func (s *State) LatestOf(party record.ID, from Number) iter.Seq[Payment] {
	return func(yield func(Payment) bool) {
		for p := range s.latestUnder(party, from) {
			if (p.From == party || p.To == party) && !yield(p) {
				return
			}
		}
	}
}

// Reversals returns the accepted payments that refunded all or part of p, earliest first.
func (s *State) Reversals(p Payment) (ids []record.ID) {
	if !s.Returned.Has(p.ID) {
		return nil
	}
	for o := range s.latestUnder(p.ID, math.MaxUint64) {
		if o.Reverses == p.ID && o.Status == StatusAccepted {
			ids = append(ids, o.ID)
		}
	}
	slices.Reverse(ids)
	return ids
}
