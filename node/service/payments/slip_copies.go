package payments

import (
	"cmp"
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
		for p := range view.FirstOf(l.Latest(math.MaxUint64), maxApartPayments) {
			ref, signed := h.Find(p.ID)
			if !signed || (!p.Asked && p.Request != (record.ID{})) {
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
