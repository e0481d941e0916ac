package listing_test

import (
	"testing"
	"time"
	_ "time/tzdata"

	"coop/crdt/rules/listing"
)

func TestSearchFindsOtherSpellings(t *testing.T) {
	for _, tt := range []struct {
		words, text string
		want        bool
	}{
		{"d'olive", "Huile d’olive", true}, {"baker’s", "Baker's yeast", true}, {"baker´s", "Baker`s", true},
		{"moehren", "MÖHREN", true}, {"käse", "Kaese vom Hof", true}, {"gruenkaese", "Gru\u0308nkaese", true},
		{"blue", "Blume", false}, {"poet", "pot", false}, {"d'olive", "d olive", false},
	} {
		if got := listing.NewQuery(tt.words, "").Finds(tt.text); got != tt.want {
			t.Errorf("%q in %q: got %v, want %v", tt.words, tt.text, got, tt.want)
		}
	}
}

// TestDayBoundsSurviveDaylightSaving uses zones in which some days have no midnight, or two.
func TestDayBoundsSurviveDaylightSaving(t *testing.T) {
	for _, zone := range []string{"America/Santiago", "America/Havana", "Asia/Beirut", "Europe/Berlin"} {
		at, err := time.LoadLocation(zone)
		if err != nil {
			t.Fatal(err)
		}
		for i := range 366 {
			day := time.Date(2024, 1, 1+i, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
			begins, _ := listing.ParseDay(day, at)
			ends := listing.EndOfDay(begins)
			if begins.Format(time.DateOnly) != day || ends.Format(time.DateOnly) != day ||
				ends.Add(time.Millisecond).Format(time.DateOnly) == day {
				t.Errorf("%s in %s lasts from %v to %v", day, zone, begins, ends)
			}
		}
	}
}
