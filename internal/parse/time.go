package parse

import (
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
)

// Moment is a date, with or without a time.
type Moment struct {
	Start    time.Time // the time, or the start of the day
	WholeDay bool      // whether no time was given
	Skipped  bool      // whether a change of the clocks skips the time; Start is then later by the length of the gap
}

// End returns m as the end of a period, which includes a whole day.
func (m Moment) End() time.Time {
	if m.WholeDay {
		return NextDay(m.Start)
	}
	return m.Start
}

// Deadline returns m as a closing time, which for a whole day is its last minute.
func (m Moment) Deadline() time.Time {
	if m.WholeDay {
		return listing.EndOfDay(m.Start).Truncate(time.Minute)
	}
	return m.Start
}

// zonedLayouts leaves out "2006-01-02 15:04Z07:00", because people mean 18:00-20:00 as a period.
var zonedLayouts = []string{time.RFC3339, "2006-01-02T15:04Z07:00", "2006-01-02 15:04:05Z07:00"}

var dateAndClock = lazy.Regexp(`^(.+?)(?:,? |T ?)(\d+:[\d:.,]+)$`)

// Time reads a [Day] that may be followed by a [Clock], or an RFC 3339 time. The result is in the local zone.
func Time(typed string) (Moment, error) { return TimeIn(typed, time.Local) }

// TimeIn is like [Time] for another zone.
func TimeIn(typed string, zone *time.Location) (Moment, error) {
	text := singleSpaced(typed)
	for _, layout := range zonedLayouts {
		if at, err := time.Parse(layout, text); err == nil {
			return Moment{Start: at.In(zone)}, nil
		}
	}
	parts := dateAndClock().FindStringSubmatch(text)
	if parts == nil {
		day, err := dayIn(typed, zone)
		return Moment{Start: day, WholeDay: err == nil}, err
	}
	clock, ok := Clock(parts[2])
	if !ok {
		return Moment{}, reason.New(codeUnreadable, typed)
	}
	day, err := dayIn(parts[1], time.UTC)
	if err != nil {
		return Moment{}, Or(err, reason.New(codeUnreadable, typed))
	}
	return combine(day, clock, zone), nil
}

// DayAndTime is like [Time], but refuses a date without a time.
func DayAndTime(typed string) (time.Time, error) {
	m, err := Time(typed)
	if m.WholeDay {
		return time.Time{}, reason.New(codeUnreadable, typed)
	}
	return m.Start, err
}

// Clock reads a time of day. The date and the zone of the result have no meaning; see [At].
func Clock(typed string) (clock time.Time, ok bool) {
	for _, layout := range []string{"15:04", time.TimeOnly} {
		if clock, err := time.Parse(layout, strings.TrimSpace(typed)); err == nil {
			return clock, true
		}
	}
	return time.Time{}, false
}

// At returns the local time that has the date of day, and the hour and minute of clock.
func At(day, clock time.Time) time.Time {
	return combine(day, clock.Truncate(time.Minute), time.Local).Start
}

func combine(day, clock time.Time, zone *time.Location) Moment {
	in := func(zone *time.Location) time.Time {
		hour, minute, second := clock.Clock()
		return time.Date(day.Year(), day.Month(), day.Day(), hour, minute, second, clock.Nanosecond(), zone)
	}
	at := in(zone)
	// time.Date moves a skipped time forward in some zones, and back in others, even into the previous day.
	_, offset := at.Zone()
	early := in(time.FixedZone("", offset)).Sub(at)
	return Moment{Start: at.Add(max(early, 0)), Skipped: early != 0}
}

// Duration reads a positive duration: a number of days such as "30d", or a form of [time.ParseDuration].
func Duration(typed string) (d time.Duration, ok bool) {
	typed = strings.TrimSpace(typed)
	if number, inDays := strings.CutSuffix(typed, "d"); inDays {
		days, _ := Int[uint16](number)
		return time.Duration(days) * 24 * time.Hour, days > 0
	}
	d, err := time.ParseDuration(typed)
	return d, err == nil && d > 0
}
