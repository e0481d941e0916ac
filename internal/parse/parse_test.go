package parse

import (
	"strconv"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
)

// zones has both ends of the range of offsets, and clocks that skip an hour, half an hour and midnight.
var zones = []string{"UTC", "Pacific/Kiritimati", "Pacific/Pago_Pago", "Europe/Berlin", "America/New_York",
	"America/Santiago", "Australia/Lord_Howe", "Asia/Kathmandu"}

func loadZone(t testing.TB, name string) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

func TestEveryFormOfADateTakesEveryFormOfATime(t *testing.T) {
	for _, name := range zones {
		zone := loadZone(t, name)
		for _, day := range []string{"2027-10-31", "2027/10/31", "31.10.2027", "31.10.27", "31. 10. 2027", "20271031",
			"31/10/2027", "10/31/2027", "31 Oct 2027", "31-OCT-2027", "October 31, 2027", " 31\u00a0October  2027"} {
			for clock, want := range map[string]string{"": "00:00:00", " ": "00:00:00", " 9:05": "09:05:00",
				"T18:00": "18:00:00", ", 18:00": "18:00:00", " 18:00:30 ": "18:00:30"} {
				m, err := TimeIn(day+clock, zone)
				if err != nil || m.Start.In(zone).Format(time.DateTime) != "2027-10-31 "+want || m.Skipped ||
					m.WholeDay != (want == "00:00:00") {
					t.Errorf("%q in %s: got %v, %v", day+clock, name, m, err)
				}
			}
		}
	}
}

func TestRefusalsGiveTheReason(t *testing.T) {
	const own, ambiguous = "deal/moment", "date/ambiguous(1/2/2027, 2027-02-01, 2027-01-02)"
	for typed, want := range map[string]string{
		"": own, "soon": own, "30.2.2027": own, "13/13/2027": own, "2027-01-31 25:00": own, "18:00": own,
		"2027-01-31": own, "2027-01-31 18:00-20:00": own, "1/2/2027": ambiguous, "1/2/2027 18:00": ambiguous,
	} {
		if _, err := DayAndTime(typed); err == nil || !strings.HasPrefix(Or(err, reason.New(own)).Error(), want) {
			t.Errorf("%q: got %v, want %s", typed, err, want)
		}
	}
}

func TestSkippedTimesMoveForward(t *testing.T) {
	for _, c := range [][3]string{
		{"Europe/Berlin", "2027-03-28 02:30", "2027-03-28 03:30"},
		{"America/New_York", "2027-03-14 02:30", "2027-03-14 03:30"},
		{"America/Santiago", "2024-09-08 00:30", "2024-09-08 01:30"},
		{"Australia/Lord_Howe", "2024-10-06 02:15", "2024-10-06 02:45"},
	} {
		m, err := TimeIn(c[1], loadZone(t, c[0]))
		if err != nil || !m.Skipped || m.Start.Format("2006-01-02 15:04") != c[2] {
			t.Errorf("%v: got %v, %v", c, m, err)
		}
	}
}

func TestDayEndsWhereTheNextBegins(t *testing.T) {
	for _, name := range zones {
		zone := loadZone(t, name)
		for day := time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC); day.Year() == 2024; day = day.AddDate(0, 0, 1) {
			typed := day.Format(time.DateOnly)
			m, _ := TimeIn(typed, zone)
			next, _ := TimeIn(day.AddDate(0, 0, 1).Format(time.DateOnly), zone)
			if !m.End().Equal(next.Start) || m.Deadline().Format(time.DateTime) != typed+" 23:59:00" {
				t.Errorf("%s in %s ends at %v and closes at %v", typed, name, m.End(), m.Deadline())
			}
		}
	}
}

func TestMonthsNumbersAndDurationsHaveTheirValue(t *testing.T) {
	const refused = -1
	check := func(read func(string) (int64, bool), cases map[string]int64) {
		t.Helper()
		for typed, want := range cases {
			if got, ok := read(typed); ok != (want != refused) || ok && got != want {
				t.Errorf("%q: got %d, %t, want %d", typed, got, ok, want)
			}
		}
	}
	check(func(typed string) (int64, bool) {
		start, ok := Month(typed)
		n, _ := Int[int64](start.Format("2006010215"))
		return n, ok
	}, map[string]int64{"2027-03": 2027030100, " 3.2027": 2027030100, "March 2027": 2027030100, "2027-13": refused})
	check(func(typed string) (int64, bool) {
		n, ok := Int[uint32](typed)
		return int64(n), ok
	}, map[string]int64{" +7 ": 7, "010": 10, "": refused, "-2": refused, "1.5": refused, "4294967296": refused})
	check(Percent, map[string]int64{"": 0, "7": 70_000, "5,5 %": 55_000, "5 percent": 50_000, "101": refused})
	check(func(typed string) (int64, bool) {
		d, ok := Duration(typed)
		return int64(d.Minutes()), ok
	}, map[string]int64{"2d": 2880, " 1h30m": 90, "0d": refused, "-1h": refused, "65536d": refused, "7": refused})
}

