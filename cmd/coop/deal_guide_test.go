package main_test

import (
	"strings"
	"testing"
)

// awaitSync waits until both people's nodes hold the same records.
func (s *stage) awaitSync(a, b string) {
	s.t.Helper()
	records := func(who string) string { return `"$(bin/coop --home ` + who + ` log --quiet | sort)"` }
	s.run(a, "until [ "+records(a)+" = "+records(b)+" ]; do sleep 0.05; done")
}

// TestSweepTimeBankGuide runs the commands of docs/time-bank.md, each block on the computer that the text names.
func TestSweepTimeBankGuide(t *testing.T) {
	t.Parallel()
	s := newStage(t)
	for i, b := range blocks(read(t, "docs/time-bank.md")) {
		on := onComputer.FindStringSubmatch(strings.Join(strings.Fields(b.before), " "))
		if on == nil {
			t.Fatalf("the paragraph names no computer: %q", b.before)
		}
		s.play(on[1], b)
		if i >= 2 { // Bo joins in the third block
			s.awaitSync("Ana", "Bo")
		}
	}
	out := s.run("Bo", "until bin/coop deal reviews | grep -q recommended; do sleep 0.05; done",
		"bin/coop deal reviews", "bin/coop deal list", "bin/coop ledger", "bin/coop news")
	for _, want := range []string{
		"\tAna\tHelp with the garden\trecommended\tThe beds have never looked better.\n",
		"\tHelp with the garden\t1\tBo\tAna\t1.50 hour\treceived\n", "\tLadder\t1\tAna\tBo\t\treturned\n",
		"Bo\t1.50\thour\t0.00\t",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("there is no %q in:\n%s", want, out)
		}
	}
}
