package report

import (
	"maps"
	"slices"

	"coop/crdt/amount"
	"coop/crdt/record"
	"coop/crdt/rules/period"
)

// Circulation says how much credit people hold and how much they use it. Imported balances are no payments.
type Circulation struct {
	Period   period.PeriodNumber // the last period that it covers, or 0 for [Days]
	Credit   int64               // the sum of people's positive balances at the end
	Turnover int64               // what people paid to each other or to the co-op, less the refunds of those payments
	Payments int64               // number of payments between any accounts
	Active   int                 // number of people who paid or were paid
	Holders  int                 // number of people with a positive balance
	TopTenth int64               // the part of Credit that belongs to the richest tenth of the holders, rounded up

	Collected int64 // in a unit of time, the part of Turnover that was a gift or went to the co-op, such as dues
	Received  int64 // in a unit of time, what people got from other co-ops

	// In a unit of time, Exchanges counts the payments between two people that were not undone and correct no other.
	// Participants is the number of those people who are in this co-op.
	Exchanges, Participants int
}

func circulationOf(last period.PeriodNumber, accounts []account) Circulation {
	c := Circulation{Period: last}
	entries := uint64(0)
	imported := uint64(0)
	var credits []int64
	for _, x := range accounts {
		entries, c.Received = entries+x.count(), c.Received+x.received
		c.Collected += x.collected
		if !x.class.isPerson() {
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
	if len(accounts) > 0 && amount.IsHour(accounts[0].Unit) {
		c.Exchanges, c.Participants = countExchanges(accounts)
	}
	slices.Sort(credits)
	for _, credit := range credits[len(credits)*9/10:] {
		c.TopTenth += credit
	}
	return c
}

// countExchanges subtracts all other payments from people's entries.
func countExchanges(accounts []account) (exchanges, people int) {
	others, excluded := paymentSides{}, map[record.ID]int{}
	for _, x := range accounts {
		maps.Copy(others, x.others)
	}
	for _, sides := range others {
		excluded[sides[0]]++
		excluded[sides[1]]++
	}
	entries := 0
	for _, x := range accounts {
		if n := int(x.count()) - excluded[x.Owner]; x.class.isPerson() && n > 0 {
			entries, people = entries+n, people+1
		} else if x.class == Network {
			entries += n
		}
	}
	return entries / 2, people
}
