package activity_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/internal/tier"
	"coop/sync/internal/frozen"
)

const historiesDir = "../../testdata/vectors/histories"

func frozenFiles(pattern string) []string {
	files, err := filepath.Glob(filepath.Join(historiesDir, pattern+".json.zst"))
	must(err)
	return files
}

// TestFrozenHistoriesKeepTheirOutcomes fails if a released rule has changed.
func TestFrozenHistoriesKeepTheirOutcomes(t *testing.T) {
	tier.Long(t)
	for _, file := range frozenFiles("*") {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".json.zst"), func(t *testing.T) {
			t.Parallel()
			h, err := frozen.Read(file)
			must(err)
			outcomes, err := h.Replay()
			if err != nil {
				t.Fatal(err)
			}
			for i, e := range h.Records {
				if outcomes[i] != e.Outcome {
					t.Fatalf("record %d, a %s: got %+v, but %s gives %+v", i, e.Kind, outcomes[i], h.Release, e.Outcome)
				}
			}
		})
	}
}

func TestFrozenHistoriesAreUnedited(t *testing.T) {
	var got []string
	for _, file := range frozenFiles("*") {
		b, err := os.ReadFile(file)
		must(err)
		got = append(got, fmt.Sprintf("%x  %s\n", sha256.Sum256(b), filepath.Base(file)))
	}
	sums, err := os.ReadFile(filepath.Join(historiesDir, "SHA256SUMS"))
	must(err)
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(strings.Lines(string(sums)))) {
		t.Errorf("the files in %s differ from SHA256SUMS; restore them from git", historiesDir)
	}
}

// Every version but the latest is released.
func TestFrozenHistoriesCoverEveryKind(t *testing.T) {
	tier.Long(t)
	for rules := int64(1); rules < member.Rules; rules++ {
		seen := newCoverage(rules)
		for _, file := range frozenFiles(fmt.Sprintf("rules-%d-mixed-*", rules)) {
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
