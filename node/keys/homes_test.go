package keys_test

import (
	"os"
	"path/filepath"
	"testing"

	"coop/node/keys"
)

// TestDataDirectoriesAreListedUnopened checks that data directories can be listed without
// opening them, and that a new one gets its own path.
func TestDataDirectoriesAreListedUnopened(t *testing.T) {
	folder := keys.Homes(t.TempDir())
	if all := folder.All(); len(all) != 0 {
		t.Fatalf("an empty folder has %v", all)
	}
	first := filepath.Join(string(folder), "default")
	d := open(t, first)
	if err := d.Create(secrets()); err != nil {
		t.Fatal(err)
	}
	w := d.Window()
	w.Person, w.Coop = "Ana", "Willow Street"
	if err := d.SetWindow(w); err != nil {
		t.Fatal(err)
	}
	os.Mkdir(filepath.Join(string(folder), "music"), 0o700)

	second := folder.Free()
	if second == first || filepath.Dir(second) != string(folder) {
		t.Fatalf("the next home would be %s", second)
	}
	open(t, second)
	if again := folder.Free(); again != second {
		t.Errorf("beside an empty home another would be made: %s", again)
	}
	all := folder.All()
	if len(all) != 2 || all[0].Dir != first || all[0].Empty || all[0].Window != w || !all[1].Empty {
		t.Errorf("there are %+v", all)
	}
}

// TestRemoveOnCloseSparesUnrelatedFiles checks that removal deletes the keys and no unrelated files,
// and needs the directory to be open.
func TestRemoveOnCloseSparesUnrelatedFiles(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "home")
	d := open(t, dir)
	if err := d.Create(secrets()); err != nil {
		t.Fatal(err)
	}
	outside := filepath.Join(t.TempDir(), "letter")
	os.WriteFile(outside, []byte("dear"), 0o600)
	os.MkdirAll(filepath.Join(d.StoreDir(), "records"), 0o700)
	os.Symlink(filepath.Dir(outside), filepath.Join(d.StoreDir(), "away"))
	os.Mkdir(d.PhotosDir(), 0o700)
	put(t, dir, "photo", []byte("mine"))
	if _, err := keys.Open(dir); err == nil {
		t.Fatal("the home is not locked")
	}
	d.RemoveOnClose()
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	left, err := os.ReadDir(dir)
	if err != nil || len(left) != 1 || left[0].Name() != "photo" {
		t.Errorf("%v is left, %v", left, err)
	}
	if _, err := os.Stat(outside); err != nil {
		t.Errorf("what is outside is gone: %v", err)
	}
	os.Remove(filepath.Join(dir, "photo"))
	d = open(t, dir)
	if !d.Empty() {
		t.Error("the keys are still there")
	}
	d.RemoveOnClose()
	d.Close()
	if _, err := os.Stat(dir); err == nil {
		t.Error("the empty folder is still there")
	}
}
