package store

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"slices"
	"testing"

	"coop/crdt/column"
	"coop/node/store/kv"
	"coop/node/store/kvfs"
	"coop/node/store/pagefile"
)

// A memoryDisk is a [pagefile.Disk].
type memoryDisk struct {
	files    map[string][]byte
	openErr  error // if not nil, no file can be opened
	writeErr error // if not nil, no file can be written
	epoch    int   // handles from an earlier one fail
	reads    int
}

type memoryHandle struct {
	disk  *memoryDisk
	name  string
	epoch int
}

func (d *memoryDisk) Open(name string) (pagefile.Handle, error) {
	if d.openErr != nil {
		return nil, d.openErr
	}
	if d.files[name] == nil {
		d.files[name] = []byte{}
	}
	return memoryHandle{d, name, d.epoch}, nil
}

func (d *memoryDisk) Remove(name string) error {
	delete(d.files, name)
	return nil
}

func (d *memoryDisk) List() ([]string, error) { return slices.Collect(maps.Keys(d.files)), nil }

func (h memoryHandle) ReadAt(b []byte, offset int64) (int, error) {
	if h.epoch != h.disk.epoch {
		return 0, errors.New("the handle is invalid")
	}
	h.disk.reads++
	return bytes.NewReader(h.disk.files[h.name]).ReadAt(b, offset)
}

func (h memoryHandle) WriteAt(b []byte, offset int64) (int, error) {
	if h.disk.writeErr != nil {
		return 0, h.disk.writeErr
	}
	h.disk.files[h.name] = append(h.disk.files[h.name][:offset], b...)
	return len(b), nil
}

func (memoryHandle) Sync() error  { return nil }
func (memoryHandle) Close() error { return nil }

// A browser has the storage that outlasts a start.
type browser struct {
	t    *testing.T
	host *kv.Memory
	disk *memoryDisk
}

func newBrowser(t *testing.T) browser {
	return browser{t, &kv.Memory{}, &memoryDisk{files: map[string][]byte{}}}
}

func (b browser) start() *kvStore {
	b.t.Helper()
	files, err := kvfs.Open(b.host)
	mustKV(b.t, err)
	s, err := openKV(files, b.disk, "/store")
	mustKV(b.t, err)
	return s
}

func (b browser) wantFiles(n int) {
	b.t.Helper()
	if len(b.disk.files) != n {
		b.t.Fatalf("the disk has %d files, want %d", len(b.disk.files), n)
	}
}

// repeated returns a text that is long enough for a bulk, and does not end with a page.
func repeated(word string) []byte { return bytes.Repeat([]byte(word), 100_001) }

func putList(s *kvStore, list []byte) error {
	return s.PutCache(Fold, func(w io.Writer) { column.WriteList(w, column.List[byte]{Added: list}) })
}

// listIn returns what putList wrote, or nil if the cache is missing.
func listIn(c kvCache) []byte {
	list := column.ReadList[byte](&c.Bytes, c.Pages())
	return list.Of(column.Run{Len: uint32(list.Len())})
}

func wantList(t *testing.T, c kvCache, want []byte) {
	t.Helper()
	if got := listIn(c); !bytes.Equal(got, want) {
		t.Fatalf("the cache has %.20q, want %.20q", got, want)
	}
}

func TestKVBulkStaysReadableUntilReleased(t *testing.T) {
	b := newBrowser(t)
	s := b.start()
	mustKV(t, putList(s, repeated("old")))
	old := s.OpenCache(Fold)
	if len(old.Bytes) > 100 {
		t.Errorf("the head has %d bytes", len(old.Bytes))
	}
	mustKV(t, putList(s, repeated("new")))
	wantList(t, old, repeated("old"))
	b.wantFiles(2)
	old.Release()
	b.wantFiles(1)

	mustKV(t, s.Close())
	s = b.start()
	current := s.OpenCache(Fold)
	b.disk.epoch++
	wantList(t, current, repeated("new"))
	current.Release()
	mustKV(t, s.DeleteCache(Fold))
	b.wantFiles(0)
}

