package main_test

import (
	"regexp"
	"strings"
	"testing"
	"time"
)

// TestSweepMembershipGuide runs docs/membership.md on two connected computers.
func TestSweepMembershipGuide(t *testing.T) {
	t.Parallel()
	s, joined := newStage(t), false
	start := func(who string) {
		s.play(who, block{lines: []string{"$ bin/coop up"}})
		s.run(who, `until [ -n "$(find "$COOP_HOME" -type s)" ]; do sleep 0.1; done`)
	}
	assignment, env := regexp.MustCompile(`^([A-Z]+)=`), []string{`PATH="$PWD/bin:$PATH"`}
	for _, b := range blocks(read(t, "docs/membership.md")) {
		on := onComputer.FindStringSubmatch(b.before)
		if on == nil {
			t.Fatalf("the paragraph names no computer: %q", b.before)
		}
		if on[1] == "Bo" && !joined {
			start("Ana")
			s.run("Ana", "bin/coop invite > code")
			s.run("Bo", stay(`bin/coop join "$(cat code)" --as Bo --device desk --wait 2m`))
			start("Bo")
			joined = true
		}
		const log = "bin/coop log --quiet | sort"
		for end := time.Now().Add(maxScriptTime); joined && s.run("Ana", log) != s.run("Bo", log); {
			if time.Now().After(end) {
				t.Fatal("the computers do not sync")
			}
			time.Sleep(50 * time.Millisecond)
		}
		for _, l := range b.lines {
			script := append(env, strings.TrimPrefix(l, "$ "))
			if name := assignment.FindStringSubmatch(script[len(env)]); name != nil {
				env = append(env, s.run(on[1], append(script, "echo "+name[0]+"$"+name[1])...))
			} else {
				s.run(on[1], script...)
			}
		}
	}
	out := s.run("Bo", "bin/coop member show Bo --json")
	if !regexp.MustCompile(`"standing":\s*"member"`).MatchString(out) || strings.Contains(out, "Flat 3") ||
		strings.Contains(out, "local farms") {
		t.Errorf("Bo should be a member without a profile or answers:\n%s", out)
	}
}
