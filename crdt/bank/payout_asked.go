package bank

import (
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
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
	return m.Gone() || m.WithoutDevice()
}

// MayAnswer reports whether a person can accept or dispute c on behalf of its debtor.
func (c Correction) MayAnswer(people *member.State, who record.ID) bool {
	if who == c.Debtor {
		return true
	}
	m, _ := people.Members.Get(who)
	return c.Status == StatusAsking && c.NeedsThird(people) && who != c.By && who != c.Second &&
		people.InGoodStanding(m) && people.Independent(who, c.Debtor)
}

// needsAnswer reports whether c must wait after its second signature. In a co-op that has no third signer, two suffice.
func (x act) needsAnswer(c Correction) bool {
	if c.Debtor == (record.ID{}) || c.Debtor == c.By || c.Debtor == c.Second {
		return false
	}
	if c.Status = StatusAsking; !c.NeedsThird(x.people) {
		return true
	}
	for id := range x.people.Members.All() {
		if id != c.Debtor && c.MayAnswer(x.people, id) {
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
	c.WasOther, c.Was, c.Debtor = SuspenseID(b.people.Coop), p, second.Other
	return c, b.needsAnswer(c)
}

// derivedCorrection returns a correction that has no record of its own. The author is its second signer.
func (x act) derivedCorrection(change CorrectBody, first record.ID) Correction {
	id := ledger.DerivedID(x.record.ID, KindCorrect, change.Target)
	return Correction{ID: id, Change: change, By: first, Second: x.by, Time: x.record.Time}
}

// askedOf returns how much the payouts in a unit that a person has not answered yet would take from them.
func (s *State) askedOf(l *ledger.State, k ledger.AccountKey) (sum int64) {
	for c := range s.OpenCorrections() {
		if c.Status == StatusAsking && c.Debtor == k.Owner && c.IsPayout() {
			if p, _ := l.Payments.Get(c.Change.Target); p.Unit != k.Unit {
				continue
			}
			line, _ := s.LineOf(c.Change.Target)
			if sum += line.Magnitude(); c.WasOther == c.Debtor { // as a return, the line has debited them already
				topUp, _ := s.LineOf(c.Was.Returns)
				sum -= min(topUp.Amount, line.Magnitude())
			}
		}
	}
	return sum
}
