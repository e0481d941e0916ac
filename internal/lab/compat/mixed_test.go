package compat

import (
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// Splitting the data folders like this makes each program admit, vote with, pay
// and read the sync file of the other.
var firstHalf = []string{"ana", "cleo", "dee2", "bo2", "fay", "eva", "zoe", "jon", "valley", "ring"}

// halves runs one program on the data folders of firstHalf, and another on the rest.
func halves(first, second program) func(home string) program {
	return func(home string) program {
		if slices.Contains(firstHalf, home) {
			return first
		}
		return second
	}
}

// newMixedLab is like [newLab], but creates co-ops under the latest rules that a release knows.
func newMixedLab(t *testing.T, release program, programs func(home string) program) *lab {
	l := newLab(t, only(release))
	l.do("scratch", "create", "--name", "Scratch", "--as", "Ana")
	l.rules = l.field("rules", "scratch", "status")
	l.program = programs
	return l
}

// TestLastReleaseSharesCoops plays each chapter with the last release on half of the computers, and then on the other
// half. Each program thus writes the records for the other to apply. A story compares state digests after every step.
func TestLastReleaseSharesCoops(t *testing.T) {
	tier.Long(t)
	tier.Versions(t)
	t.Parallel()
	last := released(t, lastRelease(t))
	for _, c := range chapters {
		t.Run(c.name+"-released-teller", func(t *testing.T) {
			t.Parallel()
			c.play(newMixedLab(t, last, halves(last, current))).compareTables(c.homes[0], last)
		})
		t.Run(c.name+"-current-teller", func(t *testing.T) {
			tier.Repetition(t)
			t.Parallel()
			c.play(newMixedLab(t, last, halves(current, last))).compareTables(c.homes[0], last)
		})
	}
}

// compareTables checks that the current program prints a release's tables. Both read the same data folder, because some
// columns depend on who asks.
func (l *lab) compareTables(home string, release program) {
	for _, command := range []string{"ledger", "ledger show treasury", "ledger payments", "member list",
		"proposal list"} {
		l.program = only(release)
		was := l.try(home, strings.Fields(command)...)
		l.program = only(current)
		l.repeatCall(was)
	}
}

// TestEachProgramReadsTheOthersFiles exchanges an audit file, a sync file and a backup with the last release.
func TestEachProgramReadsTheOthersFiles(t *testing.T) {
	tier.Long(t)
	tier.Versions(t)
	t.Parallel()
	last := released(t, lastRelease(t))
	for name, programs := range map[string]func(string) program{
		"released-writer": halves(last, current), "current-writer": halves(current, last),
	} {
		t.Run(name, func(t *testing.T) {
			l := newMixedLab(t, last, programs)
			l.do("ana", "create", "--name", "Garden", "--as", "Ana", "--unit", "euro")
			l.up("ana")
			l.join("bo", l.do("ana", "invite", "--guest", "--quiet"), "Bo")
			l.downAll()
			l.do("ana", "pay", "treasury", "1.25")
			l.do("ana", "bundle", "write", "sync")
			l.do("ana", "export", "ledger", "audit")
			l.do("ana", "backup", "create", "backup")
			l.save("words", l.do("ana", "words", "show"))

			l.do("bo", "bundle", "read", "sync")
			l.do("restored", "backup", "restore", "backup", "--words", "words", "--device", "another")
			for _, home := range []string{"bo", "restored"} {
				l.want("1.25", "balances.0.balance", home, "ledger", "show", "treasury")
			}
			if verified := l.do("nowhere", "verify", "audit", "--json"); !strings.Contains(verified, `"1.25"`) {
				t.Errorf("the audit file lacks the payment: %s", verified)
			}
		})
	}
}
