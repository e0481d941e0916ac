package desk

import (
	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
)

// Offline returns an error if a payment would exceed the offline limit of the bylaws. The limit applies only while too
// few tellers are reachable.
func (d *Desk) Offline(unit string, amount int64) error {
	lack := d.Answering().OutOfReach()
	if lack == nil {
		return nil
	}
	spent := unconfirmedSpending(d.State, d.Me.ID, unit)
	if err := ledger.Offline(d.State.People, d.Me.ID, unit, amount, spent); err != nil {
		return reason.New("payment/offline", err, lack)
	}
	return nil
}

// CanPay returns how much an account's owner can pay now, in minor units. For the user it also applies the offline
// limit.
func (d *Desk) CanPay(k ledger.AccountKey) int64 {
	if k.Owner == d.Me.ID && d.Coop.Backlogged(d.Device) != nil {
		return 0
	}
	most := d.State.Ledger.Available(d.State.People, k)
	if k.Owner == d.Me.ID && !d.Reachable() {
		most = min(most, ledger.OfflineLeft(d.State.People, k.Unit, unconfirmedSpending(d.State, k.Owner, k.Unit)))
	}
	return max(most, 0) // the debt may exceed the credit limit
}

func unconfirmedSpending(s *coop.State, who record.ID, unit string) int64 {
	spent := max(0, s.Ledger.Provisional(s.Minuted.Ledger, who, unit)-unconfirmedBaskets(s, who, unit))
	if sum, ok := arith.Add(spent, s.Deals.Promised(&s.Minuted.Deals, who, unit)); ok {
		return sum
	}
	return spent
}

// unconfirmedBaskets returns how much more a person's baskets reserve than the committed ones do. That is no payment.
func unconfirmedBaskets(s *coop.State, who record.ID, unit string) (more int64) {
	for o := range s.Orders.Active() {
		key := (order.Key{In: o.ID, Of: who})
		if o.Unit == unit {
			now, _ := s.Orders.Baskets.Get(key)
			committed, _ := s.Minuted.Orders.Baskets.Get(key)
			more += now.Reserved - committed.Reserved
		}
	}
	return max(more, 0)
}
