package store_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"coop/crdt/reason"
	"coop/node/store"
)

// TestFormatIsRecorded checks that a store opens with or without a format file,
// and has one afterwards.
func TestFormatIsRecorded(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "format")
	for range 2 {
		s, err := store.Open(dir)
		if err != nil {
			t.Fatal(err)
		}
		s.Close()
		if b, err := os.ReadFile(path); string(b) != "coop/store 1\n" {
			t.Fatalf("the format file holds %q, %v", b, err)
		}
		os.Remove(path)
	}
}

// TestOtherFormatIsNamedAndUntouched checks that a store of a later or unknown version is named as
// such and left untouched.
func TestOtherFormatIsNamedAndUntouched(t *testing.T) {
	for contents, want := range map[string]string{"coop/store 2\n": store.OtherVersion, "": "format/damaged"} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "format"), []byte(contents), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := store.Open(dir); !reason.Is(err, want) {
			t.Errorf("Open: %v, want %s", err, want)
		}
		if _, err := store.OpenFixed(dir, errors.New("read-only")); !reason.Is(err, want) {
			t.Errorf("OpenFixed: %v, want %s", err, want)
		}
		if entries, _ := os.ReadDir(dir); len(entries) != 1 {
			t.Errorf("the directory now holds %v", entries)
		}
	}
}
