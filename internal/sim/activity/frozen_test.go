package activity_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/rules/member"
	"coop/internal/lab/tier"
	"coop/internal/sim/frozen"
)

const historiesDir = "../../../testdata/vectors/histories"

func frozenFiles(pattern string) []string {
	files, err := filepath.Glob(filepath.Join(historiesDir, pattern+".json.zst"))
	must(err)
	return files
}

// Every version but the latest is released, and the latest is once it has histories.
func TestFrozenHistoriesCoverEveryKind(t *testing.T) {
	tier.Long(t)
	for rules := int64(1); rules <= member.Rules; rules++ {
		seen, files := newCoverage(rules), frozenFiles(fmt.Sprintf("rules-%d-mixed-*", rules))
		if rules == member.Rules && len(files) == 0 {
			break
		}
		for _, file := range files {
			h, err := frozen.Read(file)
			must(err)
			for _, e := range h.Records {
				if !slices.Contains(generalReasons, e.Rejected) {
					seen.note(e.Kind, e.Rejected != "")
				}
			}
		}
		for _, outcome := range seen.missing() {
			if _, kind, _ := strings.Cut(outcome, " "); slices.Contains(coop.Kinds(), kind) {
				t.Errorf("no history of rules %d has the outcome %q; see tools/freeze.sh", rules, outcome)
			}
		}
	}
}
