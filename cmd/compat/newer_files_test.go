package compat

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"

	"coop/crdt/member"
	"coop/internal/tier"
)

// TestReleasesNeverMisreadNewerFiles gives each release the exports of co-ops under every version of the rules, whether
// they began with it or adopted it. A release must refuse those whose rules it does not know, and never show other
// balances.
func TestReleasesNeverMisreadNewerFiles(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	l := newLab(t, only(currentProgram(t)))
	rulesOf := map[string]int{} // by file
	export := func(home string, rules int) {
		l.do(home, "pay", "treasury", "1.25")
		file := fmt.Sprintf("%s-rules-%d.audit", home, rules)
		l.do(home, "export", "ledger", file)
		rulesOf[file] = rules
	}
	for rules := 1; rules <= member.Rules; rules++ {
		home := "founded" + strconv.Itoa(rules)
		l.do(home, "found", "--name", "Garden", "--as", "Ana", "--unit", "euro", "--rules", strconv.Itoa(rules))
		export(home, rules)
		if rules > 1 {
			upgrade := l.do("founded1", "proposal", "open", "--title", "Upgrade", "--effect", "rules:"+strconv.Itoa(rules))
			l.do("founded1", "vote", upgrade, "yes")
			export("founded1", rules)
		}
	}
	balances := map[string]string{}
	for file := range rulesOf {
		if balances[file] = treasuryIn(l.do("nowhere", "verify", file, "--json")); balances[file] == "" {
			t.Fatalf("%s shows no treasury", file)
		}
	}

	commits := pinnedReleases(t)
	for i, commit := range commits {
		t.Run(commit, func(t *testing.T) {
			if i < len(commits)-1 {
				tier.Repetition(t)
			}
			released := releasedProgram(t, commit)
			known, old := latestRules(t, released), newLab(t, only(released))
			old.do("bo", "found", "--name", "Orchard", "--as", "Bo")
			for _, file := range slices.Sorted(maps.Keys(rulesOf)) { // a history cannot replace a longer one
				rules := rulesOf[file]
				verified := old.try("nowhere", "verify", l.path(file), "--json")
				imported := old.try("bo", "past", "import", l.path(file))
				switch got := treasuryIn(verified.Stdout); {
				case rules > known && (verified.Status == 0 || imported.Status == 0):
					t.Errorf("%s accepts %s: verify exits with %d, past import with %d", commit, file, verified.Status,
						imported.Status)
				case rules == 1 && (verified.Status != 0 || imported.Status != 0):
					t.Errorf("%s refuses %s: %s%s", commit, file, verified.Stderr, imported.Stderr)
				case verified.Status == 0 && got != balances[file]:
					t.Errorf("%s finds %q in the treasury of %s, want %s", commit, got, file, balances[file])
				}
			}
		})
	}
}

// treasuryIn returns the treasury's balance in the answer of "coop verify --json".
func treasuryIn(answer string) string {
	for i := 0; ; i++ {
		account := fmt.Sprintf("accounts.balances.%d.", i)
		if name := lookup(answer, account+"who.name"); name == "treasury" || name == "" {
			return lookup(answer, account+"balance")
		}
	}
}
