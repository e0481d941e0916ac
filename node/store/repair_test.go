package store_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/store"
)

// flip changes one bit of a file in place, so that a memory map sees it too.
func flip(t *testing.T, path string, at int) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	must(t, err)
	defer f.Close()
	b := make([]byte, 1)
	_, err = f.ReadAt(b, int64(at))
	must(t, err)
	_, err = f.WriteAt([]byte{b[0] ^ 0x40}, int64(at))
	must(t, err)
}

// closedStore returns a store with n records and a small value in one table.
func closedStore(t *testing.T, n int) (dir, table string) {
	dir = t.TempDir()
	s := open(t, dir)
	appendAll(t, s, numberedUpTo(n), n)
	must(t, s.SetSmall("setting", []byte("kept")))
	must(t, s.Close())
	return dir, filepath.Join(dir, "records", "000001.sst")
}

// damageRecord flips a bit in the body of the record at pos.
func damageRecord(t *testing.T, table string, pos int) {
	b, err := os.ReadFile(table)
	must(t, err)
	flip(t, table, bytes.Index(b, numbered(pos).Body)+5)
}

// repairAll supplies every record that cannot be read, and rebuilds the store.
func repairAll(t *testing.T, s *store.Store) {
	t.Helper()
	for pos := range s.Count() {
		_ = s.Read([]int{pos}, func(int, store.Raw) error { return nil })
	}
	positions, _ := s.Damage()
	var rs []*record.Record
	for _, pos := range positions {
		rs = append(rs, numbered(pos))
	}
	must(t, s.Repair(positions, rs))
	must(t, s.Rebuild())
}

func always() bool { return true }

func TestRepairAndRebuildClearDamage(t *testing.T) {
	tier.Long(t)
	for _, journaled := range []bool{false, true} {
		dir, table := closedStore(t, 200)
		damageRecord(t, table, 20)
		s := open(t, dir)
		if err := s.VerifyFiles(always); !reason.Is(err, store.Damaged) {
			t.Fatalf("VerifyFiles: %v", err)
		}
		if err := s.Rebuild(); !reason.Is(err, store.Damaged) {
			t.Fatalf("a rebuild without the damaged records: %v", err)
		}
		must(t, s.Close())
		if journaled {
			s, _ = store.OpenJournaled(dir, nil)
		} else {
			s = open(t, dir)
		}
		if _, found := s.Damage(); !found {
			t.Error("a restart forgets the damage")
		}
		repairAll(t, s)
		appendAll(t, s, numberedUpTo(210)[200:], 10)
		must(t, s.Close())

		s = open(t, dir)
		must(t, s.VerifyFiles(always))
		must(t, check(s))
		value, _ := s.Small("setting")
		if _, found := s.Damage(); found || s.Count() != 210 || string(value) != "kept" {
			t.Errorf("damaged: %v, %d records, value %q", found, s.Count(), value)
		}
		must(t, s.Close())
	}
}

// TestDamagedTableIsNotRewritten checks that neither a compaction nor a scrub
// drops the records that follow a damaged block.
func TestDamagedTableIsNotRewritten(t *testing.T) {
	tier.Long(t)
	dir, table := closedStore(t, 200)
	damageRecord(t, table, 20)
	for n := 201; n < 218; n++ {
		s := open(t, dir)
		appendAll(t, s, []*record.Record{numbered(n - 1)}, 1)
		must(t, s.Close())
	}
	s := open(t, dir)
	defer s.Close()
	if _, found := s.Damage(); !found {
		t.Error("the compaction has not reported the damage")
	}
	must(t, s.Replace([]int{3}, []*record.Record{numbered(3)}))
	if s.Scrub() == nil {
		t.Error("a damaged store was scrubbed")
	}
	must(t, s.Read([]int{100, 199}, func(int, store.Raw) error { return nil }))
	repairAll(t, s)
	must(t, s.Scrub())
	must(t, check(s))
}

// TestMalformedBlocksAreReportedAsDamage changes the lengths at the end of blocks, which Badger uses
// before it verifies a checksum, and truncates a table that is in use.
func TestMalformedBlocksAreReportedAsDamage(t *testing.T) {
	dir, table := closedStore(t, 30)
	b, err := os.ReadFile(table)
	must(t, err)
	end := bytes.Index(b, numbered(0).Body) + len(numbered(0).Body) // the first block has only this body
	s := open(t, dir)
	defer s.Close()
	for at := end; at < end+18; at++ {
		flip(t, table, at)
		if err := check(s); !reason.Is(err, store.Damaged) {
			t.Errorf("byte %d: %v", at-end, err)
		}
		flip(t, table, at)
	}
	must(t, check(s))
	must(t, os.Truncate(table, 0))
	if err := check(s); !reason.Is(err, store.Damaged) {
		t.Errorf("a truncated table: %v", err)
	}
	if _, err := s.Small("setting"); !reason.Is(err, store.Damaged) {
		t.Errorf("a value in a truncated table: %v", err)
	}
}

// TestTruncatedLogStopsWrites checks that the store stops writing, and that closing it saves
// the records that were in the log.
func TestTruncatedLogStopsWrites(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	appendAll(t, s, numberedUpTo(10), 10)
	must(t, os.Truncate(filepath.Join(dir, "records", "00001.mem"), 0))
	if err := s.Append(numberedUpTo(11)[10:]); !reason.Is(err, "store/stopped") {
		t.Errorf("Append: %v", err)
	}
	must(t, s.Close())
	s = open(t, dir)
	defer s.Close()
	if must(t, check(s)); s.Count() != 10 {
		t.Errorf("%d records, want 10", s.Count())
	}
}

// TestInterruptedRebuildLosesNothing opens a store after a crash in each phase of a rebuild.
func TestInterruptedRebuildLosesNothing(t *testing.T) {
	for phase, arrange := range map[string]func(dir, records string){
		"copying": func(dir, _ string) {
			must(t, os.MkdirAll(filepath.Join(dir, "rebuilding", "records"), 0o700))
		},
		"deleting": func(dir, records string) {
			copyTree(t, records, filepath.Join(dir, "rebuilt"))
			must(t, os.Remove(filepath.Join(records, "000001.sst")))
		},
		"renaming": func(dir, records string) { must(t, os.Rename(records, filepath.Join(dir, "rebuilt"))) },
	} {
		dir, _ := closedStore(t, 10)
		arrange(dir, filepath.Join(dir, "records"))
		s := open(t, dir)
		left, _ := filepath.Glob(filepath.Join(dir, "rebuil*"))
		if err := check(s); err != nil || s.Count() != 10 || len(left) > 0 {
			t.Errorf("%s: %d records, %v, left over: %v", phase, s.Count(), err, left)
		}
		must(t, s.Close())
	}
}

// TestDamagedStoreOpensAfterCrash checks that a crash does not turn damage that
// peers can repair into a store that does not open.
func TestDamagedStoreOpensAfterCrash(t *testing.T) {
	dir, table := closedStore(t, 200)
	damageRecord(t, table, 20)
	s, killed := open(t, dir), t.TempDir()
	appendAll(t, s, numberedUpTo(205)[200:], 5)
	copyTree(t, dir, killed)
	must(t, s.Close())
	s = open(t, killed)
	defer s.Close()
	repairAll(t, s)
	if must(t, check(s)); s.Count() != 205 {
		t.Errorf("%d records, want 205", s.Count())
	}
}
