package store_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/store"
)

// TestScrubRemovesOnlyErasedBodies checks that erased bodies leave the log and tables of every age,
// even if the process ended before the scrub. A body that came back meanwhile
// stays, as do all others.
func TestScrubRemovesOnlyErasedBodies(t *testing.T) {
	tier.Long(t)
	dir := t.TempDir()
	good := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := store.Open(dir)
	good(err)
	defer func() { s.Close() }()
	inFiles := func(r *record.Record) (found bool) {
		paths, _ := filepath.Glob(filepath.Join(dir, "*", "*"))
		for _, path := range paths {
			b, _ := os.ReadFile(path)
			found = found || bytes.Contains(b, r.Body)
		}
		return found
	}
	var all []*record.Record
	var long []int
	for round := range 3 {
		for range 600 {
			if all = append(all, numbered(len(all))); len(all[len(all)-1].Body) > 32 {
				long = append(long, len(all)-1)
			}
		}
		good(s.Append(all[s.Count():]))
		old, young, back := long[round], long[len(long)-1], long[100]
		good(s.PutCache("fold", value(all[old].Body)))
		good(s.Replace([]int{old, young, back}, []*record.Record{all[old].Erase(), all[young].Erase(), all[back].Erase()}))
		good(s.Replace([]int{back}, all[back:back+1]))
		if round%2 == 1 {
			good(s.Close())
			s, err = store.Open(dir)
			good(err)
		}
		good(s.Scrub())
		if inFiles(all[old]) || inFiles(all[young]) || !inFiles(all[back]) || s.Unscrubbed() {
			t.Fatalf("round %d: other bodies are in the files than should be", round)
		}
		good(s.Replace([]int{old, young}, []*record.Record{all[old], all[young]}))
		good(check(s))
	}
}

// TestReplaceDropsGraph checks that Replace deletes the cached graph. It records
// which records are header-only, and after a crash nothing would reveal that it
// is stale.
func TestReplaceDropsGraph(t *testing.T) {
	s := open(t, t.TempDir())
	defer s.Close()
	rs := numberedUpTo(3)
	err := errors.Join(s.Append(rs), s.PutCache(store.Graph, value([]byte("whole"))), s.Replace([]int{1}, []*record.Record{rs[1].Erase()}))
	if got := s.Cache(store.Graph); err != nil || got != nil {
		t.Errorf("the graph says %q, %v", got, err)
	}
}
