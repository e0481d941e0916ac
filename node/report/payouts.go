package report

import (
	"iter"

	"coop/crdt/bank"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/record"
)

// payoutsOwner stands for the payouts that members have asked for. The ledger keeps them in suspense. The [Books] give
// them an account of their own in that class, so that this debt is not offset against money in transit.
var payoutsOwner = ledger.DerivedID(record.ID{}, bank.LabelPayout, record.ID{})

// IsPayouts reports whether x holds the unpaid payouts. Its owner is not in the ledger.
func (x Account) IsPayouts() bool { return x.Owner == payoutsOwner }

// isPayout reports whether p requests, declines or pays a payout that has left suspense in the books. Those of a year
// that was signed under earlier rules have not.
func (b Books) isPayout(p ledger.Payment) bool {
	if p.From != b.suspense.Owner && p.To != b.suspense.Owner || !b.acts.People.Has(member.SettledBooks) {
		return false
	}
	payout := p.For
	if label, _ := b.acts.Ledger.Labels.Get(p.ID); label != bank.LabelPayout && label != bank.LabelPayoutDeclined {
		l, ok := b.acts.Bank.LineOf(p.ID)
		if !ok {
			return false
		}
		payout = l.Versions[0].Payout
	}
	request, ok := b.acts.Ledger.Payments.Get(ledger.DerivedID(payout, bank.LabelPayout, record.ID{}))
	return ok && b.years.DateOf(request).Counts > b.acts.Bank.SignedEarly()
}

// payouts iterates over the payments for which isPayout holds.
func (b Books) payouts() iter.Seq[ledger.Payment] {
	return func(yield func(ledger.Payment) bool) {
		for _, p := range b.acts.Ledger.Statement(b.suspense, 0) {
			if b.isPayout(p) && !yield(p) {
				return
			}
		}
	}
}

// sidesOf returns the payer and the payee of p in the books.
func (b Books) sidesOf(p ledger.Payment) (from, to record.ID) {
	switch {
	case !b.isPayout(p):
		return p.From, p.To
	case p.To == b.suspense.Owner:
		return p.From, payoutsOwner
	}
	return payoutsOwner, p.To
}

// setApart changes the ledger's balances, which include p, to those of its sides in the books.
func (b Books) setApart(balances map[record.ID]int64, p ledger.Payment) {
	from, to := b.sidesOf(p)
	balances[p.From] += p.Amount
	balances[p.To] -= p.Amount
	balances[from] -= p.Amount
	balances[to] += p.Amount
}
