// Package report derives a co-op's financial reports from its ledger, and writes the ledger in the formats of other
// programs: hledger, beancount and ValueFlows.
//
// [Build] reports on periods, and [BuildDays] on any range of days. The [Books] give a financial year's accounts, the
// entries behind each figure, and the export for accountants.
//
// Everything here is a function of a state, so all members who hold the same records get the same figures. Amounts
// are in minor units. Assets equal liabilities plus equity, and each figure is the sum of its entries.
package report

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/period"
	"coop/internal/alphabet"
)

// Span is a run of accounting periods, including both ends. The period after the last closed one holds all later
// entries, even if the bylaws set no periods.
type Span struct{ First, Last period.PeriodNumber }

// ToDate returns the span from the founding to the latest entry.
func ToDate(a *coop.Acts) Span { return Span{1, a.Books.Closed() + 1} }

// Report holds the figures of one unit over a [Span].
type Report struct {
	// The balance sheet. The assets add up to the liabilities and the equity, at both ends of the span.
	Assets, Liabilities, Equity []Position

	Funds []Fund // the treasury and the funds that were in use

	// The people and suppliers who owe the co-op, and those whom it owes, at the end. The largest amount is first.
	Debtors, Creditors []Debt

	Circulation Circulation
	History     []Circulation // one for each of the latest periods of the span, oldest first

	ByDay bool // whether it goes by accounting day, and not by position in the log
}

// Debt is a positive amount that somebody owes or is owed.
type Debt struct {
	Owner  record.ID
	Amount int64
}

// maxHistory limits the number of periods in [Report.History].
const maxHistory = 12

// Build returns the report for a unit. The span must lie within [ToDate].
func Build(a *coop.Acts, unit string, span Span) (r Report) {
	oldest := max(span.First, span.Last-min(span.Last, maxHistory-1))
	history := make([][]account, span.Last-oldest+1)
	var accounts []account
	net, divide := netting(a, unit), span.divider(a)
	for x := range accountsIn(a, unit) {
		parts := divide(x)
		for i, part := range parts[oldest-span.First:] {
			history[i] = append(history[i], net(part))
		}
		accounts = append(accounts, net(join(parts)))
	}
	for i, inPeriod := range history {
		r.History = append(r.History, circulationOf(oldest+period.PeriodNumber(i), inPeriod))
	}
	r.Circulation = circulationOf(span.Last, accounts)
	if r.ByDay = span.byDay(a); r.ByDay {
		b, during := BooksOf(a, unit), span.months(a)
		r.addBooks(b, b.balances(during.First), b.balances(during.Until), b.fundTotals(during))
	} else {
		r.addAccounts(a, accounts)
	}
	r.sort(a)
	return r
}

// addAccounts fills in the balance sheet, the funds and the debts by position in the log.
func (r *Report) addAccounts(a *coop.Acts, accounts []account) {
	for _, x := range accounts {
		r.addPosition(x)
		r.addDebt(x)
		if x.class == Treasury || (x.class == Funds && (x.opening != 0 || x.count() > 0)) {
			r.Funds = append(r.Funds, fundOf(a, x))
		}
	}
}

func (r *Report) addDebt(x account) {
	switch {
	case !x.class.isPerson() && x.class != Suppliers:
	case x.closing < 0:
		r.Debtors = append(r.Debtors, Debt{x.Owner, -x.closing})
	case x.closing > 0:
		r.Creditors = append(r.Creditors, Debt{x.Owner, x.closing})
	}
}

func (r *Report) sort(a *coop.Acts) {
	byName := func(x, y record.ID) int { // the treasury has no row, so it comes first
		first, _ := a.Ledger.Owners.Get(x)
		second, _ := a.Ledger.Owners.Get(y)
		return alphabet.Compare(first.Name, second.Name)
	}
	for _, side := range [][]Position{r.Assets, r.Liabilities, r.Equity} {
		slices.SortStableFunc(side, func(x, y Position) int {
			return cmp.Or(rank(classes, x.Class)-rank(classes, y.Class), byName(x.Owner, y.Owner))
		})
	}
	slices.SortStableFunc(r.Funds, func(x, y Fund) int { return byName(x.Owner, y.Owner) })
	for _, debts := range [][]Debt{r.Debtors, r.Creditors} {
		slices.SortStableFunc(debts, func(x, y Debt) int { return cmp.Compare(y.Amount, x.Amount) })
	}
}
