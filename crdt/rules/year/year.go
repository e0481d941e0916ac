package year

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/text"
)

const monthsPerYear = 12

// Year is a financial year. It has twelve months, or fewer if it follows a final year and the bylaws have moved the
// start of the year.
type Year struct {
	_     struct{} `cbor:",toarray"`
	First period.Month
	Until period.Month // the month after its last one
}

// Compare orders years by their end, then by their start.
func (y Year) Compare(o Year) int {
	return cmp.Or(cmp.Compare(y.Until, o.Until), cmp.Compare(y.First, o.First))
}

// FirstDay returns the first day of the year.
func (y Year) FirstDay() bank.Day { return firstDayOf(y.First) }

// LastDay returns the last day of the year.
func (y Year) LastDay() bank.Day { return firstDayOf(y.Until) - 1 }

// Contains reports whether a day is in the year.
func (y Year) Contains(day bank.Day) bool { return y.FirstDay() <= day && day <= y.LastDay() }

// Name returns a name for people and for [Env.Find]: "2026" for a calendar year, "2026/27" for another full year, and
// its first month, such as "2027-01", for a short one.
func (y Year) Name() string {
	switch number := y.First / monthsPerYear; {
	case y.Until-y.First < monthsPerYear:
		return y.First.Start().Format("2006-01")
	case y.First%monthsPerYear == 0:
		return fmt.Sprint(number)
	default:
		return fmt.Sprintf("%d/%02d", number, (number+1)%100)
	}
}

// check returns an error unless y has 1 to 12 months, and one of them has valid days.
func (y Year) check() error {
	if y.Until <= MonthOf(1) || y.First > MonthOf(bank.MaxDay) ||
		y.Until <= y.First || y.First < y.Until-monthsPerYear {
		return reason.New("year/moved")
	}
	return nil
}

// MonthOf returns the month of a day.
func MonthOf(day bank.Day) period.Month {
	year, month, _ := day.Time().Date()
	return period.Month(year*monthsPerYear + int(month) - 1)
}

func firstDayOf(m period.Month) bank.Day { return bank.DayOf(m.Start()) }

// Of returns the financial year that contains a day.
func (e Env) Of(day bank.Day) Year { return e.Years.containing(e.People, MonthOf(day)) }

// Before returns the financial year before y.
func (e Env) Before(y Year) Year { return e.Years.containing(e.People, y.First-1) }

// containing returns the financial year that contains a month. Final years are counted back from the next adopted
// one, so a change of the bylaws moves only the others.
func (s *State) containing(people *member.State, m period.Month) (y Year) {
	start, next := period.Month(people.Bylaws.Number(member.YearStart)-1), Year{Until: m + 1}
	for adopted := range s.adoptions.From(next) {
		start = adopted.Until % monthsPerYear
		break
	}
	y.First = m - (m-start)%monthsPerYear
	y.Until = y.First + monthsPerYear
	for adopted := range s.adoptions.Down(next) {
		y.First = max(y.First, adopted.Until)
		break
	}
	return y
}

// Find returns the financial year with a [Year.Name]. A calendar year also names the last financial year that begins
// in it, and a month names the one that contains it.
func (e Env) Find(name string) (Year, error) {
	name = strings.TrimSpace(name)
	month, _, spansTwo := strings.Cut(name, "/")
	if !strings.Contains(month, "-") {
		month += "-12"
	}
	if t, err := time.Parse("2006-01", month); err == nil && t.Year() > 0 {
		if y := e.Of(bank.DayOf(t)); y.check() == nil && (!spansTwo || y.Name() == name) {
			return y, nil
		}
	}
	const maxShown = 20
	return Year{}, reason.New("year/unknown", text.Begin(name, maxShown))
}

// UpTo returns the year of a day, and the years before it that have entries or were signed, newest first.
func (e Env) UpTo(today bank.Day) []Year {
	current := e.Of(today)
	years := map[Year]bool{current: true}
	add := func(m period.Month) Year {
		y := e.Years.containing(e.People, min(m, current.First))
		years[y] = true
		return y
	}
	for _, unit := range e.People.Units {
		m, ok := e.Years.firstChange(unit.Code, 0)
		for ok && m < current.First {
			m, ok = e.Years.firstChange(unit.Code, add(m).Until)
		}
	}
	for entry := range e.Bank.PostedEntries() {
		add(MonthOf(entry.Counts))
	}
	for _, y := range e.Years.Signed() {
		add(y.First)
	}
	return slices.SortedFunc(maps.Keys(years), func(a, b Year) int { return b.Compare(a) })
}
