package coop

import (
	"cmp"
	"math"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
	"coop/crdt/table"
)

// yearRules is the [subject] for financial years.
type yearRules struct{ noRules }

func (yearRules) kinds() map[string]kind {
	sign := func(s *step, by member.Member, r *record.Record) error { return s.yearAct().Sign(by, r) }
	return map[string]kind{year.KindSign: {act: sign, body: year.SignBody{}, weight: 16}}
}

func (yearRules) adopt(s *step, from int64) {
	if !member.FinancialYears.In(from) {
		s.YearEnv().Upgrade()
	}
	if !member.KeptYears.In(from) && s.People.Has(member.KeptYears) {
		s.YearEnv().KeepCharts()
	}
}

func (yearRules) superseded() []string { return []string{"year/final", "year/not-signed"} }

// YearEnv returns the state for the queries of package year.
func (a *Acts) YearEnv() year.Env {
	return year.Env{
		People: a.People, Ledger: a.Ledger, Bank: &a.Bank, Books: &a.Books, Orders: &a.Orders, Years: &a.Years,
		Categories: &a.Categories,
	}
}

func (s *step) yearAct() year.Env {
	e := s.YearEnv()
	e.Act, e.Time = s.at, s.time
	if ref, ok := s.h.Find(s.at); ok {
		n := s.h.At(ref)
		e.Time = cmp.Or(e.Time, n.Time)
		if n.Kind != member.KindForcedChange { // a forced change is no act of its device
			e.Device = n.Device
		}
	} else if e.Time == 0 { // a trial, whose payments must not seem to change a past year
		e.Time = math.MaxInt64
	}
	return e
}

// dateDelivery notes the day of a delivery, if r records one.
func (s *step) dateDelivery(r *record.Record) {
	if r.Kind == order.KindDeliver {
		id, _ := order.NamedBy(r)
		var b order.DeliverBody
		if s.People.Has(member.SettledBooks) && s.People.DecodeBody(r, &b) == nil {
			s.yearAct().ShiftDelivery(id, b.DayShift)
		}
		s.yearAct().Delivered(id)
	}
}

// UseZones sets the function that looks up a time zone, and returns nil for an unknown name. No rule calls it.
func (c *Coop) UseZones(find func(name string) *time.Location) { c.findZone = find }

// MonthStart returns when a month begins in the time zone of the bylaws, or in UTC if they name no known one.
func (c *Coop) MonthStart(m period.Month) time.Time {
	start := m.Start()
	if c.findZone == nil {
		return start
	}
	zone := cmp.Or(c.findZone(c.People().Bylaws.Text(member.TimeZone)), time.UTC)
	return time.Date(start.Year(), start.Month(), 1, 0, 0, 0, 0, zone)
}

// indexes returns the tables that caches include, although the digest leaves them out.
func (a *Acts) indexes() []table.Any {
	all := []table.Any{a.Ledger.Index(), a.Ledger.DayIndex(), a.Ledger.PaymentIndex()}
	if !a.People.Has(member.FinancialYears) {
		all = append(all, a.Years.Indexes()...)
	}
	return all
}
