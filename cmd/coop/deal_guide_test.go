package main_test

import (
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// TestTimeBankGuideWorks runs the commands of docs/reference/time-bank.md, each block on the computer that the text
// names.
func TestTimeBankGuideWorks(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	s := newDocRunner(t)
	for i, b := range blocks(readTextFile(t, "docs/reference/time-bank.md")) {
		s.runBlock(s.computerOf(b), b)
		if i >= 2 { // Bo joins in the third block
			s.awaitSync("Ana", "Bo")
		}
	}
	out := s.run("Bo", "until coop deal reviews | grep -q recommended; do sleep 0.05; done",
		"coop deal reviews", "coop deal list", "coop ledger", "coop news")
	for _, want := range []string{
		"\tAna\tHelp with the garden\trecommended\tThe beds have never looked better.\n",
		"\tHelp with the garden\t1\tBo\tAna\t1.50 hour\treceived\n", "\tLadder\t1\tAna\tBo\t\treturned\n",
		"Bo\t1.00\thour\t0.00\t", // the garden, less the slip
	} {
		if !strings.Contains(out, want) {
			t.Errorf("there is no %q in:\n%s", want, out)
		}
	}
}
