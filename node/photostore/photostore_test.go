package photostore_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"coop/crdt/blob"
	"coop/crdt/record"
	"coop/node/photostore"
)

func open(t *testing.T, dir string) *photostore.Store {
	t.Helper()
	s, err := photostore.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestPhotosSurviveRestart checks that added and received photos survive a restart, are stored
// once, and can be deleted.
func TestPhotosSurviveRestart(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "photos")
	s := open(t, dir)
	own, came, both := []byte("own"), []byte("came"), bytes.Repeat([]byte("both"), 30_000)
	if _, err := s.Add(own); err != nil {
		t.Fatal(err)
	}
	for _, b := range [][]byte{came, own, both} {
		if err := s.Keep(b); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.Add(both); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		for _, b := range [][]byte{own, came, both} {
			if id := blob.Name(b); !s.Has(id) || !bytes.Equal(s.Read(id), b) {
				t.Errorf("%.4s is not there", b)
			}
		}
		if others := s.Others(); len(others) != 1 || others[0].ID != blob.Name(came) || others[0].Len != 4 {
			t.Errorf("of others are %+v", others)
		}
		s = open(t, dir)
	}
	s.Drop(blob.Name(came))
	if s.Has(blob.Name(came)) || open(t, dir).Has(blob.Name(came)) || s.Read(record.ID{1}) != nil {
		t.Error("what was deleted is there")
	}
}

// TestDamagedPhotoIsNeverReturned checks that a half-written file is ignored and a modified one is
// never returned.
func TestDamagedPhotoIsNeverReturned(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	id, err := s.Add([]byte("a loaf"))
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range [][]byte{[]byte("a goat"), {}, bytes.Repeat([]byte{1}, blob.MaxLen+1)} {
		if err := os.WriteFile(filepath.Join(dir, "own", id.String()), b, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, ".half-1"), []byte("half"), 0o600); err != nil {
			t.Fatal(err)
		}
		s = open(t, dir)
		if got := s.Read(id); got != nil || s.Has(id) {
			t.Errorf("%.6q is shown for it", got)
		}
	}
	files, _ := os.ReadDir(dir)
	if slices.ContainsFunc(files, func(f os.DirEntry) bool { return f.Name() == ".half-1" }) {
		t.Error("what a crash left stays")
	}
	if _, err := s.Add([]byte("a loaf")); err != nil || string(s.Read(id)) != "a loaf" {
		t.Errorf("it cannot be added again: %v", err)
	}
}

// TestPhotoStaysReadableWhileAdded checks that a received photo stays readable while the user
// adds the same one.
func TestPhotoStaysReadableWhileAdded(t *testing.T) {
	s := open(t, t.TempDir())
	for n := range 200 {
		b := []byte{byte(n)}
		if err := s.Keep(b); err != nil {
			t.Fatal(err)
		}
		added := make(chan error)
		go func() {
			_, err := s.Add(b)
			added <- err
		}()
		for range 5 {
			if !bytes.Equal(s.Read(blob.Name(b)), b) {
				t.Fatalf("photo %d is gone", n)
			}
		}
		if err := <-added; err != nil || s.Read(blob.Name(b)) == nil {
			t.Fatalf("photo %d: %v", n, err)
		}
	}
}
