package store_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/store"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A volatileDisk remembers what each file held when it was last synced, so that
// everything else can be discarded.
type volatileDisk struct {
	t      *testing.T
	dir    string
	files  []syncedFile
	random *rand.Rand
}

type syncedFile struct {
	info     os.FileInfo
	contents []byte
}

func (d *volatileDisk) synced(path string) {
	f, err := os.Open(path)
	must(d.t, err)
	d.t.Cleanup(func() { f.Close() }) // an open file's inode is not reused
	info, err := f.Stat()
	must(d.t, err)
	b, err := os.ReadFile(path)
	must(d.t, err)
	d.files = slices.DeleteFunc(d.files, func(was syncedFile) bool { return os.SameFile(was.info, info) })
	d.files = append(d.files, syncedFile{info, b})
}

// cutPower returns a copy of the directory as a power failure might leave it.
// Deletions and Badger's manifest have reached the disk, which is the worst
// case. Of the other unsynced data, none or only garbage has.
func (d *volatileDisk) cutPower() string {
	to := d.t.TempDir()
	walk(d.t, d.dir, func(rel, path string) {
		info, err := os.Stat(path)
		if err != nil {
			return // Badger has just deleted it
		}
		b := make([]byte, min(info.Size(), 4096))
		switch i := slices.IndexFunc(d.files, func(f syncedFile) bool { return os.SameFile(f.info, info) }); {
		case slices.Contains([]string{"MANIFEST", "format", "count"}, info.Name()):
			b, _ = os.ReadFile(path)
		case i >= 0:
			b = d.files[i].contents
			if info.Name() == "JOURNAL" { // a write was under way
				b = slices.Concat(b, store.EncodeFrame(fill("torn", 0, 100))[:d.random.IntN(100)])
			}
		case d.random.IntN(3) == 0:
			return
		case d.random.IntN(2) == 0:
			b = fill("garbage", 0, len(b))
		}
		must(d.t, os.MkdirAll(filepath.Dir(filepath.Join(to, rel)), 0o700))
		must(d.t, os.WriteFile(filepath.Join(to, rel), b, 0o600))
	})
	return to
}

// TestJournalSurvivesPowerCuts discards unsynced data around the syncs of a
// store that appends, compacts, scrubs and restarts.
func TestJournalSurvivesPowerCuts(t *testing.T) {
	tier.Long(t)
	disk := &volatileDisk{t: t, dir: t.TempDir(), random: rand.New(rand.NewPCG(1, 2))}
	acknowledged, cutting, cuts, undone := 0, true, 0, 0
	cut := func(when string) {
		if !cutting {
			return
		}
		cuts++
		dir := disk.cutPower()
		defer os.RemoveAll(dir)
		s, err := store.OpenJournaled(dir, nil)
		if err != nil {
			t.Fatalf("%s: %v", when, err)
		}
		defer s.Close()
		value, _ := s.Small("count")
		if err := check(s); err != nil || s.Count() < acknowledged || s.Count() > 0 && string(value) != fmt.Sprint(s.Count()) {
			t.Fatalf("%s: %d of %d records, value %q, %v", when, s.Count(), acknowledged, value, err)
		}
	}
	synced := func(path string) {
		name := strings.TrimPrefix(path, disk.dir)
		if strings.HasSuffix(name, ".sst") && !strings.Contains(name, "undo") {
			cut("before the sync of " + name)
		}
		if disk.synced(path); strings.Contains(name, "undo") {
			undone++
		} else if strings.HasSuffix(name, "JOURNAL") {
			cut("after the sync of " + name)
		}
	}
	var s *store.Store
	for round := range 17 { // the last one finds enough tables for a compaction
		var err error
		cutting = round < 2 || round == 16
		s, err = store.OpenJournaled(disk.dir, synced)
		must(t, err)
		for range 2 {
			n := s.Count() + 4
			must(t, s.Append(numberedUpTo(n)[s.Count():], store.Small{Name: "count", Value: fmt.Append(nil, n)}))
			acknowledged = n
			cut("after an append")
		}
		if round < 16 {
			must(t, s.Close())
			cut("after closing")
		}
	}
	defer s.Close()
	if undone < 16 {
		t.Fatalf("%d tables were saved before a compaction, want 16", undone)
	}

	// Position 3 is header-only already, so erasing it again changes no record.
	undone, cutting = 0, true
	must(t, s.Replace([]int{3}, []*record.Record{numbered(3)}))
	must(t, s.Scrub())
	cut("after a scrub")
	t.Logf("%d power cuts", cuts)
	if cutting = false; undone == 0 {
		t.Error("no table was saved before the scrub")
	}
}

// TestPowerCutWithoutJournalLosesRecords shows that the simulated power cut does lose what
// only Badger has written.
func TestPowerCutWithoutJournalLosesRecords(t *testing.T) {
	disk := &volatileDisk{t: t, dir: t.TempDir(), random: rand.New(rand.NewPCG(1, 2))}
	s, err := store.OpenJournaled(disk.dir, disk.synced)
	must(t, err)
	defer s.Close()
	appendAll(t, s, numberedUpTo(10), 5)
	dir := disk.cutPower()
	must(t, os.Remove(filepath.Join(dir, "records", "JOURNAL")))
	if lost, err := store.Open(dir); err == nil {
		t.Errorf("the store opens with %d records", lost.Count())
		lost.Close()
	}
}

// TestJournalStaysSmall also checks that an erased body leaves the journal, and
// that a closed store has none, so that any release can open it.
func TestJournalStaysSmall(t *testing.T) {
	tier.Long(t)
	dir := t.TempDir()
	s, err := store.OpenJournaled(dir, nil)
	must(t, err)
	defer s.Close()
	all, journal := numberedUpTo(3000), filepath.Join(dir, "records", "JOURNAL") // 11 MB
	appendAll(t, s, all, 100)
	if info, err := os.Stat(journal); err != nil || info.Size() > 8<<20 {
		t.Errorf("the journal: %v, %v", info, err)
	}
	last := len(all) - 1
	must(t, s.Replace([]int{last}, []*record.Record{all[last].Erase()}))
	must(t, s.Scrub())
	walk(t, dir, func(rel, path string) {
		if b, _ := os.ReadFile(path); bytes.Contains(b, all[last].Body) {
			t.Errorf("the erased body is in %s", rel)
		}
	})
	must(t, s.Replace([]int{last}, all[last:]))
	must(t, s.Close())
	if _, err := os.Stat(journal); err == nil {
		t.Error("a closed store has a journal")
	}
	plain := open(t, dir)
	defer plain.Close()
	if must(t, check(plain)); plain.Count() != len(all) {
		t.Errorf("%d records, want %d", plain.Count(), len(all))
	}
}

// FuzzJournalFrames checks that whatever follows complete frames cannot hide or
// alter them, and that only intact frames are returned.
func FuzzJournalFrames(f *testing.F) {
	f.Add([]byte("changes"), []byte{})
	f.Add([]byte{}, make([]byte, 64))
	f.Add([]byte("a"), []byte{255, 255, 255, 255, 0, 0, 0, 1})
	f.Fuzz(func(t *testing.T, payload, tail []byte) {
		file := append(store.EncodeFrame(payload), tail...)
		frames := store.DecodeFrames(file)
		var again []byte
		for _, p := range frames {
			again = append(again, store.EncodeFrame(p)...)
		}
		if len(frames) == 0 || !bytes.Equal(frames[0], payload) || !bytes.HasPrefix(file, again) {
			t.Errorf("%x has the frames %x", file, frames)
		}
	})
}
