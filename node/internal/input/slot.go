package input

import (
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
)

// maxOvernight is the longest slot that may end on the next day without saying so. A longer one, such as 20:00-18:00,
// is more likely a mistake.
const maxOvernight = 16 * time.Hour

// WholeDay parses a date without a time. See [proposal.WholeDay].
func WholeDay(typed string) (from, until int64, ok bool) {
	day, err := parse.Day(typed)
	from, until = proposal.WholeDay(day.Date())
	return from, until, err == nil && from > 0
}

// Deadline parses a moment to Unix milliseconds. A day alone means its last minute.
func Deadline(typed string) (int64, error) {
	m, err := readPollTime(typed, reason.New("deadline/unreadable", typed))
	return m.Deadline().UnixMilli(), err
}

// readPollTime is like [parse.Time], but refuses a time that the clocks skip, because votes would be cast for another.
func readPollTime(typed string, unreadable *reason.Reason) (parse.Moment, error) {
	m, err := parse.Time(typed)
	if m.Skipped {
		err = reason.New("date/skipped", strings.TrimSpace(typed))
	}
	return m, parse.Or(err, unreadable)
}

// dayAndClocks matches a day and two times of day, such as "2027-01-14 18:00-20:00". Either time may be missing.
var dayAndClocks = lazy.Regexp(`^(.+?) \pZ*(\d+:[\d:.,]+)?[\s\pZ]*-([^-]*)$`)

// Slot parses a day or a time slot to Unix milliseconds. See decide.PollOption.When for the forms. Without an end,
// until is 0.
func Slot(typed string) (from, until int64, err error) {
	start, end, hasEnd := strings.Cut(strings.ReplaceAll(strings.TrimSpace(typed), "–", "-"), "..")
	endsAtClock := false
	if m := dayAndClocks().FindStringSubmatch(start); m != nil && !hasEnd {
		start = m[1] + " " + m[2]
		end = m[1] + " " + m[3]
		hasEnd = true
		endsAtClock = m[3] != ""
	}
	unreadable := reason.New("option/time", typed)
	first, err := readPollTime(start, unreadable)
	switch {
	case err != nil:
		return 0, 0, err
	case first.Start.UnixMilli() < 1:
		return 0, 0, unreadable
	case !hasEnd:
		return first.Start.UnixMilli(), 0, nil
	}
	last, err := readPollTime(end, unreadable)
	if err != nil {
		return 0, 0, err
	}
	begins, ends := first.Start, last.Start
	if next := ends.AddDate(0, 0, 1); endsAtClock && next.Sub(begins) <= maxOvernight {
		ends = next
	}
	if ends.UnixMilli() <= begins.UnixMilli() {
		return 0, 0, reason.New("option/period")
	}
	return begins.UnixMilli(), ends.UnixMilli(), nil
}
