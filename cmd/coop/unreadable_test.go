package main_test

import (
	"path/filepath"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/node/store"
)

// TestUnreadableExportIsRefused checks that an audit file with a confirmed record of an
// unknown kind passes neither verify nor past import.
func TestUnreadableExportIsRefused(t *testing.T) {
	tier.Long(t)
	h := testDir{t, shortDir(t), program(t)}
	h.mustRun("a", "create", "--name", "Willow Street", "--as", "Ana")
	h.mustRun("b", "create", "--name", "Elm Street", "--as", "Bo")
	good, bad := filepath.Join(h.dir, "good"), filepath.Join(h.dir, "bad")
	h.mustRun("a", "pay", "treasury", "1")
	h.mustRun("a", "export", "ledger", good)
	h.mustRun("b", "verify", good)

	appendUnknownKind(t, h.home("a"))
	h.mustRun("a", "pay", "treasury", "2")
	h.mustRun("a", "export", "ledger", bad)
	for _, command := range [][]string{{"verify", bad}, {"verify", bad, "--json"}, {"past", "import", bad}} {
		if out, errs, status := h.tryCommand("b", command...); status == 0 || !strings.Contains(out+errs, "deal/open") {
			t.Errorf("coop %q: exit status %d: %s%s", command, status, out, errs)
		}
	}
}

// appendUnknownKind signs a record as a newer version might, in a data folder whose
// records are all its own.
func appendUnknownKind(t *testing.T, dir string) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dataDir, err := keys.Open(dir)
	must(err)
	defer dataDir.Close()
	s, err := store.Open(dataDir.StoreDir())
	must(err)
	defer s.Close()
	last, err := s.Record(s.Count() - 1)
	must(err)
	r, err := record.New(record.Header{
		Coop: dataDir.Secrets().Coop, Seq: last.Seq + 1, Prev: last.ID, Depth: last.Depth + 1, Time: last.Time,
		Kind: "deal/open",
	}, nil, dataDir.Device())
	must(err)
	must(s.Append([]*record.Record{r}))
}
