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

// duplicatePayment returns the latest payment or request that equals p in direction, accounts, unit and amount, and
// that is either unanswered or was completed in the last 24 hours. Notes are ignored, because someone who repeats a
// payment by mistake may word it differently.
func duplicatePayment(v *view.View, p ledger.Payment) (found ledger.Payment, ok bool) {
	return DuplicatePaymentOn(v, p, v.Today())
}

// DuplicatePaymentOn returns an open or recent payment that p, which happened on a day, may repeat. It compares them as
// [duplicatePayment] does, except that one which states another day differs.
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
