package payments

import (
	"cmp"
	"math"
	"time"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

const (
	// duplicateWindow is how long a completed payment counts as recent.
	duplicateWindow = 24 * time.Hour

	// maxDuplicateScan bounds how many of the co-op's latest payments are compared.
	maxDuplicateScan = 2000
)

// DuplicatePaymentOn returns the latest payment or request that p, which happened on a day, may repeat. That equals p
// in direction, accounts, unit and amount, states no other day, and is either unanswered or was completed in the last
// 24 hours. Notes are ignored, because someone who repeats a payment by mistake may word it differently.
func DuplicatePaymentOn(v *view.View, p ledger.Payment, day bank.Day) (found ledger.Payment, ok bool) {
	same := func(o ledger.Payment) bool {
		return o.Asked == p.Asked && o.From == p.From && o.To == p.To && o.Unit == p.Unit && o.Amount == p.Amount &&
			cmp.Or(bank.Day(v.State.Ledger.StatedDay(o)), day) == day
	}
	for _, o := range v.State.Ledger.Pending(initiator(p)) {
		if same(o) && (!ok || o.Number > found.Number) {
			found, ok = o, true
		}
	}
	for o := range view.FirstOf(v.State.Ledger.Latest(math.MaxUint64), maxDuplicateScan) {
		if ok && o.Number <= found.Number {
			break
		}
		if same(o) && o.Status == ledger.StatusAccepted && v.Now.Sub(time.UnixMilli(o.Time)) < duplicateWindow {
			return o, true
		}
	}
	return found, ok
}
