package frozen_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/internal/sim/frozen"
)

const historiesDir = "../../../testdata/vectors/histories"

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func historyFiles(t *testing.T) []string {
	files, err := filepath.Glob(filepath.Join(historiesDir, "*.json.zst"))
	if len(files) == 0 {
		t.Fatal("found no history:", err)
	}
	return files
}

// TestFrozenHistoriesKeepTheirOutcomes fails if a released rule has changed.
func TestFrozenHistoriesKeepTheirOutcomes(t *testing.T) {
	tier.Long(t)
	for _, file := range historyFiles(t) {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".json.zst"), func(t *testing.T) {
			t.Parallel()
			h, err := frozen.Read(file)
			check(t, err)
			outcomes, err := h.Replay()
			check(t, err)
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
	for _, file := range historyFiles(t) {
		b, err := os.ReadFile(file)
		check(t, err)
		got = append(got, fmt.Sprintf("%x  %s\n", sha256.Sum256(b), filepath.Base(file)))
	}
	sums, err := os.ReadFile(filepath.Join(historiesDir, "SHA256SUMS"))
	check(t, err)
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(strings.Lines(string(sums)))) {
		t.Errorf("the files in %s differ from SHA256SUMS; restore them from git", historiesDir)
	}
}
