package payments

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

const maxApartPayments = 5000 // how many of the latest payments are compared

const maxEqualSlips = 20 // how many equal slips from one device are compared

// slipCopy is a payment or request, with the record that started it.
type slipCopy struct {
	ledger.Payment
	ref history.Ref
	Day int64 // the day that it states, or 0
}

// SlipCopies returns the groups of concurrent payments that have the same day, people and amount, the latest first.
// Equal slips from one device are in different groups. The caller must not modify the result.
func SlipCopies(v *view.View) [][]slipCopy {
	l, h := v.State.Ledger, v.Coop.History()
	return view.Derive(v, "slip copies", l.Payments.Identity(), func() (groups [][]slipCopy) {
		alike := map[ledger.DatedBody][]int{}
		for ref, p := range latestSigned(l, h) {
			if !p.Asked && p.Request != (record.ID{}) {
				continue
			}
			c := slipCopy{p, ref, l.StatedDay(p)}
			day := cmp.Or(c.Day, int64(bank.DayOf(time.UnixMilli(p.Time))))
			key := ledger.DatedBody{Day: day, From: p.From, To: p.To, Unit: p.Unit, Amount: p.Amount}
			if p.Reverses != (record.ID{}) { // equal refunds of one payment are suspect on any days
				key.Day = 0
				key.Reverses = p.Reverses
				c.Day = day
			}
			distinct := func(o slipCopy) bool { return (c.Day == 0 && o.Day == 0) || h.InPast(ref, o.ref) }
			fits := func(i int) bool { return !slices.ContainsFunc(groups[i], distinct) }
			if at := slices.IndexFunc(alike[key], fits); at >= 0 {
				groups[alike[key][at]] = append(groups[alike[key][at]], c)
			} else if len(alike[key]) < maxEqualSlips {
				alike[key], groups = append(alike[key], len(groups)), append(groups, []slipCopy{c})
			}
		}
		return slices.DeleteFunc(groups, func(g []slipCopy) bool { return len(g) < 2 })
	})
}

// latestSigned yields those of the latest maxApartPayments payments that have a record of their own, the latest first.
// It does not decode the others, such as the charges of orders, which are most of a food co-op's ledger.
func latestSigned(l *ledger.State, h *history.History) iter.Seq2[history.Ref, ledger.Payment] {
	return func(yield func(history.Ref, ledger.Payment) bool) {
		seen := 0
		for _, id := range l.Numbers.Down(math.MaxUint64) {
			seen++
			if seen > maxApartPayments {
				return
			}
			ref, signed := h.Find(id)
			if !signed {
				continue
			}
			if p, _ := l.Payments.Get(id); !yield(ref, p) {
				return
			}
		}
	}
}
