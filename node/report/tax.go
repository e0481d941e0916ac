package report

import (
	"maps"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/year"
)

// Sales divides a year's income by tax rate, as far as the rates are known. The gross amounts, Adjustments and
// Other add up to the income plus Booked.
type Sales struct {
	Rates []RateSales // the goods of orders, and the income that states its tax, lowest rate first
	// Adjustments is the rest of the income from orders: delivery charges, unpaid amounts, and refunds and later
	// charges that are for no article.
	Adjustments int64
	Other       int64 // income that is not from orders
	Booked      int64 // the tax in Rates that the books keep out of the income
}

// RateSales sums what members and customers paid for goods with one tax rate, including deposits and the markup.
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
	b.addRates(&s, dayRange{y.FirstDay(), y.LastDay()}, b.paidThrough)
	if b.acts.Invoices.Tax().From != 0 {
		b.addStatedRates(&s, y)
	}
	return s
}

// addStatedRates moves the income whose invoices and entries state their tax to s.Rates.
func (b Books) addStatedRates(s *Sales, y year.Year) {
	var stated Tax
	during := dayRange{y.FirstDay(), y.LastDay()}
	inTime := slices.DeleteFunc(b.enteredTax(during), func(item TaxItem) bool {
		e, _ := b.acts.Bank.Entries.Get(item.ID)
		return !during.Contains(e.Counts) // it came after the year was final
	})
	b.addUnrated(&stated, inTime, during, b.paidThrough)
	for e := range b.entries(y) {
		booking, _ := b.acts.Bank.Bookings.Get(e.ID)
		if e.Payment != nil && len(e.Postings) > 0 {
			v, _ := b.acts.Invoices.Invoices.Get(e.Payment.For)
			if taxes := b.postedTaxes(v); len(taxes) == 1 && taxes[0].Rate == 0 {
				booking.Split = append(slices.Clip(booking.Split), category.Part{Category: category.ZeroRated})
			}
			b.addSplit(&stated, TaxItem{}, booking.Split, e.Amount, b.outward(*e.Payment))
		} else if entry, dated := b.acts.Bank.Entries.Get(e.ID); dated {
			if tax, other, sign := taxSides(entry); tax == category.TaxOffice && other == category.Sales {
				s.Other, s.Booked = s.Other-sign*e.Amount, s.Booked-sign*e.Amount
			}
		}
	}
	all := s.taxes()
	for _, item := range stated.Items {
		if item.income != "" {
			all = append(all, item.Taxed)
			s.Other = s.Other - item.Net
			s.Booked = s.Booked + item.Tax
		}
	}
	s.Rates = nil
	for _, t := range SumByRate(all) {
		s.Rates = append(s.Rates, RateSales{t.Rate, t.Net, t.Gross()})
	}
}

func (s Sales) taxes() (all []invoice.Taxed) {
	for _, r := range s.Rates {
		all = append(all, invoice.Taxed{Rate: r.Rate, Net: r.Net, Tax: r.Gross - r.Net})
	}
	return all
}

// dayRange is the days from first through last.
type dayRange struct{ first, last bank.Day }

func (r dayRange) Contains(day bank.Day) bool { return r.first <= day && day <= r.last }

// addRates moves the income of some days whose rates are known to s.Rates.
func (b Books) addRates(s *Sales, y dayRange, basis saleBasis) {
	gross := map[int64]int64{}
	for _, o := range b.acts.Orders.Orders.All() {
		if o.Unit != b.unit || o.Status != order.Settled || !y.Contains(b.chargedOn(o)) {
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
	for rate, corrected := range b.correctedByRate(y) {
		gross[rate] += corrected
	}
	moveFromOther := func(byRate map[int64]int64) {
		for rate, paid := range byRate {
			gross[rate], s.Other, s.Adjustments = gross[rate]+paid, s.Other-paid, s.Adjustments+paid
		}
	}
	shelved := b.shelfRates()
	moveFromOther(b.bookedByRate(shelved, y))
	sold := b.soldByRate(shelved, y, basis)
	delete(sold, noRate)
	moveFromOther(sold)
	for _, rate := range slices.Sorted(maps.Keys(gross)) {
		if sum := gross[rate]; sum != 0 {
			net, _ := arith.MulDiv(magnitude(sum), arith.Million, arith.Million+rate, arith.HalfUp)
			if sum < 0 { // more was returned than sold
				net = -net
			}
			s.Rates, s.Adjustments = append(s.Rates, RateSales{rate, net, sum}), s.Adjustments-sum
		}
	}
}

// chargedOn returns the day on which the charges of a settled order count, or 0 if it has none.
func (b Books) chargedOn(o order.Order) bank.Day {
	for who := range b.acts.Orders.Receipts(o.ID) {
		if p, ok := b.acts.Ledger.Payments.Get(ledger.DerivedID(o.ID, order.LabelCharge, who)); ok {
			return b.years.DateOf(p).Counts
		}
	}
	return 0
}

func (b Books) rateOf(o order.Order, l sale.Line) int64 {
	for _, sold := range b.acts.Orders.Sold(o.ID) {
		if sold.Number == l.Article {
			return sold.Tax
		}
	}
	offer, _ := b.acts.Orders.FindOffer(o, l.Goods.Code)
	if offer.Code == "" { // a cancelled order keeps no articles
		offer.Article, _ = b.acts.Orders.CatalogueArticle(o.Supplier, l.Goods.Code)
	}
	return offer.Tax
}
