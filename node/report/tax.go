package report

import (
	"maps"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/ledger"
	"coop/crdt/order"
	"coop/crdt/year"
)

// Sales divides a year's income by tax rate, as far as the rates are known. The gross amounts, Adjustments and
// Other add up to the income.
type Sales struct {
	Rates []RateSales // the goods of settled orders, lowest rate first
	// Adjustments is the rest of the income from orders: delivery charges, refunds, later charges and unpaid amounts.
	Adjustments int64
	Other       int64 // income that is not from orders
}

// RateSales sums the charges to members for goods with one tax rate, including deposits and the markup.
type RateSales struct {
	Rate       int64 // in millionths
	Net, Gross int64 // the tax is taken out of the year's total, and so rounded once
}

// Sales returns a year's sales by tax rate.
func (b Books) Sales(y year.Year) (s Sales) {
	for _, p := range b.fundTotals(y) {
		if p.Section == Income && p.Origin == Orders {
			s.Adjustments -= p.Debit
		} else if p.Section == Income {
			s.Other -= p.Debit
		}
	}
	gross := map[int64]int64{}
	for _, o := range b.acts.Orders.Orders.All() {
		if o.Unit != b.unit || o.Status != order.Settled || !b.chargedIn(o, y) {
			continue
		}
		rates := map[uint32]int64{}
		for _, article := range b.acts.Orders.Sold(o.ID) {
			rates[article.Number] = article.Tax
		}
		for _, receipt := range b.acts.Orders.Receipts(o.ID) {
			for _, item := range receipt {
				gross[rates[item.Article]] += item.Charge
			}
		}
	}
	for _, rate := range slices.Sorted(maps.Keys(gross)) {
		if sum := gross[rate]; sum != 0 {
			net, _ := arith.MulDiv(sum, arith.Million, arith.Million+rate, arith.HalfUp)
			s.Rates, s.Adjustments = append(s.Rates, RateSales{rate, net, sum}), s.Adjustments-sum
		}
	}
	return s
}

// chargedIn reports whether the charges of a settled order count in a year. They all have the same day.
func (b Books) chargedIn(o order.Order, y year.Year) bool {
	for who := range b.acts.Orders.Receipts(o.ID) {
		if p, ok := b.acts.Ledger.Payments.Get(ledger.DerivedID(o.ID, order.LabelCharge, who)); ok {
			return y.Contains(b.years.DateOf(p).Counts)
		}
	}
	return false
}
