package words_test

import (
	"strings"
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

func TestPagesSpellDatesAndCurrencies(t *testing.T) {
	german := words.Languages()[1]
	expired := *reason.New("supplier/expired", "2030-05-17")
	for _, test := range []struct{ got, want string }{
		{words.Speaker{Language: words.Window}.Text(expired), "this price list was valid only until 17 May 2030"},
		{words.Speaker{Language: words.English}.Text(expired), "this price list was valid only until 2030-05-17"},
		{words.Window.SpellDate("2026-12"), "December 2026"},
		{german.SpellDate("2030-05-17"), "17. Mai 2030"},
		{words.Window.SpellDate("2026-0001"), "2026-0001"},
		{words.English.SpellDate("2026-12"), "2026-12"},
		{words.Window.Units("gbp"), "GBP"},
		{words.English.Units("gbp"), "gbp"},
	} {
		if got := strings.ReplaceAll(test.got, "\u00a0", " "); got != test.want {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}
