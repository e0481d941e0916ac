package report

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"coop/crdt/arith"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
)

// noRate stands for an unknown tax rate.
const noRate = -1

// goodsByRate has what the goods of a sale cost at each tax rate, including [noRate].
type goodsByRate map[int64]int64

func (g goodsByRate) total() (sum int64) {
	for _, n := range g {
		sum += n
	}
	return sum
}

// divide shares an amount among the rates, so that a discount or a surcharge follows the goods.
func (g goodsByRate) divide(amount int64) goodsByRate {
	left, parts := g.total(), map[int64]int64{}
	for _, rate := range slices.Sorted(maps.Keys(g)) {
		if rate != noRate && left > 0 {
			parts[rate], _ = arith.MulDiv(amount, min(g[rate], left), left, arith.HalfUp)
			amount, left = amount-parts[rate], left-g[rate]
		}
	}
	parts[noRate] = amount
	return parts
}

func (b Books) taxedSale(x sale.Sale, shelved shelfRates) taxedSale {
	var ended bank.Day
	if x.Status == sale.Cancelled {
		ended = b.localDay(x.Closed)
	}
	x, bill := b.acts.Sales.AsSold(x)
	h, kept := b.acts.Sales.HistoryOf(x.ID)
	s := b.pricedSale(x, bill, h.Corrections, shelved)
	s.paid = b.paidByDay(x)
	s.undated = !kept
	s.ended = ended
	if ended != 0 {
		s.late = b.sumPayments(x, func(day bank.Day, amount int64) bool { return day >= ended && amount > 0 })
	}
	for _, f := range h.Former {
		x.Amount, bill.Lines = f.Amount, f.Lines
		was := b.pricedSale(x, bill, h.Corrections[:f.Corrections], shelved)
		s.former = append(s.former, formerSale{b.localDay(f.Time), was})
	}
	return s
}

func (b Books) localDay(millis int64) bank.Day {
	return bank.DayOf(time.UnixMilli(millis).In(cmp.Or(b.zone, time.Local)))
}

// pricedSale returns a sale's goods and price changes, without its payments.
func (b Books) pricedSale(x sale.Sale, bill sale.Bill, corrections []sale.Correction, shelved shelfRates) taxedSale {
	s := taxedSale{goods: shelved.chargedByRate(x, bill.Shelved), amount: x.Amount}
	s.goods[noRate] = bill.Shelved - s.goods.total()
	for i, l := range bill.Lines {
		s.goods[b.lineRate(x, x.Lines[i], shelved)] += l.Charge
	}
	for _, c := range corrections {
		if c.Line > int64(len(bill.Lines)) { // a later one has moved up among a former bill's
			continue
		} else if c.Line > 0 {
			c.Rated, c.Rate = true, b.lineRate(x, x.Lines[c.Line-1], shelved)
		}
		s.changes = append(s.changes, priceChange{c.Day, c.Amount(bill), c.Rate, c.Rated})
	}
	return s
}

func (b Books) lineRate(x sale.Sale, l sale.Line, shelved shelfRates) int64 {
	if o, ordered := b.acts.Orders.Orders.Get(l.Goods.Order); ordered {
		h, _ := b.acts.Sales.HistoryOf(x.ID)
		if i := slices.Index(x.Lines, l); o.Status == order.Cancelled && i >= 0 && i < len(h.Rates) {
			return h.Rates[i]
		}
		return b.rateOf(o, l)
	} else if rate, known := shelved.at(x.Time, shelfGoodsOf(l.Goods.Code, l.Name, l.Goods.Per)); known {
		return rate
	}
	return noRate
}

// SaleRates returns the tax rate of each line of a sale. An unknown one is negative.
func (b Books) SaleRates(x sale.Sale) (rates []int64) {
	shelved := b.shelfRatesOf(x)
	for _, l := range x.Lines {
		rates = append(rates, b.lineRate(x, l, shelved))
	}
	return rates
}

// HandOverDay returns the day on which a customer got goods of the co-op, or 0.
func HandOverDay(x sale.Sale, local *time.Location) bank.Day {
	if x.Status != sale.Completed || x.Own || x.Invoiced() {
		return 0
	}
	return bank.DayOf(time.UnixMilli(x.Closed).In(local))
}

