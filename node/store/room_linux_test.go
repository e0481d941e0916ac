package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/reason"
	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

// TestNearlyFullDiskIsNotCompacted checks that tables are not compacted on a nearly full disk,
// where that would crash the process.
func TestNearlyFullDiskIsNotCompacted(t *testing.T) {
	tier.Long(t)
	for _, bytes := range []uint64{openRoomBytes + 8<<20, beginRoomBytes + 32<<20} {
		dir := t.TempDir()
		if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, fmt.Sprint("size=", bytes)); err != nil {
			machine.Lacks(t, "no disk of our own here: %v", err)
		}
		defer syscall.Unmount(dir, syscall.MNT_DETACH)
		for range maxUnmergedTables {
			db, err := badger.Open(desktopOptions(badger.DefaultOptions(filepath.Join(dir, recordsDir))))
			if err == nil {
				err = errors.Join(db.Update(func(txn *badger.Txn) error { return txn.Set(smallKey("x"), nil) }), db.Close())
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		s, err := Open(dir)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if merges := s.db.Levels()[0].NumTables == 0; merges != (bytes > appendRoomBytes) {
			t.Errorf("with %d MB left it merges tables: %v", bytes>>20, merges)
		}
	}
}

func TestClosingOnAFullDiskLosesNothing(t *testing.T) {
	tier.Long(t)
	disk := t.TempDir()
	if err := syscall.Mount("tmpfs", disk, "tmpfs", 0, fmt.Sprint("size=", beginRoomBytes+8<<20)); err != nil {
		machine.Lacks(t, "no disk of our own here: %v", err)
	}
	defer syscall.Unmount(disk, syscall.MNT_DETACH)
	dir := filepath.Join(disk, "store")
	filler := filepath.Join(disk, "filler")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := Open(dir)
	must(err)
	must(s.update(func(txn transaction) error { return txn.Set(smallKey("x"), []byte("kept")) }))
	if err := os.WriteFile(filler, make([]byte, beginRoomBytes+8<<20), 0o600); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("filling the disk gave %v", err)
	}
	if err := s.Close(); !reason.Is(err, Full) {
		t.Errorf("Close gave %v, want %s", err, Full)
	}
	must(os.Remove(filler))

	reopened, err := Open(dir)
	must(err)
	defer reopened.Close()
	s.Close()
	if s.db.IsClosed() {
		t.Error("a second Close wrote to the files of the reopened store")
	}
	must(reopened.view(func(txn *badger.Txn) error {
		item, err := txn.Get(smallKey("x"))
		if err != nil {
			return err
		}
		value, err := item.ValueCopy(nil)
		if string(value) != "kept" {
			t.Errorf("the value is %q after reopening", value)
		}
		return err
	}))
}
