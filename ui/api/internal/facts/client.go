package facts

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/client"
	"coop/crdt/rules/invoice"
	"coop/node/desk"
)

// RateWarnings says how much past work a new rate applies to, and names the latest invoice that it comes too late for.
func RateWarnings(v *desk.View, b client.EditBody) (all []*reason.Reason) {
	c, _ := v.State.Clients.Clients.Get(b.Client)
	for _, r := range b.Rates {
		var minutes int64
		for item := range v.State.Hours.Unbilled.Between(c.ID, r.From, v.Today()) {
			if c.RateOn(item.Day) == r.Amount {
				minutes += item.Minutes
			}
		}
		if minutes > 0 {
			all = append(all, reason.New("client/rate-applies", desk.FormatMinutes(minutes)))
		}
		differs := func(l invoice.Line) bool {
			return l.Time && l.Quantity > 0 && l.Last >= max(r.From, 1) && l.Price != c.RateOn(l.Last)
		}
		for in := range v.State.Invoices.From(c.ID) {
			if bill, _ := v.State.Invoices.Bills.Get(in.ID); !bill.Freed && slices.ContainsFunc(bill.Lines, differs) {
				all = append(all, reason.New("billing/rate-billed", in.Number))
				break
			}
		}
	}
	return all
}
