package facts

import (
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/desk"
)

// TaxByPaymentWarnings names the money that a tax report by day of payment cannot place in its days.
func TaxByPaymentWarnings(v *desk.View, unit string, first, last bank.Day) (all []*reason.Reason) {
	s := v.State
	var owed desk.OwedCache
	for id, o := range s.Ledger.Owners.All() {
		if o.Kind != ledger.OwnerSupplier || o.Unit != unit {
			continue
		}
		if n := s.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: id}).Balance; n > 0 && s.Clients.Clients.Has(id) {
			all = append(all, reason.New("tax/prepaid", id, reason.Amount{N: n, Unit: unit}))
		}
		var paid int64
		for day, n := range owed.OpeningPaidByDay(s, id) {
			if first <= day && day <= last {
				paid += n
			}
		}
		if paid != 0 {
			all = append(all, reason.New("tax/opening-debt", id, reason.Amount{N: max(paid, -paid), Unit: unit}))
		}
	}
	if desk.ChargesDues(s, unit, last) {
		all = append(all, reason.New("tax/dues"))
	}
	return all
}
