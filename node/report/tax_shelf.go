package report

import (
	"slices"

	"coop/crdt/arith"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/shelf"
	"coop/crdt/text"
)

// shelfRates has the tax rates of the goods that came to the shelf as the surplus of orders, the newest order first.
// The shelf itself stores no rates.
type shelfRates map[shelfGoods][]datedRate

// shelfGoods identifies an item. It includes the name, because a code can pass to other goods.
type shelfGoods struct {
	code, name string
	per        int64
}

type datedRate struct{ since, rate int64 } // when an order was opened, and its article's rate

func shelfGoodsOf(code, name string, per int64) shelfGoods {
	return shelfGoods{order.CodeKey(code), text.Fold(name), per}
}

func (b Books) shelfRates() shelfRates {
	return b.shelfRatesUntil(func(shelfRates) bool { return false })
}

// shelfRatesOf reads only as many orders as the goods of one sale need.
func (b Books) shelfRatesOf(x sale.Sale) shelfRates {
	return b.shelfRatesUntil(func(r shelfRates) bool {
		return !slices.ContainsFunc(x.Lines, func(l sale.Line) bool {
			_, known := r.at(x.Time, shelfGoodsOf(l.Goods.Code, l.Name, l.Goods.Per))
			return !known && l.Goods.Order == record.ID{} && l.Goods.Code != ""
		})
	})
}

func (b Books) shelfRatesUntil(enough func(shelfRates) bool) shelfRates {
	all := shelfRates{}
	for o := range b.acts.Orders.Latest() {
		if b.acts.Shop.Sources.Len() == 0 || enough(all) {
			break
		}
		if o.Unit != b.unit || !b.acts.Shop.Sources.Has(o.ID) {
			continue
		}
		for _, sold := range b.acts.Orders.Sold(o.ID) {
			if sold.Surplus == 0 {
				continue
			}
			for _, l := range shelf.SurplusLines(o, sold) {
				g := shelfGoodsOf(l.Code, l.Name, l.Per)
				all[g] = append(all[g], datedRate{o.Time, sold.Tax})
			}
		}
	}
	return all
}

// at returns the rate of goods that were sold at a time in Unix milliseconds. Later orders do not change it.
func (r shelfRates) at(sold int64, g shelfGoods) (rate int64, known bool) {
	for _, d := range r[g] {
		if d.since <= sold {
			return d.rate, true
		}
	}
	return 0, false
}

// bookedByRate sums what members paid in some days for goods from the shelf whose rate is known, less refunds.
func (b Books) bookedByRate(rates shelfRates, y dayRange) map[int64]int64 {
	count := func(payment record.ID) int64 {
		if p, ok := b.acts.Ledger.Payments.Get(payment); ok && y.Contains(b.years.DateOf(p).Counts) {
			return 1
		}
		return 0
	}
	byRate := map[int64]int64{}
	for _, booking := range b.acts.Shop.Bookings.All() {
		if booking.Unit != b.unit || len(rates) == 0 {
			continue
		}
		sign := count(ledger.DerivedID(booking.ID, shelf.TakeLabel, booking.By))
		refunded := func(id record.ID) int64 {
			refund := allowance.Cost{ID: id, Cause: booking.ID, Label: shelf.RefundLabel}
			return count(refund.ID) + count(refund.LatePayment())
		}
		var reversed int64
		if booking.Status == shelf.Reversed {
			reversed = refunded(ledger.DerivedID(booking.ID, shelf.RefundLabel, booking.By))
		}
		add := func(l shelf.Taken, n int64) {
			if n == 0 {
				return
			}
			if rate, known := rates.at(booking.Time, shelfGoodsOf(l.Code, l.Name, l.Per)); known {
				byRate[rate] += n
			}
		}
		for _, l := range booking.Lines {
			add(l, (sign-reversed)*l.Charge)
		}
		for _, e := range b.acts.Shop.EmptiesOf(&b.acts.Allowances, booking.ID) {
			add(booking.Lines[e.Line], (reversed-refunded(e.ID))*e.Amount)
		}
	}
	return byRate
}

// chargedByRate divides a sale's charge for goods from the shelf by their values, and returns the parts whose rate is
// known.
func (r shelfRates) chargedByRate(x sale.Sale, charge int64) map[int64]int64 {
	byRate := map[int64]int64{}
	var total int64
	for _, l := range x.Lines {
		if l.Goods.Order != (record.ID{}) || l.Value == 0 {
			continue
		}
		total += l.Value
		if rate, known := r.at(x.Time, shelfGoodsOf(l.Goods.Code, l.Name, l.Goods.Per)); known {
			byRate[rate] += l.Value
		}
	}
	for rate, value := range byRate {
		byRate[rate], _ = arith.MulDiv(charge, value, total, arith.HalfUp)
	}
	return byRate
}
