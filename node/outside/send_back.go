package outside

import (
	"cmp"
	"slices"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
)

// The recipient of a payment from another co-op does not learn who paid. Each payment therefore has a return address,
// whose code both co-ops can derive. A payment to that address is an ordinary one, and goes to the first payer.

// returnAddress returns the address that a return of the step p has in the books that hold p.
func returnAddress(a *coop.Acts, p ledger.Payment) Address {
	step, _ := a.Network.Steps.Get(p.ID)
	link, _ := a.Network.Link()
	switch {
	case a.Ledger.KindOf(p.To) == ledger.OwnerNetwork:
		return At(p.For, Code(network.Key(link.Terms.ID, p.ID)))
	case a.Ledger.KindOf(p.From) == ledger.OwnerNetwork:
		return At(p.For, Code(step.Key))
	}
	return At(p.From, Code(network.Key(p.From, step.Key)))
}

// ReturnAddress returns where to send back a payment, if it came from another co-op.
func ReturnAddress(a *coop.Acts, p ledger.Payment) (Address, bool) {
	if a.Ledger.KindOf(p.From) != ledger.OwnerNetwork || !a.Network.Steps.Has(p.ID) {
		return Address{}, false
	}
	return returnAddress(a, p), true
}

// Payee is like [Owner] for a payment from the co-op of the address from, and also knows the return addresses of the
// payments to that co-op.
func Payee(a *coop.Acts, from Address) (record.ID, bool) {
	owner, isOwned := Owner(a, from.Code())
	if isOwned {
		return owner, true
	}
	for _, p := range steps(a) {
		if a.Ledger.KindOf(p.To) == ledger.OwnerNetwork && returnAddress(a, p) == from {
			return p.From, true
		}
	}
	return record.ID{}, false
}

// steps returns all steps, the oldest first.
func steps(a *coop.Acts) (all []ledger.Payment) {
	for id := range a.Network.Steps.All() {
		p, _ := a.Ledger.Payments.Get(id)
		all = append(all, p)
	}
	slices.SortFunc(all, func(p, q ledger.Payment) int { return cmp.Compare(p.Number, q.Number) })
	return all
}

// Returns describes the payments between co-ops that were sent back.
type Returns struct {
	Of map[record.ID]record.ID // the payment that each return is for
	// Undone has, for those payments and for their returns, the minor units that cancel out. What a return pays beyond
	// its payment is a payment of its own.
	Undone map[record.ID]int64
}

// FindReturns visits every step. A return that was refused undoes nothing.
func FindReturns(a *coop.Acts) Returns {
	r := Returns{Of: map[record.ID]record.ID{}, Undone: map[record.ID]int64{}}
	byAddress := map[Address]ledger.Payment{}
	for _, p := range steps(a) {
		first, known := byAddress[Address(p.For)]
		if !known || first.From != p.To || first.To != p.From {
			byAddress[returnAddress(a, p)] = p
			continue
		}
		r.Of[p.ID] = first.ID
		r.Undone[p.ID] = max(0, min(a.Ledger.Unreturned(p), r.Left(a, first)))
		r.Undone[first.ID] += r.Undone[p.ID]
	}
	return r
}

// Left returns how much of a payment has not gone back in any way.
func (r Returns) Left(a *coop.Acts, p ledger.Payment) int64 {
	return a.Ledger.Unreturned(p) - r.Undone[p.ID]
}

// IsRemainder reports whether a balance is less than the least that people pay: one minute or, with the given number of
// decimals, one minor unit. Rounded minutes leave such balances.
func IsRemainder(balance int64, unit member.Unit, decimals uint32) bool {
	least, _ := Rescale(1, decimals, uint32(unit.Scale))
	if amount.IsHour(unit.Code) {
		least = max(least, (unit.Minor()+59)/60)
	}
	return max(balance, -balance) < max(least, 1)
}
