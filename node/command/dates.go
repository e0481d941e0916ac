package command

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/listing"
	"coop/internal/parse"
)

// ReadPastDay reads the day on which something happened. An empty text means today. future is the error for a
// later day. While the clock is in doubt, an answer that depends on it is the clock's error.
func (a *Author) ReadPastDay(typed string, future *reason.Reason) (bank.Day, error) {
	if strings.TrimSpace(typed) == "" {
		return a.Today(), a.CheckClock()
	}
	day, err := parse.Day(typed)
	if err == nil && bank.DayOf(day) > a.Today() {
		err = cmp.Or[error](a.CheckClock(), future)
	}
	return bank.DayOf(day), err
}

// ReadEntryDay is [Author.ReadPastDay] for an entry in the books.
func (a *Author) ReadEntryDay(typed string) (bank.Day, error) {
	invalid := reason.New("bank/day", strings.TrimSpace(typed), a.Today().String())
	day, err := a.ReadPastDay(typed, invalid)
	return day, parse.Or(err, invalid)
}

// ReadLastDay returns the last millisecond of a day that has not passed. invalid is the error for any other text.
func (a *Author) ReadLastDay(typed string, invalid *reason.Reason) (int64, error) {
	day, err := parse.Day(typed)
	if err == nil && !parse.NextDay(day).After(a.Now) {
		err = invalid
	}
	return listing.EndOfDay(day).UnixMilli(), parse.Or(err, invalid)
}

// firstPaymentDay is 1 January 2000. An earlier date is a typo, which would open a financial year for good.
const firstPaymentDay = 10_957

// ReadPaymentDay is [Author.ReadPastDay] for a payment. It also refuses a day before the year 2000.
func (a *Author) ReadPaymentDay(typed string) (bank.Day, error) {
	invalid := reason.New("slip/day", strings.TrimSpace(typed), a.Today().String())
	day, err := a.ReadPastDay(typed, invalid)
	if err == nil && day < firstPaymentDay {
		return 0, reason.New("slip/old", day.String())
	}
	return day, parse.Or(err, invalid)
}

// ReadDecidedDay reads the day on which a decision's payments count. It returns 0 if none was typed.
func (a *Author) ReadDecidedDay(typed string) (int64, error) {
	if typed == "" {
		return 0, nil
	}
	day, err := a.ReadPaymentDay(typed)
	return int64(day), err
}

// ReadDayOr reads any date. It returns otherwise for an empty text.
func ReadDayOr(typed string, otherwise bank.Day) (bank.Day, error) {
	if strings.TrimSpace(typed) == "" {
		return otherwise, nil
	}
	day, err := parse.Day(typed)
	return bank.DayOf(day), err
}
