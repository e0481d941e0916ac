package main_test

import (
	"strings"
	"testing"
)

// TestSweepPhoneGuide sets the app's address as docs/phone.md describes. A computer then joins by the link, and uses it
// again to connect.
func TestSweepPhoneGuide(t *testing.T) {
	t.Parallel()
	s := newStage(t)
	s.run("Ana", `bin/coop found --name "Willow Street" --as Ana`)
	commands, want := []string{`PATH="$PWD/bin:$PATH"`}, ""
	for _, l := range blocks(section(t, read(t, "docs/phone.md"), "Offer the app to your members"))[0].lines[1:] {
		if command, ok := strings.CutPrefix(l, "$ "); ok {
			commands = append(commands, command)
		} else {
			want = l
		}
	}
	if out := s.run("Ana", commands...); !strings.Contains(out, want+"\n") {
		t.Fatalf("want %q in:\n%s", want, out)
	}
	s.play("Ana", block{lines: []string{"$ bin/coop up"}})
	s.run("Ana", "bin/coop invite 2>&1 | grep -o '"+want+"#coop1.*' >link")
	s.run("Bo", "bin/coop join - --as Bo --wait 1m <link")
	s.play("Bo", block{lines: []string{"$ bin/coop up"}})
	s.run("Bo", "bin/coop sync - --wait <link")
}
