package report

import (
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
)

// IsOpeningShares reports whether an entry moves the value of shares that its owner held when the books began. The
// entry before it has brought that value in.
func IsOpeningShares(l *ledger.State, at ledger.EntryKey) bool {
	e, ok := l.Entries.Get(at)
	label, _ := l.Labels.Get(e.Payment)
	if !ok || at.Number == 0 || (label != period.LabelSharePurchase && label != period.LabelShareReversal) {
		return false
	}
	before := l.PaymentAt(at.Account, at.Number-1)
	label, _ = l.Labels.Get(before.ID)
	return label == period.LabelOpening && before.For == l.PaymentAt(at.Account, at.Number).For
}
