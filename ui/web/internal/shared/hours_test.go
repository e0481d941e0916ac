package shared

import (
	"testing"

	"coop/crdt/amount"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/ui/web/internal/kit"
	"coop/ui/words"
)

func TestOnlyAmbiguousHoursGetAClockSpelling(t *testing.T) {
	for typed, want := range map[string]string{
		"1.30": "1:30", "1,30": "1:30", "12.05 h": "12:05", ".45": "0:45", "0.59": "0:59",
		"1.00": "", "1.5": "", "1.75": "", "1.300": "", "1:30": "", "90 min": "", "": "",
	} {
		if got := clockSpelling(typed, "hour"); got != want {
			t.Errorf("clockSpelling(%q) = %q, want %q", typed, got, want)
		}
	}
	if got := clockSpelling("1.30", "euro"); got != "" {
		t.Errorf("€1.30 is taken for the time %s", got)
	}
}

// TestAmountInputParsesBack checks that a prefilled number of hours is read as the same amount in every language.
func TestAmountInputParsesBack(t *testing.T) {
	for _, l := range words.Languages() {
		for scale := range 4 {
			for n := range int64(1300) {
				unit := member.Unit{Code: "hour", Scale: uint8(scale)}
				input := kit.Translator{Language: l}.AmountInput(ledger.FormatAmount(n, unit), unit.Code)
				if got, err := amount.Parse(input, unit.Code, scale, 1<<40); got != n || err != nil {
					t.Fatalf("%s: %d at scale %d is prefilled as %q and read as %d, %v", l.Name, n, scale, input, got, err)
				}
			}
		}
	}
}
