package report

import (
	"math"
	"time"

	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
)

// ByMonth returns the income and the spending of each of some months.
func (b Books) ByMonth(during year.Year) (income, spending []int64) {
	income, spending = make([]int64, during.Until-during.First), make([]int64, during.Until-during.First)
	b.visitResults(during, func(m period.Month, p Posting) {
		if p.Section == Income {
			income[m-during.First] -= p.Debit
		} else {
			spending[m-during.First] += p.Debit
		}
	})
	return income, spending
}

// CirculationByMonth returns for each of some months the circulation that [BuildDays] reports for its days.
func (b Books) CirculationByMonth(during year.Year, zone *time.Location) (all []Circulation) {
	var cuts []cut
	for m := during.First; m <= during.Until; m++ {
		y, month, _ := m.Start().Date()
		cuts = append(cuts, cut{time.Date(y, month, 1, 0, 0, 0, 0, zone).UnixMilli(), math.MaxUint64})
	}
	months, net := make([][]account, len(cuts)-1), netting(b.acts, b.unit)
	for x := range accountsIn(b.acts, b.unit) {
		for i, part := range x.divide(b.acts.Ledger, zone, cuts) {
			if part.count() > 0 {
				part = net(part)
			}
			months[i] = append(months[i], part)
		}
	}
	for _, accounts := range months {
		all = append(all, circulationOf(0, accounts))
	}
	return all
}
