package report

import (
	"slices"

	"coop/crdt/books"
)

// Circulation says how much credit people hold and how much they use it. Imported balances are no payments.
type Circulation struct {
	Period   books.PeriodNumber // the last period that it covers, or 0 for [Days]
	Credit   int64              // the sum of people's positive balances at the end
	Turnover int64              // what people paid to each other or to the co-op, less the refunds of those payments
	Payments int64              // number of payments between any accounts
	Active   int                // number of people who paid or were paid
	Holders  int                // number of people with a positive balance
	TopTenth int64              // the part of Credit that belongs to the richest tenth of the holders, rounded up

	Collected int64 // in a unit of time, the part of Turnover that went to the co-op, such as dues and donations
}

func circulationOf(last books.PeriodNumber, accounts []account) Circulation {
	c, entries, imported := Circulation{Period: last}, uint64(0), uint64(0)
	var credits []int64
	for _, x := range accounts {
		entries += x.count()
		if !x.class.isPerson() {
			c.Collected += x.collected
			continue
		}
		c.Turnover += x.spent
		if imported += x.imported; x.count() > x.imported {
			c.Active++
		}
		if x.closing > 0 {
			credits, c.Credit = append(credits, x.closing), c.Credit+x.closing
		}
	}
	c.Payments, c.Holders = int64(entries/2-imported), len(credits)
	slices.Sort(credits)
	for _, credit := range credits[len(credits)*9/10:] {
		c.TopTenth += credit
	}
	return c
}
