package parse

import (
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
)

// codeUnreadable is the code for a text that is not a date or a time in any form.
const codeUnreadable = "date/unreadable"

// Or returns unreadable if err says only that a text is not a date or a time, and otherwise err. A field can thus have
// its own reason code and example without hiding a more exact reason.
func Or(err error, unreadable *reason.Reason) error {
	if reason.Is(err, codeUnreadable) {
		return unreadable
	}
	return err
}

// Day reads a date, and returns the start of that day in the local zone.
func Day(typed string) (time.Time, error) { return dayIn(typed, time.Local) }

var twoWayDate = lazy.Regexp(`^(\d\d?)[/-](\d\d?)(?:[/-](\d{4})|/(\d\d))$`)

func dayIn(typed string, zone *time.Location) (time.Time, error) {
	text := singleSpaced(typed)
	if day, ok := listing.ParseDay(text, zone); ok {
		return day, nil
	}
	if m := twoWayDate().FindStringSubmatch(text); m != nil {
		dayFirst, ok := listing.ParseDay(m[1]+"."+m[2]+"."+m[3]+m[4], time.UTC)
		monthFirst, alsoOK := listing.ParseDay(m[2]+"."+m[1]+"."+m[3]+m[4], time.UTC)
		if ok && alsoOK {
			return time.Time{},
				reason.New("date/ambiguous", text, dayFirst.Format(time.DateOnly), monthFirst.Format(time.DateOnly))
		}
	}
	return time.Time{}, reason.New(codeUnreadable, typed)
}

// NextDay returns the start of the day after t's, in t's zone. That is not midnight where the clocks skip it.
func NextDay(t time.Time) time.Time { return listing.EndOfDay(t).Add(time.Millisecond) }

// Month reads a month of a year, and returns its start in the local zone.
func Month(typed string) (start time.Time, ok bool) {
	for _, layout := range []string{"2006-1", "2006/1", "1.2006", "1/2006", "Jan 2006", "January 2006"} {
		if first, err := time.Parse(layout, singleSpaced(typed)); err == nil {
			return At(first, time.Time{}), true
		}
	}
	return time.Time{}, false
}

func singleSpaced(typed string) string { return strings.Join(strings.Fields(typed), " ") }
