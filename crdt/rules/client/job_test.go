package client

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/bank"
)

func TestMonthlyJobKeepsItsWeekOfTheMonth(t *testing.T) {
	for january, want := range map[int]string{
		7: "01-07 02-04 03-04 04-01", 12: "01-12 02-09 03-09 04-13",
		22: "01-22 02-26 03-26 04-23", 29: "01-29 02-26 03-26 04-30",
	} {
		first := bank.DayOf(time.Date(2027, 1, january, 0, 0, 0, 0, time.UTC))
		p := Plan{First: first, Every: 1, Weekdays: 1 << Weekday(first), Monthly: true}
		var days []string
		for day := first - 40; day < first+100; day++ {
			if p.has(day) {
				days = append(days, day.String()[5:])
			}
		}
		if got := strings.Join(days, " "); got != want {
			t.Errorf("the visits are on %s, want %s", got, want)
		}
	}
}
