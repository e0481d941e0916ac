package member

import (
	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// The names of the clauses of [FinancialYears].
const (
	YearStart = "year-start" // the month in which the financial year begins, from 1 to 12
	TimeZone  = "time-zone"  // a name from the IANA time zone database, or "" for UTC
)

const maxZoneLen = 64

var yearClauses = []Clause{
	{Name: YearStart, Kind: ClauseNumber, Default: 1, Min: 1, Max: 12,
		Added: yearClause(reason.New("bylaw/year-start"))},
	{Name: TimeZone, Kind: ClauseText, Max: maxZoneLen, Added: yearClause(reason.New("bylaw/time-zone"))},
}

func yearClause(label *reason.Reason) *Addition {
	return &Addition{Since: FinancialYears.Since(), Group: reason.New("bylaw/group-periods"), Label: label}
}

var zonePattern = lazy.Regexp(`^(|UTC|[A-Z][A-Za-z]*(/[A-Z][A-Za-z0-9_+-]*){1,2})$`)

// checkTimeZone checks only the spelling, because computers have different lists of time zones.
func checkTimeZone(name string) error {
	if !zonePattern().MatchString(name) {
		return reason.New("year/time-zone", name)
	}
	return nil
}

// NoticePeriods returns the value of [ShareNotice] that is in force. With [FinancialYears], its default counts months
// and is rounded up to whole periods.
func (s *State) NoticePeriods() int64 {
	notice, months := s.Bylaws.Number(ShareNotice), s.Bylaws.Number(PeriodMonths)
	if _, set := s.Bylaws.find(ShareNotice); set || !s.Has(FinancialYears) {
		return notice
	}
	return (notice + months - 1) / months
}
