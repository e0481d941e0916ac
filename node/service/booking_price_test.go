package service_test

import (
	"testing"
	"time"

	"coop/internal/parse"
	"coop/node/service/market"
	"coop/node/zone"
)

func TestBookingCostsEachPeriodThatItBegins(t *testing.T) {
	berlin := zone.Find("Europe/Berlin")
	for _, c := range []struct {
		per, from, until string
		want             int64
	}{
		{"night", "2030-05-10 15:00", "2030-05-13 10:00", 3},
		{"Nacht", "2030-05-10 09:00", "2030-05-13 18:00", 3},
		{"noche", "2030-05-10", "2030-05-13", 3},
		{"night", "2030-05-10", "2030-05-10", 1},
		{"night", "2030-03-30", "2030-04-01", 2}, // the clocks go forward
		{"day", "2030-05-10", "2030-05-12", 3},
		{"Tag", "2030-10-26", "2030-10-28", 3}, // and back
		{"day", "2030-05-10 10:00", "2030-05-10 10:30", 1},
		{"week", "2030-05-10", "2030-05-16", 1},
		{"semana", "2030-05-10", "2030-05-17", 2},
		{"Std.", "2030-05-10 10:00", "2030-05-10 12:30", 3},
		{"30 min", "2030-05-10 10:00", "2030-05-10 11:30", 3},
		{"2h", "2030-05-10 10:00", "2030-05-10 15:00", 3},
		{"month", "2030-12-01", "2031-01-31", 2},
		{"month", "2030-05-10", "2030-06-10", 2},
		{"", "2030-05-10", "2030-05-12", 1},
		{"session", "2030-05-10", "2030-05-12", 1},
	} {
		from, _ := parse.TimeIn(c.from, berlin)
		last, _ := parse.TimeIn(c.until, berlin)
		rate := market.RateOf(c.per)
		if got := rate.Periods(from.Start, rate.End(from.Start, last)); got != c.want || !rate.Known() {
			t.Errorf("%+v: got %d", c, got)
		}
	}
	for _, per := range []string{"weekend", "half day", "0 days", "99999999 h", "1.5 h", "12"} {
		if market.RateOf(per).Known() {
			t.Errorf("%q is not questioned", per)
		}
	}
}

func FuzzBookingRate(f *testing.F) {
	f.Add("30 min", int32(5400))
	f.Add("0night", int32(-1))
	f.Fuzz(func(t *testing.T, per string, seconds int32) {
		from, rate := time.Unix(2e9, 0).UTC(), market.RateOf(per)
		until := from.Add(time.Duration(seconds) * time.Second)
		if n, longer := rate.Periods(from, until), rate.Periods(from, until.AddDate(0, 0, 1)); n < 1 || longer < n {
			t.Errorf("%d periods, and %d with another day", n, longer)
		}
	})
}