func TestKVBulkSurvivesCrashes(t *testing.T) {
	for steps, crashed := 0, true; crashed; steps++ {
		b := newBrowser(t)
		s := b.start()
		mustKV(t, putList(s, repeated("old")))
		s.OpenCache(Fold) // a running node keeps the old file
		crashAfter(b.host, steps)
		crashed = putList(s, repeated("new")) != nil
		b.host.Before = nil
		b.disk.files["unfinished"] = []byte{1}
		want := repeated("new")
		if crashed {
			want = repeated("old")
		}
		wantList(t, b.start().OpenCache(Fold), want)
		b.wantFiles(1)
	}
}

func TestKVCacheStaysWhenItsSuccessorExceedsTheQuota(t *testing.T) {
	b := newBrowser(t)
	s := b.start()
	mustKV(t, putList(s, repeated("old")))
	b.disk.writeErr = pagefile.ErrFull
	if err := putList(s, repeated("new")); !errors.Is(err, errQuotaFull) {
		t.Fatalf("got %v, want a full quota", err)
	}
	b.wantFiles(1)
	wantList(t, s.OpenCache(Fold), repeated("old"))
}

func TestKVCacheIsWholeInBrowserWithoutFiles(t *testing.T) {
	b := newBrowser(t)
	b.disk.openErr = errors.ErrUnsupported
	mustKV(t, putList(b.start(), repeated("all")))
	b.disk.openErr = nil
	wantList(t, b.start().OpenCache(Fold), repeated("all"))
	b.wantFiles(0)
}

func TestKVDamagedBulkIsNeverReadOrCopied(t *testing.T) {
	b := newBrowser(t)
	s := b.start()
	mustKV(t, putList(s, repeated("old")))
	c := s.OpenCache(Fold)
	for _, file := range b.disk.files {
		file[len(file)-1]++
	}
	if s.PutCache(Graph, func(w io.Writer) { w.Write(listIn(c)) }) == nil {
		t.Error("a damaged page was copied")
	}
	if c.Intact() || !c.Truncated() {
		t.Error("the damage is not reported")
	}
	wantList(t, s.OpenCache(Fold), nil)
	wantList(t, b.start().OpenCache(Fold), nil)
	b.wantFiles(0)
}

func TestKVScrubErasesBulkThatIsInUse(t *testing.T) {
	b := newBrowser(t)
	s := b.start()
	rs := kvRecords(4, 0)
	mustKV(t, s.Append(rs))
	mustKV(t, putList(s, repeated("secret")))
	c := s.OpenCache(Fold)
	mustKV(t, s.Replace([]int{0}, rs[3:]))
	mustKV(t, s.Scrub())
	if s.exists(cacheFile(Fold + bulkSuffix)) {
		t.Error("the key is still stored")
	}
	for _, file := range b.disk.files {
		if bytes.Contains(file, []byte("secret")) {
			t.Error("the bulk is not encrypted")
		}
	}
	wantList(t, c, repeated("secret"))
	c.Release()
	b.wantFiles(0)
}

func TestKVBulkIsHeldInMemoryOnlyUpToALimit(t *testing.T) {
	b := newBrowser(t)
	s := b.start()
	mustKV(t, putList(s, make([]byte, pagefile.MaxCachedBytes+column.PageBytes)))
	pages := s.OpenCache(Fold).Pages()
	last := pages.Len()/column.PageBytes - 1
	for no := range last + 1 {
		pages.Page(no)
	}
	b.disk.reads = 0
	pages.Page(last)
	if b.disk.reads != 0 {
		t.Error("the latest page was read again")
	}
	pages.Page(0)
	if b.disk.reads != 1 {
		t.Error("the earliest page is still in memory")
	}
}
