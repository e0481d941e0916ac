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
	a, err := photostore.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// TestPhotosSurviveRestart checks that added and received photos survive a restart, are stored
// once, and can be deleted.
func TestPhotosSurviveRestart(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "photos")
	a := open(t, dir)
	own, came, both := []byte("own"), []byte("came"), bytes.Repeat([]byte("both"), 30_000)
	if _, err := a.Add(own); err != nil {
		t.Fatal(err)
	}
	for _, b := range [][]byte{came, own, both} {
		if err := a.Keep(b); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := a.Add(both); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		for _, b := range [][]byte{own, came, both} {
			if id := blob.Name(b); !a.Has(id) || !bytes.Equal(a.Read(id), b) {
				t.Errorf("%.4s is not there", b)
			}
		}
		if others := a.Others(); len(others) != 1 || others[0].ID != blob.Name(came) || others[0].Len != 4 {
			t.Errorf("of others are %+v", others)
		}
		a = open(t, dir)
	}
	a.Drop(blob.Name(came))
	if a.Has(blob.Name(came)) || open(t, dir).Has(blob.Name(came)) || a.Read(record.ID{1}) != nil {
		t.Error("what was deleted is there")
	}
}

// TestDamagedPhotoIsNeverReturned checks that a half-written file is ignored and a modified one is
// never returned.
func TestDamagedPhotoIsNeverReturned(t *testing.T) {
	dir := t.TempDir()
	a := open(t, dir)
	id, err := a.Add([]byte("a loaf"))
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
		a = open(t, dir)
		if got := a.Read(id); got != nil || a.Has(id) {
			t.Errorf("%.6q is shown for it", got)
		}
	}
	files, _ := os.ReadDir(dir)
	if slices.ContainsFunc(files, func(f os.DirEntry) bool { return f.Name() == ".half-1" }) {
		t.Error("what a crash left stays")
	}
	if _, err := a.Add([]byte("a loaf")); err != nil || string(a.Read(id)) != "a loaf" {
		t.Errorf("it cannot be added again: %v", err)
	}
}

// TestPhotoStaysReadableWhileAdded checks that a received photo stays readable while the user
// adds the same one.
func TestPhotoStaysReadableWhileAdded(t *testing.T) {
	a := open(t, t.TempDir())
	for n := range 200 {
		b := []byte{byte(n)}
		if err := a.Keep(b); err != nil {
			t.Fatal(err)
		}
		added := make(chan error)
		go func() {
			_, err := a.Add(b)
			added <- err
		}()
		for range 5 {
			if !bytes.Equal(a.Read(blob.Name(b)), b) {
				t.Fatalf("photo %d is gone", n)
			}
		}
		if err := <-added; err != nil || a.Read(blob.Name(b)) == nil {
			t.Fatalf("photo %d: %v", n, err)
		}
	}
}
