package proposal

import "time"

// WholeDay returns the times of an option that is a calendar day, which is the same in every zone. They are the first
// and the last millisecond of that day in UTC, which nobody types as a time slot.
func WholeDay(year int, month time.Month, day int) (from, until int64) {
	from = time.Date(year, month, day, 0, 0, 0, 0, time.UTC).UnixMilli()
	return from, from + millisPerDay - 1
}

// Day reverses [WholeDay]. It returns the day's start in UTC, and whether c is a whole day.
func (c Choice) Day() (time.Time, bool) {
	return time.UnixMilli(c.From).UTC(), c.From%millisPerDay == 0 && c.Until == c.From+millisPerDay-1
}
