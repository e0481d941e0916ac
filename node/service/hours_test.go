package service_test

import (
	"testing"

	"coop/crdt/rules/hours"
	"coop/node/internal/input"
	"coop/node/service/work"
)

func TestReadMinutesRefusesAmbiguousTimes(t *testing.T) {
	for typed, want := range map[string]int64{
		"8": 480, "7:30": 450, "1:20": 80, "0:06": 6, "7,5": 450, "7.25": 435, "7.3": 438, "50 min": 50, "2h10": 130,
		"7.30": 0, "7,45 h": 0, "1:75": 0, "-1": 0, "": 0, "5 euro": 0,
	} {
		if got, err := input.Minutes(typed); got != want || (err != nil) != (want == 0) {
			t.Errorf("input.Minutes(%q) = %d, %v, want %d", typed, got, err, want)
		}
	}
}

// FuzzReadMinutes checks that a time is read again as it is shown.
func FuzzReadMinutes(f *testing.F) {
	f.Add("7:31")
	f.Add("1,5 h")
	f.Fuzz(func(t *testing.T, typed string) {
		if n, err := input.Minutes(typed); err == nil && n <= hours.MaxMinutes {
			if again, err := input.Minutes(work.FormatMinutes(n)); again != n || err != nil {
				t.Errorf("%q is %d minutes, and then %d (%v)", typed, n, again, err)
			}
		}
	})
}
