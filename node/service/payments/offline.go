package payments

import (
	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/service/peers"
	"coop/node/view"
)

// OfflineLimitError returns an error if a payment would exceed the offline limit of the bylaws. The limit applies only
// while too few tellers are reachable.
func OfflineLimitError(v *view.View, unit string, amount int64) error {
	lack := peers.OutOfReach(peers.WithoutSilent(v))
	if lack == nil {
		return nil
	}
	spent := unconfirmedSpending(v.State, v.Me.ID, unit)
	if err := ledger.Offline(v.State.People, v.Me.ID, unit, amount, spent); err != nil {
		return reason.New("payment/offline", err, lack)
	}
	return nil
}

// CheckOffline applies the offline limit to an amount that the user newly commits to.
func CheckOffline(a *command.Author, unit string, amount int64) error {
	if amount <= 0 {
		return nil
	}
	return OfflineLimitError(a.View, unit, amount)
}

// CanPay returns how much an account's owner can pay now, in minor units. For the user it also applies the offline
// limit.
func CanPay(v *view.View, k ledger.AccountKey) int64 {
	if k.Owner == v.Me.ID && v.Coop.Backlogged(v.Device) != nil {
		return 0
	}
	most := v.State.Ledger.Available(v.State.People, k)
	if k.Owner == v.Me.ID && !peers.TellersReachable(v) {
		most = min(most, ledger.OfflineLeft(v.State.People, k.Unit, unconfirmedSpending(v.State, k.Owner, k.Unit)))
	}
	return max(most, 0) // the debt may exceed the credit limit
}

func unconfirmedSpending(s *coop.State, who record.ID, unit string) int64 {
	spent := max(0, s.Ledger.Provisional(s.Committed.Ledger, who, unit)-unconfirmedBaskets(s, who, unit))
	if sum, ok := arith.Add(spent, s.Deals.Promised(&s.Committed.Deals, who, unit)); ok {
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
			committed, _ := s.Committed.Orders.Baskets.Get(key)
			more += now.Reserved - committed.Reserved
		}
	}
	return max(more, 0)
}
