package desk

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
	"coop/node/report"
)

// CheckDividend returns an error if a dividend for the closed periods from to to exceeds the surplus of their financial
// years, less the dividends that were already paid for those years.
func CheckDividend(s *coop.State, unit string, amount int64, from, to period.PeriodNumber) error {
	last, closed := s.Books.Periods.Get(to)
	if !closed { // the rules refuse it
		return nil
	}
	e := s.YearEnv()
	latest := e.Of(bank.DayOf(last.Until.Start()) - 1)
	years := year.Year{Until: latest.Until} // the first period includes everything before it
	if before, ok := s.Books.Periods.Get(from - 1); ok {
		years.First = e.Of(bank.DayOf(before.Until.Start())).First
	}
	left := report.Surplus(&s.Acts, unit, years)
	for _, d := range s.Books.Dividends.All() {
		p, _ := s.Books.Periods.Get(d.Terms.To)
		if d.Terms.Unit == unit && years.First < p.Until && p.Until <= years.Until {
			left -= d.Terms.Amount
		}
	}
	if amount > left {
		return reason.New("year/above-surplus", reason.Amount{N: amount, Unit: unit}, latest.Name(),
			reason.Amount{N: left, Unit: unit})
	}
	return nil
}
