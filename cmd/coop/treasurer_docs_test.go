package main_test

import (
	"os/exec"
	"regexp"
	"testing"

	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

// TestTreasurersGuideWorks runs the commands of docs/reference/reports.md in a co-op with one closed period.
func TestTreasurersGuideWorks(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, tool := range []string{"hledger", "bean-check"} {
		if _, err := exec.LookPath(tool); err != nil {
			machine.Lacks(t, "%s is not installed: apt-get install hledger beancount", tool)
		}
	}
	s := newDocRunner(t)
	s.run("Ana", `coop create --name "Willow Street" --as Ana --device laptop --unit euro`,
		"coop vote $(coop period start $(date -u +%Y-%m) --months 12) yes", "coop pay treasury 8",
		"coop period close --early", "coop pay treasury 1.50")
	out := ""
	for _, b := range blocks(readTextFile(t, "docs/reference/reports.md")) {
		for _, l := range b.lines[1:] {
			out += s.run("Ana", "export LC_ALL=C.UTF-8", l[len("$ "):])
		}
	}
	s.run("Ana", "test -s year.xlsx", "test -s network.jsonld", "test -s audit.zip",
		"coop report --period 2-1 2>&1 | grep -q 'cannot start in period 2'")
	for _, want := range []string{
		`balance\tEquity\tTreasury\t0.00\t9.50\n`, `funds\tTreasury\tAt the end\t\t8.00\n`,
		`(?s) 9.50 euro  coop:treasury.* 8.00 euro  coop:treasury`,
	} {
		if !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("there is no %s in:\n%s", want, out)
		}
	}
}
