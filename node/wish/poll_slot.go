package wish

import (
	"strings"
	"time"

	"coop/crdt/listing"
	"coop/crdt/proposal"
	"coop/crdt/reason"
)

// maxOvernight is the longest slot that may end on the next day without saying so. A longer one, such as 20:00-18:00,
// is more likely a mistake.
const maxOvernight = 16 * time.Hour

// parseWholeDay parses a date without a time. See [proposal.WholeDay].
func parseWholeDay(typed string) (from, until int64, ok bool) {
	typed = strings.TrimSpace(typed)
	day, ok := listing.ParseDay(typed, time.UTC)
	from, until = proposal.WholeDay(day.Date())
	return from, until, ok && from > 0 && !strings.Contains(typed, ":")
}

// parseDeadline parses a moment to Unix milliseconds. A day alone means its last minute.
func parseDeadline(typed string) (int64, error) {
	full := strings.TrimSpace(typed)
	if _, _, isDay := parseWholeDay(typed); isDay {
		full += " 23:59"
	}
	at, ok := parseMoment(full)
	if !ok {
		return 0, reason.New("deadline/unreadable", typed)
	}
	return at.UnixMilli(), nil
}

// parseSlot parses a day or a time slot to Unix milliseconds. See [PollOption.When] for the forms. Without an end,
// until is 0.
func parseSlot(typed string) (from, until int64, err error) {
	start, end, hasEnd := strings.Cut(strings.ReplaceAll(strings.TrimSpace(typed), "–", "-"), "..")
	endsAtClock := false
	if day, clocks, _ := strings.Cut(start, " "); !hasEnd && strings.Contains(clocks, "-") {
		first, last, _ := strings.Cut(clocks, "-")
		start, end, hasEnd = day+" "+first, day+" "+last, true
		endsAtClock = last != ""
	}
	begins, ok := parseMoment(start)
	if !ok || begins.UnixMilli() < 1 {
		return 0, 0, reason.New("option/time", typed)
	}
	if !hasEnd {
		return begins.UnixMilli(), 0, nil
	}
	ends, ok := parseMoment(end)
	if next := ends.AddDate(0, 0, 1); ok && endsAtClock && next.Sub(begins) <= maxOvernight {
		ends = next
	}
	switch {
	case !ok:
		return 0, 0, reason.New("option/time", typed)
	case !ends.After(begins):
		return 0, 0, reason.New("option/period")
	}
	return begins.UnixMilli(), ends.UnixMilli(), nil
}

// parseMoment parses a day with an optional time. It refuses a local time that a change of the clocks skips.
func parseMoment(typed string) (time.Time, bool) {
	typed = strings.TrimSpace(typed)
	for _, zoned := range []string{time.RFC3339, "2006-01-02T15:04Z07:00"} {
		if t, err := time.Parse(zoned, typed); err == nil {
			return t, true
		}
	}
	date, clock, timed := strings.Cut(strings.Replace(typed, "T", " ", 1), " ")
	day, ok := listing.ParseDay(date, time.Local)
	if !ok || !timed {
		return day, ok
	}
	for _, layout := range []string{"15:04", time.TimeOnly} {
		if c, err := time.Parse(layout, strings.TrimSpace(clock)); err == nil {
			utc, _ := listing.ParseDay(date, time.UTC) // a local midnight may not exist
			t := time.Date(utc.Year(), utc.Month(), utc.Day(), c.Hour(), c.Minute(), c.Second(), 0, time.Local)
			return t, t.Hour() == c.Hour() && t.Minute() == c.Minute()
		}
	}
	return time.Time{}, false
}