// SaleTaxes divides the total of a sale by tax rate, and returns the rest that has no known rate.
func (b Books) SaleTaxes(x sale.Sale) (taxes []invoice.Taxed, unrated int64) {
	parts := b.taxedSale(x, b.shelfRatesOf(x)).priceOn(math.MaxInt64)
	for rate, gross := range parts {
		if rate != noRate && gross != 0 {
			taxes = append(taxes, invoice.Including(gross, rate))
		}
	}
	return SumByRate(taxes), parts[noRate]
}

func (b Books) paidByDay(x sale.Sale) map[bank.Day]int64 {
	return b.sumPayments(x, func(bank.Day, int64) bool { return true })
}

// sumPayments adds up some of a sale's payments and refunds by day.
func (b Books) sumPayments(x sale.Sale, include func(day bank.Day, amount int64) bool) map[bank.Day]int64 {
	paid := map[bank.Day]int64{}
	for k := range b.acts.Sales.Payments(x.ID) {
		p, ok := b.acts.Ledger.Payments.Get(b.acts.Bank.PaymentOf(k))
		if day := b.years.DateOf(p).Counts; ok && include(day, k.Amount) {
			paid[day] += k.Amount
		}
	}
	return paid
}

// saleBasis returns how much of a sale counts by the end of a day.
type saleBasis func(sale.Sale, taxedSale, bank.Day) goodsByRate

// paidThrough is the [saleBasis] that counts payments.
func (Books) paidThrough(_ sale.Sale, s taxedSale, last bank.Day) goodsByRate { return s.paidOn(last) }

// dueThrough returns the [saleBasis] that counts payments until the hand-over, and from then on the invoice.
func (b Books) dueThrough(local *time.Location) saleBasis {
	return func(x sale.Sale, s taxedSale, last bank.Day) goodsByRate {
		sold, _ := b.acts.Sales.AsSold(x)
		switch day := HandOverDay(sold, local); {
		case day == 0 || day > last || (s.undated && s.received(last) >= s.amount):
			return s.paidOn(last)
		case x.Status == sale.Cancelled && bank.DayOf(time.UnixMilli(x.Closed).In(local)) <= last:
			return nil
		}
		return s.priceOn(last)
	}
}

// paidWithoutRate is the [saleBasis] for the money that has no rate, including overpayments.
func paidWithoutRate(_ sale.Sale, s taxedSale, last bank.Day) goodsByRate {
	paid := s.paidOn(last)
	return goodsByRate{noRate: paid[noRate] + s.received(last) - paid.total()}
}

// soldByRate sums the sales to customers in some days by rate, including [noRate].
func (b Books) soldByRate(shelved shelfRates, during dayRange, basis saleBasis) map[int64]int64 {
	byRate := goodsByRate{}
	for _, x := range b.acts.Sales.Sales.All() {
		if x.Unit == b.unit && !x.Own && b.mayCountIn(x, during) {
			s := b.taxedSale(x, shelved)
			byRate.add(basis(x, s, during.last), 1)
			byRate.add(basis(x, s, during.first-1), -1)
		}
	}
	return byRate
}

// mayCountIn reports whether anything happened to a sale in some days, in any time zone.
func (b Books) mayCountIn(x sale.Sale, during dayRange) bool {
	h, _ := b.acts.Sales.HistoryOf(x.ID)
	days := slices.Collect(maps.Keys(b.paidByDay(x)))
	days = append(days, bank.DayOf(time.UnixMilli(x.Closed).UTC()), bank.DayOf(time.UnixMilli(h.Handed).UTC()))
	for _, c := range h.Corrections {
		days = append(days, c.Day)
	}
	for _, f := range h.Former {
		days = append(days, b.localDay(f.Time))
	}
	return slices.ContainsFunc(days, func(d bank.Day) bool { return during.first <= d+1 && d-1 <= during.last })
}

// OpenSales returns what customers owed at the end of a day for goods that they had, and what they had to get back.
func (b Books) OpenSales(last bank.Day, local *time.Location) (unpaid, overpaid int64) {
	b.zone = local
	due := b.dueThrough(local)
	for _, x := range b.acts.Sales.Sales.All() {
		if x.Unit != b.unit || x.Own || (x.Due() == 0 && !b.mayCountIn(x, dayRange{last, bank.MaxDay})) {
			continue
		}
		s := b.taxedSale(x, nil)
		price := s.priceOn(last).total()
		if s.ended != 0 && s.ended <= last {
			price = 0
		}
		unpaid += max(due(x, s, last).total()-s.received(last), 0)
		overpaid += max(s.received(last)-price, 0)
	}
	return unpaid, overpaid
}
