package keys_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/keys"
)

func id(n int) record.ID { return record.ID{byte(n), byte(n >> 8), 1} }

// upTo simulates a store that holds the device's first n records.
func upTo(n int) func(record.ID) bool {
	return func(want record.ID) bool {
		for i := range n {
			if id(i+1) == want {
				return true
			}
		}
		return false
	}
}

func wantVerdict(t *testing.T, d *keys.DataDir, held int, want keys.Verdict) {
	t.Helper()
	if got, _ := d.CheckMarker(upTo(held)); got != want {
		t.Errorf("with %d records held the verdict is %d, want %d", held, got, want)
	}
}

// markedAt returns a closed data directory whose device has signed the given
// number of records.
func markedAt(t *testing.T, seq int) (dir string) {
	t.Helper()
	dir = filled(t)
	d := open(t, dir)
	if err := errors.Join(d.Mark(uint64(seq), id(seq)), d.Close()); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestMarkerDetectsStoreThatIsBehind(t *testing.T) {
	dir := t.TempDir()
	d := open(t, dir)
	wantVerdict(t, d, 0, keys.MarkerOK)
	if _, ok := d.Marked(); ok {
		t.Error("a new home is marked")
	}
	d.Create(secrets())
	for _, seq := range []int{1, 2, 9, 5} { // 5 comes back from a peer
		if err := d.Mark(uint64(seq), id(seq)); err != nil {
			t.Fatal(err)
		}
	}
	for range 2 {
		if m, ok := d.Marked(); !ok || m.Seq != 9 || m.ID != id(9) {
			t.Errorf("marker is %v, %v, want record 9", m, ok)
		}
		wantVerdict(t, d, 9, keys.MarkerOK)
		wantVerdict(t, d, 12, keys.MarkerOK) // a crash between store and marker
		wantVerdict(t, d, 8, keys.MarkerBehind)
		wantVerdict(t, d, 0, keys.MarkerBehind)
		d.Close()
		d = open(t, dir)
	}
	// The records are back, so the node continues.
	if err := d.Mark(10, id(10)); err != nil {
		t.Fatal(err)
	}
	wantVerdict(t, d, 10, keys.MarkerOK)
	wantVerdict(t, d, 9, keys.MarkerBehind)
}

// TestCopiedDirectoryIsDetected copies a whole data directory, including the marker, as a file
// backup does.
func TestCopiedDirectoryIsDetected(t *testing.T) {
	dir, copied := markedAt(t, 9), t.TempDir()
	for _, name := range []string{"secrets", "marker"} {
		b, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(copied, name), b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	d := open(t, dir)
	wantVerdict(t, d, 9, keys.MarkerOK)
	d.Close()
	d = open(t, copied)
	wantVerdict(t, d, 9, keys.MarkerMoved)
	wantVerdict(t, d, 8, keys.MarkerMoved)
	d.Mark(8, id(8)) // peers return the missing records one by one
	wantVerdict(t, d, 9, keys.MarkerMoved)
	d.Mark(9, id(9))
	wantVerdict(t, d, 9, keys.MarkerOK)
	d.Close()
	moved := filepath.Join(t.TempDir(), "home")
	if err := os.Rename(copied, moved); err != nil {
		t.Fatal(err)
	}
	wantVerdict(t, open(t, moved), 9, keys.MarkerOK)
	wantVerdict(t, open(t, dir), 9, keys.MarkerMoved) // the copy has since signed on this machine
}

// TestRolledBackMarkerIsDetected restores an old marker in place, as a rollback of the disk
// does.
func TestRolledBackMarkerIsDetected(t *testing.T) {
	dir := markedAt(t, 8)
	path := filepath.Join(dir, "marker")
	before, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	d := open(t, dir)
	d.Mark(9, id(9))
	d.Close()
	if err := os.WriteFile(path, before, 0o600); err != nil {
		t.Fatal(err)
	}
	d = open(t, dir)
	wantVerdict(t, d, 8, keys.MarkerBehind)
	if _, last := d.CheckMarker(upTo(8)); last != 9 {
		t.Errorf("the last record it signed is %d, want 9", last)
	}
	d.Close()
	run := filepath.Join(os.Getenv("XDG_RUNTIME_DIR"), "coop")
	if err := os.RemoveAll(run); err != nil { // simulates a reboot
		t.Fatal(err)
	}
	d = open(t, dir)
	wantVerdict(t, d, 7, keys.MarkerBehind)
	wantVerdict(t, d, 8, keys.MarkerUnasked)
	d.Mark(8, id(8))
	wantVerdict(t, d, 8, keys.MarkerOK)
	d.Close()

	// A directory that other users can access is not used for the witness.
	if err := os.Chmod(run, 0o755); err != nil {
		t.Fatal(err)
	}
	d = open(t, dir)
	wantVerdict(t, d, 8, keys.MarkerUnasked)
	os.RemoveAll(run)
}

// TestDirectoryRestoredInPlaceIsDetected restores a data directory at its old path, where the new marker
// may reuse the old one's inode.
func TestDirectoryRestoredInPlaceIsDetected(t *testing.T) {
	dir := markedAt(t, 9)
	for range 20 { // the first attempt usually succeeds
		path := filepath.Join(dir, "marker")
		b, err := os.ReadFile(path)
		if err == nil {
			err = errors.Join(os.Remove(path), os.WriteFile(path, b, 0o600))
		}
		if err != nil {
			t.Fatal(err)
		}
		d := open(t, dir)
		wantVerdict(t, d, 9, keys.MarkerMoved)
		d.Close()
	}
}

func TestDamagedMarkerIsDistrusted(t *testing.T) {
	tier.Long(t)
	dir := markedAt(t, 9)
	path := filepath.Join(dir, "marker")
	whole, _ := os.ReadFile(path)
	for i := range whole {
		changed := append(append([]byte{}, whole[:i]...), whole[i]^0x10)
		for _, b := range [][]byte{whole[:i], append(changed, whole[i+1:]...)} {
			if err := os.WriteFile(path, b, 0o600); err != nil {
				t.Fatal(err)
			}
			d := open(t, dir)
			if m, ok := d.Marked(); ok {
				t.Fatalf("damaged at %d it reads %v", i, m)
			}
			wantVerdict(t, d, 9, keys.MarkerMoved)
			d.Close()
		}
	}
	d := open(t, dir)
	d.Mark(3, id(3))
	wantVerdict(t, d, 3, keys.MarkerOK)
}

func BenchmarkMark(b *testing.B) {
	d := open(b, b.TempDir())
	for i := 0; b.Loop(); i++ {
		if err := d.Mark(uint64(i), id(i)); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkRoot(b *testing.B) {
	p := keys.NewPhrase()
	for b.Loop() {
		p.Root()
	}
}
