package tabular

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/lazy"
	"coop/crdt/reason"
)

var (
	// A time of day may follow a date.
	yearFirst = lazy.Regexp(`^(\d{4})(?:[-./] ?(\d\d?)[-./] ?(\d\d?)|(\d\d)(\d\d))\.?(?:[ T,].*)?$`)
	yearLast  = lazy.Regexp(`^(\d\d?)([-./]) ?(\d\d?)[-./] ?(\d{4}|\d\d)\.?(?:[ T,].*)?$`)
	dayMonth  = lazy.Regexp(`^(\d\d?)[-. ]*(?:de )?(\pL{3,})[-., ]*(?:de )?(\d{4}|\d\d)(?:[ T,].*)?$`)
	monthDay  = lazy.Regexp(`^(\pL{3,})\.? (\d\d?),? (\d{4})(?:[ T,].*)?$`)
)

// monthNames holds how each month begins in English, German, Spanish, Dutch, French, Italian and Portuguese.
var monthNames = []string{"jan ene gen", "feb fev", "mar mrz mrt maa", "apr abr avr", "may mai mei mag", "jun juin giu",
	"jul juil lug", "aug ago aou", "sep set", "oct okt out ott", "nov", "dec dez dic"}

// ParseDay parses a date. The order, as in [sheet.Layout.Dates], applies to dates such as 01/02/26.
func ParseDay(text string, order string) (time.Time, bool) {
	if m := yearFirst().FindStringSubmatch(text); m != nil {
		return makeDay(m[1], m[2]+m[4], m[3]+m[5])
	}
	if m := yearLast().FindStringSubmatch(text); m != nil {
		switch order {
		case "ymd":
			return makeDay(m[1], m[3], m[4])
		case "mdy":
			return makeDay(m[4], m[1], m[3])
		}
		return makeDay(m[4], m[3], m[1])
	}
	if m := dayMonth().FindStringSubmatch(text); m != nil {
		return makeDay(m[3], monthNumber(m[2]), m[1])
	}
	if m := monthDay().FindStringSubmatch(text); m != nil {
		return makeDay(m[3], monthNumber(m[1]), m[2])
	}
	return time.Time{}, false
}

// IsDay reports whether text is a date.
func IsDay(text string) bool {
	return slices.ContainsFunc([]string{"dmy", "mdy"}, func(order string) bool {
		_, ok := ParseDay(strings.Join(strings.Fields(text), " "), order)
		return ok
	})
}

func monthNumber(name string) string {
	name = Fold(name)
	return strconv.Itoa(1 + slices.IndexFunc(monthNames, func(names string) bool {
		return slices.ContainsFunc(strings.Fields(names), func(s string) bool { return strings.HasPrefix(name, s) })
	}))
}

func makeDay(year, month, day string) (time.Time, bool) {
	layout := "2006 1 2"
	if len(year) == 2 {
		layout = "06 1 2"
	}
	t, err := time.Parse(layout, year+" "+month+" "+day)
	return t, err == nil
}

// DateOrder decides whether 01/02/2026 is in January or February. Dates with dots, and dates
// beside decimal commas, have the day first. Otherwise one of the dates must show the order.
func DateOrder(days []string, marks amount.Marks) (order string, err error) {
	unclear := ""
	firsts := map[string]bool{}
	lasts := map[string]bool{}
	for _, text := range days {
		m := yearLast().FindStringSubmatch(text)
		if m == nil {
			continue
		}
		if _, fits := ParseDay(text, "ymd"); fits && len(m[4]) == 2 {
			firsts[m[1]], lasts[m[4]] = true, true
		}
		dayFirst, isDayFirst := ParseDay(text, "dmy")
		monthFirst, isMonthFirst := ParseDay(text, "mdy")
		switch {
		case !isDayFirst:
			order = cmp.Or(order, "mdy")
		case !isMonthFirst:
			order = cmp.Or(order, "dmy")
		case m[2] != "." && !dayFirst.Equal(monthFirst):
			unclear = cmp.Or(unclear, text)
		}
	}
	if len(lasts) > len(firsts) { // more years than days
		return "", reason.New("statement/year-order", days[0])
	}
	if order == "" && unclear != "" && marks != amount.Comma {
		return "", reason.New("statement/date-order", unclear)
	}
	return order, nil
}
