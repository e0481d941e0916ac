package bank

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// With [member.BooksInAnyOrder], a line can pay a person who has requested nothing. The bank's side is posted at once.
// Unless that person is a signer, the money stays in suspense, and a [Correction] asks them.

// paysPerson reports whether a line with this counter-account and purpose is such a payout.
func (x act) paysPerson(k Key, other record.ID, p Purpose) bool {
	return k.Amount < 0 && x.people.Members.Has(other) && p.Returns == record.ID{} && !p.ForSale()
}

// IsPayout reports whether c books money that left the bank to the person who received it.
func (c Correction) IsPayout() bool {
	to := c.Change
	wasReturn := c.Was.Returns != record.ID{} // it debited them only their top-up
	return c.Debtor != record.ID{} && c.Debtor == to.Other && (c.Debtor != c.WasOther || wasReturn) &&
		to.Purpose.Returns == record.ID{}
}

// NeedsThird reports whether c is a payout to someone who cannot answer, so that a third signer answers for them.
func (c Correction) NeedsThird(people *member.State) bool {
	return c.IsPayout() && cannotAnswer(people, c.Debtor)
}

func cannotAnswer(people *member.State, who record.ID) bool {
	m, _ := people.Members.Get(who)
	return people.HasLeft(m) || m.WithoutDevice()
}

// MayAnswer reports whether a person can accept or dispute c on behalf of its debtor.
func (c Correction) MayAnswer(people *member.State, who record.ID) bool {
	if who == c.Debtor {
		return true
	}
	m, _ := people.Members.Get(who)
	byThird := c.NeedsThird(people) ||
		(people.Has(member.SettledBooks) && cannotAnswer(people, c.Debtor) && people.Independent(who, c.Change.Other))
	return c.Status == StatusAsking && byThird && who != c.By && who != c.Second &&
		people.InGoodStanding(m) && people.Independent(who, c.Debtor)
}

// needsAnswer reports whether c must wait after its second signature. In a co-op that has no third signer, two suffice.
func (x act) needsAnswer(c Correction) bool {
	if c.Debtor == (record.ID{}) || c.Debtor == c.By || c.Debtor == c.Second {
		return false
	}
	c.Status = StatusAsking
	if !c.NeedsThird(x.people) {
		return true
	}
	for id, m := range x.people.Members.All() {
		if id != c.Debtor && !x.people.HasLeft(m) && c.MayAnswer(x.people, id) {
			return true
		}
	}
	return false
}

// payoutToAsk returns the correction that must precede a debit on which two signers agree, if there is one.
func (b *booking) payoutToAsk(k Key, first, second Version, p Purpose) (Correction, bool) {
	if !b.paysPerson(k, second.Other, p) {
		return Correction{}, false
	}
	c := b.derivedCorrection(CorrectBody{Target: b.PaymentOf(k), Other: second.Other, Purpose: p}, first.By)
	c.WasOther = SuspenseID(b.people.Coop)
	c.Was = p
	c.Debtor = second.Other
	return c, b.needsAnswer(c)
}

// derivedCorrection returns a correction that has no record of its own. The author is its second signer.
func (x act) derivedCorrection(change CorrectBody, first record.ID) Correction {
	id := ledger.DerivedID(x.record.ID, KindCorrect, change.Target)
	return Correction{ID: id, Change: change, By: first, Second: x.by, Time: x.record.Time}
}

// A reservation is the amount that a payout will take from a person who has not answered it yet.
type reservation struct {
	_       struct{} `cbor:",toarray"`
	Account ledger.AccountKey
	Amount  int64
}

// reservationFor returns zero unless c is such a payout.
func (s *State) reservationFor(l *ledger.State, c Correction) (r reservation) {
	if c.Status != StatusAsking || !c.IsPayout() {
		return r
	}
	p, _ := l.Payments.Get(c.Change.Target)
	line, _ := s.LineOf(c.Change.Target)
	r = reservation{Account: ledger.AccountKey{Unit: p.Unit, Owner: c.Debtor}, Amount: line.Magnitude()}
	if c.WasOther == c.Debtor { // as a return, the line has debited them already
		topUp, _ := s.LineOf(c.Was.Returns)
		r.Amount -= min(topUp.Amount, line.Magnitude())
	}
	return r
}

// askedOf returns how much an account's unanswered payouts would take. It serves the rules that do not reserve that.
func (s *State) askedOf(l *ledger.State, k ledger.AccountKey) (sum int64) {
	for c := range s.OpenCorrections() {
		if r := s.reservationFor(l, c); r.Account == k {
			sum += r.Amount
		}
	}
	return sum
}

// putStatus stores a correction whose status has changed. With [member.SettledBooks], its reservation follows.
func (x act) putStatus(c Correction) {
	x.Corrections.Put(c.ID, c)
	if x.people.Has(member.SettledBooks) {
		x.updateReservation(x.ledger, c)
	}
}

func (s *State) updateReservation(l *ledger.State, c Correction) {
	if was, ok := s.reserved.Get(c.ID); ok {
		l.Release(was.Account, was.Amount)
		s.reserved.Delete(c.ID)
	}
	r := s.reservationFor(l, c)
	if r.Amount = l.ReserveSpent(r.Account, r.Amount); r.Amount > 0 {
		s.reserved.Put(c.ID, r)
	}
}

// ReservePayouts reserves the payouts that are unanswered when a co-op adopts [member.SettledBooks].
func (s *State) ReservePayouts(l *ledger.State) {
	for c := range s.OpenCorrections() {
		s.updateReservation(l, c)
	}
}

// Reservations iterates over the amounts that are reserved for unanswered payouts.
func (s *State) Reservations() iter.Seq2[ledger.AccountKey, int64] {
	return func(yield func(ledger.AccountKey, int64) bool) {
		for c := range s.OpenCorrections() {
			if r, ok := s.reserved.Get(c.ID); ok && c.Status == StatusAsking && !yield(r.Account, r.Amount) {
				return
			}
		}
	}
}
