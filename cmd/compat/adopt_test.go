package compat

import (
	"maps"
	"strings"
	"testing"

	"coop/internal/tier"
)

// TestOpenBusinessSurvivesAdoptingRules has a release make a co-op, in which Max runs the current program from the
// start.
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

// newLabWithMaxUpdated returns a lab in which only Max runs the current program.
func newLabWithMaxUpdated(t *testing.T, released, current string) *lab {
	return newLab(t, func(home string) string {
		if home == "max" {
			return current
		}
		return released
	})
}

func adoptRules3(t *testing.T, released, current string) {
	s := tellThird(newLabWithMaxUpdated(t, released, current), current)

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
}

func TestOpenBusinessSurvivesAdoptingRules4(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	const release04 = "89b9a16"
	current := currentProgram(t)
	s := tellFourth(newLabWithMaxUpdated(t, releasedProgram(t, release04), current), current)

	// Flour costs 1.50 a bag, and Eva paid Tom 2.00.
	for query, want := range map[string]string{
		"balances.0.balance ledger show Eva": "-5.00", "balances.0.balance ledger show Max": "-6.00",
		"status order show " + s.openOrder: "settled", "status sale show " + s.sale: "completed",
		"status meeting show " + s.meeting: "signed", "status proposal show " + s.item: "passed",
		"status proposal show " + s.secret: "passed",
	} {
		words := strings.Fields(query)
		if got := s.field(words[0], "max", words[1:]...); got != want {
			t.Errorf("%s is %q, want %q", query, got, want)
		}
	}
	for _, query := range s.queries {
		if out := s.do("max", strings.Fields(query)...); strings.Contains(out, "Alder Row") {
			t.Errorf("%s has Tom's address", query)
		}
	}
	s.do("max", "verify", "ledger.audit")
}

// TestOpenBusinessSurvivesAdoptingRules5 also checks that the next release can be pinned: the fifth story has every
// kind of record that the others lack.
func TestOpenBusinessSurvivesAdoptingRules5(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	adoptRules5(t, latestRelease(t), currentProgram(t))
	t.Run(release05, func(t *testing.T) {
		tier.Repetition(t)
		adoptRules5(t, releasedProgram(t, release05), currentProgram(t))
	})
}

const release05 = "e1b0c19"

func adoptRules5(t *testing.T, released, current string) {
	s := tellFifth(newLabWithMaxUpdated(t, released, current), current)
	for query, want := range map[string]string{
		"rules status": "5", "balances.0.balance ledger show Eva": "-6.00", "balances.0.balance ledger show Max": "6.00",
	} {
		words := strings.Fields(query)
		if got := s.field(words[0], "max", words[1:]...); got != want {
			t.Errorf("%s is %q, want %q", query, got, want)
		}
	}
	for _, query := range s.queries {
		s.do("max", strings.Fields(query)...)
	}
	s.do("max", "verify", "ledger.audit")

	written, pinned := firstOfEachKind(s.lab, "eva"), unpack(t, readFixture(t, release05), current)
	for _, home := range []string{"ana", "eva", thirdFolder + "eva", fourthFolder + "eva"} {
		maps.Copy(written, firstOfEachKind(pinned, home))
	}
	sixth := tellNetworkRequests(tellSixth(newLab(t, only(current))))
	for _, home := range sixthHomes {
		maps.Copy(written, firstOfEachKind(sixth, home))
	}
	maps.Copy(written, firstOfEachKind(tellTaxReturns(newLab(t, only(current))), "eva"))
	for _, kind := range honestKinds() {
		if written[kind] == "" {
			t.Errorf("no story writes a record of the kind %s: extend the sixth", kind)
		}
	}
}
