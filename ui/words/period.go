package words

import "time"

// Period formats the time from one moment up to another, which is not part of it. It joins the [Language.Bounds], and
// names a single day only once.
func (l *Language) Period(from, until time.Time) string {
	from, until = l.local(from), l.local(until)
	starts, ends := l.Bounds(from, until)
	switch sameDay := from.Format(time.DateOnly) == lastMoment(until).Format(time.DateOnly); {
	case !sameDay:
		return starts + " – " + ends
	case startsDay(from) && startsDay(until):
		return starts
	case startsDay(until):
		return starts + "–24:00"
	}
	return starts + "–" + l.Time("15:04", until)
}

// Bounds formats the start and the end of a period that excludes until. Whole days are given as the first and the
// last day, and any other period with its hours.
func (l *Language) Bounds(from, until time.Time) (starts, ends string) {
	from, until = l.local(from), l.local(until)
	starts, lastDay := l.Time("2 January 2006, 15:04", from), l.Time("2 January 2006", lastMoment(until))
	switch {
	case startsDay(from) && startsDay(until):
		return l.Time("2 January 2006", from), lastDay
	case startsDay(until):
		return starts, lastDay + ", 24:00"
	}
	return starts, l.Time("2 January 2006, 15:04", until)
}

// SpellDate writes a day such as 2030-05-17, or a month such as 2030-05, as people do. It returns any other text
// unchanged, and so does [English], whose output programs rely on.
func (l *Language) SpellDate(iso string) string {
	if l.keepsReleasedFormats() {
		return iso
	}
	if day, err := time.ParseInLocation(time.DateTime, iso+" 12:00:00", l.local(time.Time{}).Location()); err == nil {
		return l.Time("2 January 2006", day)
	}
	if len(iso) != len("2006-01") {
		return iso
	}
	if day, err := time.ParseInLocation(time.DateOnly, iso+"-15", l.local(time.Time{}).Location()); err == nil {
		return l.Time("January 2006", day)
	}
	return iso
}

// lastMoment returns the last time before an exclusive end.
func lastMoment(until time.Time) time.Time { return until.Add(-time.Millisecond) }

// WholeDays reports whether a period starts and ends between two local days.
func WholeDays(from, until time.Time) bool {
	return startsDay(from.Local()) && startsDay(until.Local())
}

// startsDay reports whether t is the first moment of a day in its zone. That is not midnight where clocks skip it.
func startsDay(t time.Time) bool { return t.Day() != lastMoment(t).Day() }
