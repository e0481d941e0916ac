package report

import (
	"maps"
	"slices"

	"coop/crdt/rules/bank"
)

// taxedSale has all that the tax of a sale depends on. Its invoice and every report use [taxedSale.priceOn].
type taxedSale struct {
	goods   goodsByRate
	amount  int64 // after all changes
	changes []priceChange
	paid    map[bank.Day]int64
	late    map[bank.Day]int64 // the part of paid that came in from the day of its cancellation on
	ended   bank.Day           // of its cancellation, from which on any payment is an overpayment, or 0
	// undated says that the rules kept no changes. Payments then count up to the price before any discount, so that a
	// later discount leaves earlier periods alone.
	undated bool
	former  []formerSale
}

// formerSale has the price of a sale before the day on which an order changed its goods.
type formerSale struct {
	until bank.Day
	sale  taxedSale
}

// priceChange is a correction of a sale's total. Unless it is rated, it follows what the sale consisted of until then.
type priceChange struct {
	day          bank.Day
	amount, rate int64
	rated        bool
}

// priceOn returns the total at the end of a day, by rate.
func (s taxedSale) priceOn(last bank.Day) goodsByRate {
	for _, f := range s.former {
		if last < f.until {
			return f.sale.priceOn(last)
		}
	}
	total, weights := s.amount, s.goods
	for _, c := range s.changes {
		total -= c.amount
	}
	for _, c := range s.changes {
		if c.day > last {
			break
		}
		if c.rated {
			parts := weights.divide(max(total, 0))
			if parts[c.rate] = max(parts[c.rate]+c.amount, 0); parts.total() > 0 {
				weights = parts
			}
		}
		total += c.amount
	}
	return weights.divide(max(total, 0))
}

// received returns the payments less the refunds through a day.
func (s taxedSale) received(last bank.Day) int64 { return max(sumThrough(s.paid, last), 0) }

func sumThrough(byDay map[bank.Day]int64, last bank.Day) (sum int64) {
	for day, n := range byDay {
		if day <= last {
			sum += n
		}
	}
	return sum
}

// paidOn returns the paid part of the price at the end of a day, by rate. An overpayment never counts. What was paid
// before a reduction counts until it is refunded.
func (s taxedSale) paidOn(last bank.Day) goodsByRate {
	if s.undated {
		return s.goods.divide(min(s.received(last), max(s.goods.total(), s.amount)))
	}
	days := slices.Collect(maps.Keys(s.paid))
	for _, c := range s.changes {
		days = append(days, c.day)
	}
	for _, f := range s.former {
		days = append(days, f.until)
	}
	slices.Sort(days)
	counted := goodsByRate{}
	for _, day := range days {
		if day > last {
			break
		}
		price, paid := s.priceOn(day), s.received(day)
		if s.ended != 0 && day >= s.ended {
			price, paid = goodsByRate{}, max(paid-sumThrough(s.late, day), 0)
		}
		if paid > price.total() && counted.total() > price.total() {
			counted.add(counted.beyond(price).divide(max(counted.total()-paid, 0)), -1)
		} else if paid >= price.total() || paid != counted.total() {
			counted = price.divide(min(paid, price.total()))
		}
	}
	return counted
}

func (g goodsByRate) add(other goodsByRate, sign int64) {
	for rate, n := range other {
		g[rate] += sign * n
	}
}

// beyond returns by how much g exceeds other at each rate.
func (g goodsByRate) beyond(other goodsByRate) goodsByRate {
	excess := goodsByRate{}
	for rate, n := range g {
		excess[rate] = max(n-other[rate], 0)
	}
	return excess
}
