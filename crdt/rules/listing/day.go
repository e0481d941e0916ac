package listing

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/reason"
)

// dayLayouts are the unambiguous date formats. Wherever dates are written with dots, the day comes
// first.
var dayLayouts = []string{time.DateOnly, "2006/1/2", "2.1.2006", "2.1.06", "2. 1. 2006", "2006-1-2", "2006.1.2",
	"20060102", "2 Jan 2006", "2 January 2006", "2-Jan-2006", "2-Jan-06", "Jan 2, 2006", "January 2, 2006"}

// slashedDay matches a date in which either the day or the month may come first.
var slashedDay = lazy.Regexp(`^([0-9]{1,2})[/-]([0-9]{1,2})[/-]([0-9]{4}|[0-9]{2})$`)

// ParseDay parses a date and returns the start of that day in the location at. It accepts a date
// such as 31/01/2099 only if it can be read in one way.
func ParseDay(typed string, at *time.Location) (begins time.Time, ok bool) {
	return TableOptions{Location: at}.parseDay(typed)
}

// EndOfDay returns the last millisecond of t's day in t's location. A listing whose last day is
// that day expires then.
func EndOfDay(t time.Time) time.Time {
	y, m, d := t.Date()
	return startOfDay(y, m, d+1, t.Location()).Add(-time.Millisecond)
}

// startOfDay returns the first moment of a day, even where daylight saving time skips midnight.
func startOfDay(y int, m time.Month, d int, at *time.Location) time.Time {
	t := time.Date(y, m, d, 0, 0, 0, 0, at)
	if t.Hour() == 23 {
		return t.Add(time.Hour)
	}
	return t
}

func (o TableOptions) parseDay(typed string) (time.Time, bool) {
	if m := slashedDay().FindStringSubmatch(typed); m != nil {
		o.noteDateOrder(typed)
		first, second := twoNumbers(m)
		switch {
		case len(m[3]) == 2 && strings.Contains(typed, "-"): // the year may come first
		case first > 12, first == second, o.dayFirst && !o.monthFirst:
			typed = m[1] + "." + m[2] + "." + m[3]
		case second > 12, o.monthFirst && !o.dayFirst:
			typed = m[2] + "." + m[1] + "." + m[3]
		}
	}
	for _, day := range dayLayouts {
		if t, err := time.Parse(day, typed); err == nil {
			return startOfDay(t.Year(), t.Month(), t.Day(), cmp.Or(o.Location, time.UTC)), true
		}
	}
	return time.Time{}, false
}

// noteDateOrder records whether a date shows that the day or the month comes first.
func (o *TableOptions) noteDateOrder(cell string) {
	if m := slashedDay().FindStringSubmatch(cell); m != nil {
		first, second := twoNumbers(m)
		o.dayFirst, o.monthFirst = o.dayFirst || first > 12, o.monthFirst || second > 12
	}
}

// twoNumbers returns the first two numbers in a match of [slashedDay].
func twoNumbers(m []string) (first, second int) {
	first, _ = strconv.Atoi(m[1])
	second, _ = strconv.Atoi(m[2])
	return first, second
}

// midnight matches the time that spreadsheets append to a date.
var midnight = lazy.Regexp(`[ T](0?0:00(:00)?|12:00(:00)? AM)$`)

// parseTime parses a time or a date to Unix milliseconds. A date means the end of that day, and ""
// means 0.
func (o TableOptions) parseTime(s string) (int64, error) {
	if s == "" {
		return 0, nil
	}
	if day, ok := o.parseDay(midnight().ReplaceAllString(s, "")); ok {
		return EndOfDay(day).UnixMilli(), nil
	}
	for _, layout := range []string{time.RFC3339, time.DateTime, "2006-01-02 15:04"} {
		if t, err := time.ParseInLocation(layout, s, cmp.Or(o.Location, time.UTC)); err == nil {
			return t.UnixMilli(), nil
		}
	}
	return 0, reason.New("date/unreadable", s)
}
