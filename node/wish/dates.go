package wish

import (
	"strings"
	"time"

	"coop/crdt/bank"
	"coop/crdt/listing"
	"coop/crdt/reason"
)

// readBankDay parses a day that is not in the future. The empty string means today.
func (a *Author) readBankDay(typed string) (bank.Day, error) {
	today := bank.DayOf(a.Now.Local())
	if typed = strings.TrimSpace(typed); typed == "" {
		return today, a.checkClock()
	}
	day, err := time.Parse(time.DateOnly, typed)
	if err != nil || bank.DayOf(day) > today {
		return 0, reason.New("bank/day", typed, today.String())
	}
	return bank.DayOf(day), nil
}

// readMoment parses a day or a time, and returns when it begins and ends. For a time, both are the same.
func readMoment(typed string) (begins, ends time.Time, err error) {
	typed = strings.TrimSpace(typed)
	if day, ok := listing.ParseDay(typed, time.Local); ok {
		return day, day.AddDate(0, 0, 1), nil
	}
	for _, layout := range []string{"2006-01-02 15:04", "2006-01-02T15:04", time.RFC3339} {
		if at, err := time.ParseInLocation(layout, typed, time.Local); err == nil {
			return at, at, nil
		}
	}
	return begins, ends, reason.New("deal/moment", typed)
}

// atTimeOfDay returns the local time on day that has the hour and minute of clock.
func atTimeOfDay(day, clock time.Time) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day(), clock.Hour(), clock.Minute(), 0, 0, time.Local)
}
