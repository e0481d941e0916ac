package booksapi

import (
	"time"

	"coop/crdt/amount"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
	"coop/node/report"
	"coop/ui/api"
)

const overviewMonths = 12

type (
	// Overview has today's key figures in one currency, from confirmed entries.
	Overview struct {
		ReportScope                 // the current year
		Months      []OverviewMonth // the last twelve, oldest first

		// A unit of time has none of these.
		Held, Receivable, Payable string // in bank accounts and cash boxes; owed to the co-op; owed by it
		Surplus                   ReportFigure
		PreviousYear              string
	}

	// OverviewMonth has a month's income and spending or, in a unit of time, its circulation.
	OverviewMonth struct {
		Start            time.Time // in the local time zone
		Income, Spending string
		Circulation
	}
)

// PresentOverview returns the key figures in a currency, or in that of the books if unit is empty.
func PresentOverview(pr *api.Presenter, unit string) (Overview, error) {
	w, err := newYearWriter(pr, YearReportRequest{Unit: unit})
	if err != nil {
		return Overview{}, err
	}
	out := Overview{ReportScope: w.scope, Months: make([]OverviewMonth, overviewMonths)}
	until := year.MonthOf(pr.Today()) + 1
	during := year.Year{First: until - overviewMonths, Until: until}
	for i := range out.Months {
		y, m, _ := (during.First + period.Month(i)).Start().Date()
		out.Months[i].Start = time.Date(y, m, 1, 12, 0, 0, 0, time.Local)
	}
	if amount.IsHour(w.unit) {
		for i, c := range w.books.CirculationByMonth(during, time.Local) {
			out.Months[i].Circulation = w.circulation(c)
		}
		return out, nil
	}
	income, spending := w.books.ByMonth(during)
	for i := range out.Months {
		out.Months[i].Income, out.Months[i].Spending = w.amount(income[i]), w.amount(spending[i])
	}
	annual := w.books.Annual(w.year)
	var held, receivable int64
	for _, f := range annual.Assets.Parts {
		switch f.Class {
		case report.Bank, report.Cash:
			held += f.Amount
		case report.Members, report.Suppliers, report.Pay:
			receivable += f.Amount
		}
	}
	payable := annual.Liabilities.Amount
	for _, f := range annual.Liabilities.Parts {
		if f.Amount < 0 { // such as a refund of tax
			receivable, payable = receivable-f.Amount, payable-f.Amount
		}
	}
	out.Held, out.Receivable, out.Payable = w.amount(held), w.amount(receivable), w.amount(payable)
	out.Surplus, out.PreviousYear = w.figure(annual.Surplus), pr.State.YearEnv().Before(w.year).Name()
	return out, nil
}
