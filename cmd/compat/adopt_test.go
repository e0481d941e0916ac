package compat

import (
	"maps"
	"strings"
	"testing"

	"coop/internal/tier"
)

// TestOpenBusinessSurvivesAdoptingRules has a release make a co-op, in which Max runs the current program from the
// start. It also checks that the next release can be pinned: the third story has every kind of record that the first
// two lack.
func TestOpenBusinessSurvivesAdoptingRules(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	commits := pinnedReleases(t)[1:] // release 0.2 lacks rules 2
	for i, commit := range commits {
		t.Run(commit, func(t *testing.T) {
			if i < len(commits)-1 {
				tier.Repetition(t)
			}
			adoptRules3(t, releasedProgram(t, commit), currentProgram(t))
		})
	}
}

func adoptRules3(t *testing.T, released, current string) {
	s := tellThird(newLab(t, func(home string) string {
		if home == "max" {
			return current
		}
		return released
	}), current)

	// Flour costs 1.50 a bag, and members pay dues of 5.00. Tom got 2.00 from Eva, and a refund for his bag.
	for name, want := range map[string]string{"Eva": "-10.00", "Max": "-11.00", "Tom": "2.00"} {
		if got := s.field("balances.0.balance", "tom", "ledger", "show", name); got != want {
			t.Errorf("%s has %s, want %s", name, got, want)
		}
	}
	if got := s.field("status", "tom", "order", "show", s.openOrder); got != "settled" {
		t.Errorf("the order is %q", got)
	}
	for _, query := range s.queries {
		s.do("max", strings.Fields(query)...)
	}
	s.do("max", "verify", "ledger.audit")

	written, pinned := firstOfEachKind(s.lab, "eva"), unpack(t, readFixture(t, "056cc02"), current)
	maps.Copy(written, firstOfEachKind(pinned, "ana"))
	maps.Copy(written, firstOfEachKind(pinned, "eva"))
	for _, kind := range honestKinds() {
		if written[kind] == "" {
			t.Errorf("no story writes a record of the kind %s: extend the third", kind)
		}
	}
}
