package words_test

import (
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/ui/words"
)

func TestPeriodOmitsRedundantParts(t *testing.T) {
	at := func(day, hour int) time.Time { return time.Date(2026, 12, day, hour, 0, 0, 0, time.Local) }
	for want, span := range map[string][2]time.Time{
		"28 December 2026":                                  {at(28, 0), at(29, 0)},
		"28 December 2026 – 29 December 2026":               {at(28, 0), at(30, 0)},
		"28 December 2026, 10:00–12:00":                     {at(28, 10), at(28, 12)},
		"28 December 2026, 10:00–24:00":                     {at(28, 10), at(29, 0)},
		"28 December 2026, 10:00 – 29 December 2026, 24:00": {at(28, 10), at(30, 0)},
		"28 December 2026, 00:00 – 29 December 2026, 09:00": {at(28, 0), at(29, 9)},
	} {
		clash := words.Speaker{Language: words.English}.Text(*reason.New("booking/taken", "Bo", span[0], span[1]))
		if clash != "Bo has already booked this for "+want {
			t.Errorf("got %q, want the period %q", clash, want)
		}
	}
}
