package ledger

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Derived describes a payment that the rules make because of something else, such as a deal or an
// order. Both sides are posted at once.
type Derived struct {
	// Cause, Label and Party determine the payment's ID, so each combination is paid at most once.
	// Cause is the deal, order or period. It is not the triggering record, which can change when
	// provisional records are reordered.
	Cause record.ID
	Label string    // the type of payment, such as "order/charge"; views and reports classify by it
	Party record.ID // tells apart the payments that share a cause and a label

	By       record.ID // the author of the triggering record
	From, To record.ID
	Unit     string
	Amount   int64 // minor units, 0 to MaxAmount
	Note     string
	Time     int64 // Unix milliseconds, from the triggering record
	Reserved int64 // see [Posting.Reserved]
	Overdraw bool  // see [Posting.Overdraw]
	Day      int64 // its accounting day, counted from 1 January 1970, or 0 if it states none

	Corrects record.ID // the payment that a decision corrects with it, or zero
}

// DerivedID returns the ID of a payment or poll that the rules create. See [Derived].
func DerivedID(cause record.ID, label string, party record.ID) record.ID {
	type origin struct {
		_     struct{} `cbor:",toarray"`
		Cause record.ID
		Label string
		Party record.ID
	}
	return record.DomainDerived.Hash(record.Marshal(&origin{Cause: cause, Label: label, Party: party}))
}

// PostDerived carries out a derived payment with [State.Post]. The payment's For is its cause. If
// the amount is 0, it only releases the reservation.
func (s *State) PostDerived(people *member.State, d Derived) error {
	p := Payment{
		ID: DerivedID(d.Cause, d.Label, d.Party), By: d.By, From: d.From, To: d.To, Unit: d.Unit, Amount: d.Amount,
		Note: d.Note, For: d.Cause, Time: d.Time,
	}
	if d.Amount == 0 {
		s.Release(p.payer(), d.Reserved)
		return nil
	}
	posting := Posting{Payment: p, Time: d.Time, Reserved: d.Reserved, Overdraw: d.Overdraw}
	if err := s.Post(people, posting); err != nil {
		return err
	}
	s.Labels.Put(p.ID, d.Label)
	s.fileUnder(s.changes.Payment, d.Corrects)
	s.changes.Label = d.Label
	s.changes.Day = d.Day
	return nil
}
