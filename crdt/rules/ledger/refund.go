package ledger

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// An account can be beyond its credit limit, as after moving in or after dues. What it then receives is not available
// to spend, but must be refundable. Exempting every refund from the limit would let two people create any amount of
// credit: they would pay each other in turn, and one of them would refund it all. Rights to refund would add up
// in the same way each time that a limit falls, so they never lead below the account's deepest debt.

// noteUnspendable stores how much of a payment, which is about to be posted, only brings a person back to their limit.
func (s *State) noteUnspendable(people *member.State, p Payment) {
	if !people.Has(member.DatedPayments) || p.Reverses != (record.ID{}) {
		return
	}
	if debt := -s.Account(p.payee()).Balance; debt > 0 && people.Members.Has(p.To) {
		if beyond := debt - s.Limit(people, p.payee()); beyond > 0 {
			s.unspendable.Put(p.ID, min(beyond, p.Amount))
			deepest, _ := s.deepest.Get(p.payee())
			s.deepest.Put(p.payee(), max(deepest, s.Account(p.payee()).committedDebt()))
		}
	}
}

// committedDebt returns what the account will owe once its reservations are paid.
func (a Account) committedDebt() int64 { return mustAdd(a.Reserved, -a.Balance) }

// refund posts a refund. It uses what is available first, and then what was unspendable of the original payment.
func (a act) refund(p Payment, unspendable int64) error {
	beyond := max(0, p.Amount-max(0, a.Available(a.people, p.payer())))
	deepest, _ := a.deepest.Get(p.payer())
	tooDeep := a.Account(p.payer()).committedDebt() > deepest-p.Amount
	if beyond > unspendable || (beyond > 0 && tooDeep) {
		return a.checkFunds(a.people, p.payer(), p.Amount)
	}
	err := a.pay(Posting{Payment: p, Overdraw: true}, nil)
	if err == nil {
		a.unspendable.Put(p.Reverses, unspendable-beyond)
	}
	return err
}

// Unreturned returns how much of a payment neither refunds nor decisions have returned to its payer.
func (s *State) Unreturned(p Payment) int64 {
	left := s.Reversible(p)
	for c := range s.CorrectionsOf(p.ID) {
		if c.To == p.From && c.Unit == p.Unit {
			left -= c.Amount
		}
	}
	return left
}
