package report

import (
	"iter"
	"slices"
	"sync"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// The ledger has one suspense account. The [Books] keep only money in transit there, and give the rest to these owners
// of the same class, so that none is offset against another.
var (
	payoutsOwner    = ledger.DerivedID(record.ID{}, bank.LabelPayout, record.ID{})
	unidentifiedIn  = ledger.DerivedID(record.ID{}, bank.LabelLine, record.ID{1})
	unidentifiedOut = ledger.DerivedID(record.ID{}, bank.LabelLine, record.ID{2})

	suspenseNames = map[record.ID]*reason.Reason{
		payoutsOwner:    reason.New("report/unpaid-payouts"),
		unidentifiedIn:  reason.New("report/unidentified-in"),
		unidentifiedOut: reason.New("report/unidentified-out"),
	}
)

// SuspenseName returns the name of a part of suspense, whose owner is not in the ledger. It is nil for other accounts.
func (x Account) SuspenseName() *reason.Reason { return suspenseNames[x.Owner] }

// suspenseParts caches the result of [Books.divideSuspense].
type suspenseParts struct {
	once   sync.Once
	owners map[record.ID]record.ID
}

// openItems holds the uncleared amounts of one owner in suspense.
type openItems struct {
	owner   record.ID
	balance int64
	amounts map[int64]int // how often each was added and not taken out again
}

func (o *openItems) add(amount int64) {
	switch o.balance += amount; {
	case o.balance == 0:
		o.amounts = nil
	case o.amounts == nil:
		o.amounts = map[int64]int{amount: 1}
	case o.amounts[-amount] > 0:
		o.amounts[-amount]--
	default:
		o.amounts[amount]++
	}
}

// divideSuspense returns the owner in the books for each payment into or out of suspense. A payment first clears an
// earlier one of the opposite amount, since either side of a transfer may have been left unidentified.
func (b Books) divideSuspense() map[record.ID]record.ID {
	owners := map[record.ID]record.ID{}
	var others []datedPayment
	for p := range b.inSuspense() {
		booked, _ := b.acts.Bank.Bookings.Get(p.ID)
		if b.isPayout(p) {
			owners[p.ID] = payoutsOwner
		} else if !booked.Cancelled() {
			others = append(others, datedPayment{new(p), b.years.DateOf(p)})
		}
	}
	slices.SortFunc(others, datedPayment.compare)
	transit := &openItems{owner: b.suspense.Owner}
	in, out := &openItems{owner: unidentifiedIn}, &openItems{owner: unidentifiedOut}
	for _, p := range others {
		amount := p.Amount
		same := in
		opposite := out
		if p.From == b.suspense.Owner {
			amount = -amount
			same = out
			opposite = in
		}
		label, _ := b.acts.Ledger.Labels.Get(p.ID)
		l, isLine := b.acts.Bank.LineOf(p.ID)
		isKnown := isLine && (b.acts.Bank.Accounts.Has(l.Versions[0].Other) || l.Versions[0].Payout != record.ID{})
		part, arrives := transit, transit.amounts[-amount] > 0
		switch {
		case p.Counts <= b.acts.Bank.SignedEarly(), isKnown && arrives:
		case opposite.amounts[-amount] > 0:
			part = opposite
		case isKnown, arrives:
		case isLine && label == bank.LabelLine:
			part = same
		case max(opposite.balance, -opposite.balance) >= p.Amount: // a journal entry may clear several, or a part
			part = opposite
		}
		part.add(amount)
		owners[p.ID] = part.owner
	}
	return owners
}

// isPayout reports whether p requests, declines or pays a payout that has left suspense in the books. Those of a year
// that was signed under earlier rules have not.
func (b Books) isPayout(p ledger.Payment) bool {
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

// inSuspense iterates over the payments into and out of suspense.
func (b Books) inSuspense() iter.Seq[ledger.Payment] {
	return values(b.acts.Ledger.Statement(b.suspense, 0))
}

// sidesOf returns the payer and the payee of p in the books.
func (b Books) sidesOf(p ledger.Payment) (from, to record.ID) {
	if (p.From != b.suspense.Owner && p.To != b.suspense.Owner) || !b.acts.People.Has(member.SettledBooks) {
		return p.From, p.To
	}
	b.parts.once.Do(func() { b.parts.owners = b.divideSuspense() })
	switch owner, ok := b.parts.owners[p.ID]; {
	case !ok:
		return p.From, p.To
	case p.To == b.suspense.Owner:
		return p.From, owner
	default:
		return owner, p.To
	}
}

// setApart changes the ledger's balances, which include p, to those of its sides in the books.
func (b Books) setApart(balances map[record.ID]int64, p ledger.Payment) {
	from, to := b.sidesOf(p)
	if from == p.From && to == p.To {
		return
	}
	balances[p.From] += p.Amount
	balances[p.To] -= p.Amount
	balances[from] -= p.Amount
	balances[to] += p.Amount
}
