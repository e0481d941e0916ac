package compat

import (
	"slices"
	"strings"
	"testing"
)

// Splitting the data folders like this makes each program admit, vote with, pay
// and read the sync file of the other.
var firstHalf = []string{"ana", "cleo", "dee2", "bo2", "fay"}

// TestMixedVersions runs a co-op that the latest release founded, in which half
// of the computers run the current program.
func TestMixedVersions(t *testing.T) {
	t.Parallel()
	all := pinnedReleases(t)
	runMixed(t, releasedProgram(t, all[len(all)-1]), currentProgram(t))
}

// TestSweepMixedVersions swaps the two halves, for every pinned release.
func TestSweepMixedVersions(t *testing.T) {
	t.Parallel()
	for _, commit := range pinnedReleases(t) {
		t.Run(commit, func(t *testing.T) {
			runMixed(t, currentProgram(t), releasedProgram(t, commit), "--rules", "1")
		})
	}
}

func runMixed(t *testing.T, first, second string, foundFlags ...string) {
	s := tell(newLab(t, func(home string) string {
		if slices.Contains(firstHalf, home) {
			return first
		}
		return second
	}), "", foundFlags...)
	// The story has already compared the state digests after every step.
	for _, query := range [][]string{{"ledger", "show", "Cleo"}, {"ledger", "show", "treasury"}, {"ledger", "payments"}, {"proposal", "list"}} {
		if a, b := s.do("ana", query...), s.do("bo", query...); !sameRows(a, b) {
			t.Errorf("coop %s differs:\n%s\n\n%s", query, a, b)
		}
	}
	s.do("bo", "bundle", "read", "files/sync")
	if !strings.Contains(s.do("bo", "listing", "list"), carriedTitle) {
		t.Error("the sync file did not bring its listing")
	}
	s.do("bo", "verify", "files/ledger")
}

// sameRows reports whether two piped tables are equal, apart from columns that one program has added at the end.
func sameRows(a, b string) bool {
	return slices.EqualFunc(strings.Split(a, "\n"), strings.Split(b, "\n"), func(x, y string) bool {
		return x == y || strings.HasPrefix(x, y+"\t") || strings.HasPrefix(y, x+"\t")
	})
}
