//go:build unix

package store_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/internal/lab/tier"
)

// TestStoreMovedWhileOpenKeepsRecords checks that a store whose files are no longer where it expects them closes
// at once, keeps its records, and leaves another store in its old place alone.
func TestStoreMovedWhileOpenKeepsRecords(t *testing.T) {
	tier.Long(t)
	for _, tt := range []struct {
		name, part string // part is the folder that is moved
		replaced   bool
	}{
		{name: "moved"},
		{name: "replaced", replaced: true},
		{name: "no table can be written", part: "records"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			dir, away := filepath.Join(t.TempDir(), "store"), filepath.Join(t.TempDir(), "away")
			s := open(t, dir)
			appendAll(t, s, numberedUpTo(5), 5)
			if err := os.Rename(filepath.Join(dir, tt.part), away); err != nil {
				t.Fatal(err)
			}
			if tt.replaced {
				if err := os.MkdirAll(filepath.Join(dir, "records"), 0o700); err != nil {
					t.Fatal(err)
				}
			}
			for i := 0; tt.part == "" && !reason.Is(s.Room(), "store/moved"); i++ { // its result is cached briefly
				if time.Sleep(20 * time.Millisecond); i == 100 {
					t.Fatalf("Room() = %v, want store/moved", s.Room())
				}
			}
			if err := s.Close(); err == nil {
				t.Error("Close reports no error")
			}
			if files, _ := os.ReadDir(filepath.Join(dir, "records")); len(files) > 0 {
				t.Errorf("the store wrote %v into its old place", files)
			}
			if err := os.RemoveAll(filepath.Join(dir, tt.part)); err != nil {
				t.Fatal(err)
			}
			if err := os.Rename(away, filepath.Join(dir, tt.part)); err != nil {
				t.Fatal(err)
			}
			if s = open(t, dir); s.Count() != 5 || check(s) != nil {
				t.Errorf("after reopening: %d records, %v", s.Count(), check(s))
			}
			s.Close()
		})
	}
}
