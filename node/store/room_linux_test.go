package store

import (
	"errors"
	"fmt"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"coop/internal/tier"
	"coop/node/nodetest/machine"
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