func TestIDsMatchInAnyCaseFromFourCharacters(t *testing.T) {
	id := record.ID{1, 2, 3}
	full := id.String()
	for typed, want := range map[string]bool{
		full: true, " " + strings.ToUpper(full[:4]) + "\n": true, full[:3] + " ": false, "": false, full + "a": false,
	} {
		if MatchesID(id, typed) != want {
			t.Errorf("%q: want %t", typed, want)
		}
	}
}

// FuzzTime checks that what is accepted reads back as it is printed, and that every form that release 0.4 accepted
// keeps its meaning.
func FuzzTime(f *testing.F) {
	var all []*time.Location
	for i, name := range zones {
		all = append(all, loadZone(f, name))
		for _, typed := range []string{"31.1.2027 18:00", "2027-03-14T02:30", "2027-01-31 18:00:00.5+02:00",
			"2027-01-31T18:00-05:00", "Jan 2, 2027", "2024-09-08"} {
			f.Add(typed, uint8(i))
		}
	}
	f.Fuzz(func(t *testing.T, typed string, n uint8) {
		zone := all[int(n)%len(all)]
		m, err := TimeIn(typed, zone)
		if want, ok := releasedTime(typed, zone); ok && (err != nil || !m.Skipped && !m.Start.Equal(want)) {
			t.Fatalf("%q: got %v, %v, want %v", typed, m, err, want)
		}
		if err != nil || m.Start.Year() < 1 || m.Start.Year() > 9999 {
			return
		}
		shown := m.Start.Format(time.DateTime)
		if again, err := TimeIn(shown, zone); err != nil || again.Skipped || again.Start.Format(time.DateTime) != shown {
			t.Errorf("%q is %s, and then %v, %v", typed, shown, again, err)
		}
	})
}

// releasedTime reads the forms that any command of release 0.4 accepted.
func releasedTime(typed string, zone *time.Location) (time.Time, bool) {
	typed = strings.TrimSpace(typed)
	if day, ok := listing.ParseDay(typed, zone); ok {
		return day, true
	}
	if at, err := time.Parse("2006-01-02T15:04Z07:00", typed); err == nil {
		return at, true
	}
	if at, err := time.Parse(time.RFC3339, strings.Replace(typed, " ", "T", 1)); err == nil {
		return at, true
	}
	date, clock, _ := strings.Cut(strings.Replace(typed, "T", " ", 1), " ")
	day, ok := listing.ParseDay(date, time.UTC)
	for _, layout := range []string{"2006-01-02 15:04", time.DateTime} {
		if at, err := time.ParseInLocation(layout, day.Format("2006-01-02 ")+strings.TrimSpace(clock), zone); err == nil {
			return at, ok
		}
	}
	return time.Time{}, false
}

// FuzzValues checks that each of the other readers reads its result back as it is printed.
func FuzzValues(f *testing.F) {
	for _, typed := range []string{"+07", "5,5 %", "30d", "1h30m", "3/2027", "9:05:01"} {
		f.Add(typed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		readsBack(t, typed, Int[int], strconv.Itoa)
		readsBack(t, typed, Duration, time.Duration.String)
		readsBack(t, typed, Percent, func(n int64) string { return strconv.FormatFloat(float64(n)/1e4, 'f', 4, 64) })
		readsBack(t, typed, Month, func(at time.Time) string { return at.Format("2006-01") })
		readsBack(t, typed, Clock, func(at time.Time) string { return at.Format("15:04:05.999999999") })
	})
}

func readsBack[T comparable](t *testing.T, typed string, read func(string) (T, bool), show func(T) string) {
	t.Helper()
	if value, ok := read(typed); ok {
		if again, ok := read(show(value)); !ok || again != value {
			t.Errorf("%q is %v, and then %v, %t", typed, value, again, ok)
		}
	}
}
