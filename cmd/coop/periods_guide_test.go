package main_test

import (
	"fmt"
	"strings"
	"testing"
)

// TestSweepPeriodsGuide runs the commands of docs/periods.md. Both members vote for each proposal, and Bo has bought
// something from Ana before the period closes.
func TestSweepPeriodsGuide(t *testing.T) {
	t.Parallel()
	s := newStage(t)
	await := func(who, command, pattern string) {
		t.Helper()
		s.run(who, fmt.Sprintf("until bin/coop %s | grep -q '%s'; do sleep 0.05; done", command, pattern))
	}
	// do runs a command, and waits until the other computer has the record that it printed, if any.
	do := func(who, command string) string {
		t.Helper()
		out := strings.TrimSpace(s.run(who, "bin/"+command))
		if out != "" && !strings.ContainsAny(out, " \t\n") {
			await(map[string]string{"Ana": "Bo", "Bo": "Ana"}[who], "log --quiet", out)
		}
		return out
	}
	s.run("Ana", `bin/coop found --name "Willow Street" --as Ana --unit euro --quiet`)
	s.play("Ana", block{lines: []string{"$ bin/coop up"}})
	s.play("Ana", block{lines: []string{"$ bin/coop invite"}})
	s.play("Bo", block{lines: []string{"$ bin/coop join - --as Bo --wait 60s", "$ bin/coop up"}})
	do("Ana", "coop vote "+do("Ana", "coop member propose Bo")+" yes")

	for _, b := range blocks(read(t, "docs/periods.md")) {
		who := onComputer.FindStringSubmatch(b.before)[1]
		for _, l := range b.lines {
			l = strings.Replace(strings.TrimPrefix(l, "$ "), "2027-01", "2199-01", 1) // so that it never ends by itself
			switch {
			case strings.HasPrefix(l, "coop period close"):
				bread := do("Ana", `coop listing add --offer --title Bread --price "9 euro" --quiet`)
				deal := do("Bo", "coop deal request "+bread+" --quiet")
				do("Ana", "coop deal accept "+deal)
				do("Bo", "coop deal receive "+deal)
				do(who, l)
			case strings.Contains(l, "estate:"): // Bo has left
				s.run(who, `bin/coop vote "$(bin/`+l+`)" yes`)
			case strings.HasPrefix(l, "coop proposal open"), strings.HasPrefix(l, "coop period start"):
				id := do(who, l)
				do("Bo", "coop vote "+id+" yes")
				do("Ana", "coop vote "+id+" yes")
			default:
				do(who, l)
			}
		}
	}
	out := s.run("Ana", "bin/coop period list", "bin/coop share list", "bin/coop ledger")
	for _, want := range []string{"2199-03-31\taudited", "Bo (left)\tbasic\t3\t3\t", "treasury\t-8.00\teuro"} {
		if !strings.Contains(out, want) {
			t.Errorf("there is no %q in:\n%s", want, out)
		}
	}
}
