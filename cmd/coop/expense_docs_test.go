package main_test

import (
	"image/color"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/node/nodetest"
)

// TestSweepExpensesGuide runs docs/expenses.md on two connected computers.
func TestSweepExpensesGuide(t *testing.T) {
	t.Parallel()
	s := newStage(t)
	if err := os.WriteFile(filepath.Join(s.dir, "receipt.png"), nodetest.Picture(color.White), 0o600); err != nil {
		t.Fatal(err)
	}
	agree := func() {
		const log = "bin/coop log --quiet | sort"
		for deadline := time.Now().Add(maxScriptTime); s.run("Ana", log) != s.run("Bo", log); {
			if time.Now().After(deadline) {
				t.Fatal("the computers do not sync")
			}
			time.Sleep(50 * time.Millisecond)
		}
	}
	up := func(who string) {
		s.play(who, block{lines: []string{"$ bin/coop up"}})
		s.run(who, `until [ -n "$(find "$COOP_HOME" -type s)" ]; do sleep 0.1; done`)
	}
	s.run("Ana", `bin/coop found --name "Willow Street" --as Ana --device laptop --unit euro`)
	up("Ana")
	s.run("Ana", "bin/coop invite > code")
	s.run("Bo", stay(`bin/coop join "$(cat code)" --as Bo --device desk --wait 2m`))
	up("Bo")
	s.run("Ana", `bin/coop vote "$(bin/coop member propose Bo)" yes`)

	assignment, variables := regexp.MustCompile(`^([A-Z]+)=`), []string{`PATH="$PWD/bin:$PATH"`}
	for _, b := range blocks(read(t, "docs/expenses.md")) {
		on := onComputer.FindStringSubmatch(b.before)
		if on == nil {
			t.Fatalf("the paragraph names no computer: %q", b.before)
		}
		agree()
		for _, l := range b.lines {
			l = strings.TrimPrefix(l, "$ ")
			if name := assignment.FindStringSubmatch(l); name != nil {
				variables = append(variables, s.run(on[1], append(variables, l, "echo "+name[0]+"$"+name[1])...))
			} else {
				s.run(on[1], append(variables, l)...)
			}
		}
	}
	out := s.run("Bo", "bin/coop fund list", "bin/coop ledger")
	for _, want := range []string{"\tBench\t80.00\teuro\t0.00\t75.00\t", "\tProjects\t120.00\t", "Ana\t4.50\t", "Bo\t5.00\t"} {
		if !strings.Contains(out, want) {
			t.Errorf("there is no %q in:\n%s", want, out)
		}
	}
}
