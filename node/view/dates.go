package view

import (
	"cmp"
	"time"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
	"coop/internal/parse"
	"coop/node/zone"
)

// Day is 24 hours. A day of the calendar can be shorter or longer.
const Day = 24 * time.Hour

// Today returns the date on this computer. It is the default wherever a date or a year can be left out.
func (v *View) Today() bank.Day { return bank.DayOf(v.Now.Local()) }

// DayAt returns the date in UTC at a time in Unix milliseconds.
func DayAt(millis int64) bank.Day { return bank.DayOf(time.UnixMilli(millis).UTC()) }

// LocalDay returns the start of the local day that has the same date as t.
func LocalDay(t time.Time) time.Time { return parse.At(t, time.Time{}) }

// LocalTime returns the moment that is some minutes after midnight on a day, by the clocks of a zone.
func LocalTime(day bank.Day, minutes int64, zone *time.Location) time.Time {
	year, month, date := day.Time().Date()
	return time.Date(year, month, date, 0, int(minutes), 0, 0, zone)
}

// MinuteOfDay returns the time of day of t in its own zone, as minutes after midnight. See [LocalTime].
func MinuteOfDay(t time.Time) int64 { return int64(t.Hour()*60 + t.Minute()) }

// MonthName formats a month as YYYY-MM.
func MonthName(m period.Month) string { return m.Start().Format("2006-01") }

// DaysOf returns the first and the last day of a month.
func DaysOf(m period.Month) (first, last bank.Day) {
	return bank.DayOf(m.Start()), bank.DayOf((m + 1).Start()) - 1
}

// ZoneOf returns the time zone that a co-op's bylaws name, or UTC.
func ZoneOf(people *member.State) *time.Location {
	return cmp.Or(zone.Find(people.Bylaws.Text(member.TimeZone)), time.UTC)
}

// AfterAudits returns the day after the audited years that have ended, or 0.
func (v *View) AfterAudits() bank.Day {
	if open := bank.DayOf(v.State.Years.AuditedUntil(v.State.People).Start()); open <= v.Today() {
		return max(open, 0)
	}
	return 0
}

// UpcomingDate is a deadline or an appointment of the user's.
type UpcomingDate struct {
	What  string // closes, pickup, shift, booking, meeting or vote
	At    time.Time
	About Item
}

// NewUpcomingDate returns the date at a time in Unix milliseconds.
func NewUpcomingDate(what string, at int64, about Item) UpcomingDate {
	return UpcomingDate{what, time.UnixMilli(at), about}
}

// MonthAround returns the first and the last day of a day's month.
func MonthAround(day bank.Day) (first, last bank.Day) { return DaysOf(year.MonthOf(day)) }
