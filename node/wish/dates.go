package wish

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/listing"
	"coop/internal/parse"
)

// readPastDay reads the day on which something happened. An empty text means today. future is the error for a
// later day. While the clock is in doubt, an answer that depends on it is the clock's error.
func (a *Author) readPastDay(typed string, future *reason.Reason) (bank.Day, error) {
	if strings.TrimSpace(typed) == "" {
		return a.Today(), a.checkClock()
	}
	day, err := parse.Day(typed)
	if err == nil && bank.DayOf(day) > a.Today() {
		err = cmp.Or[error](a.checkClock(), future)
	}
	return bank.DayOf(day), err
}

// readEntryDay is [Author.readPastDay] for an entry in the books.
func (a *Author) readEntryDay(typed string) (bank.Day, error) {
	invalid := reason.New("bank/day", strings.TrimSpace(typed), a.Today().String())
	day, err := a.readPastDay(typed, invalid)
	return day, parse.Or(err, invalid)
}

// readLastDay returns the last millisecond of a day that has not passed. invalid is the error for any other text.
func (a *Author) readLastDay(typed string, invalid *reason.Reason) (int64, error) {
	day, err := parse.Day(typed)
	if err == nil && !parse.NextDay(day).After(a.Now) {
		err = invalid
	}
	return listing.EndOfDay(day).UnixMilli(), parse.Or(err, invalid)
}
