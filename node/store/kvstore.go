package store

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store/kv"
	"coop/node/store/kvfs"
	"coop/node/store/pagefile"
)

// The files of a [kvStore], relative to its directory.
const (
	kvCountFile      = "count"
	kvBlockFormat    = "records/%08d"
	kvSmallDir       = "small"
	kvCacheDir       = "cache"
	kvReserveFile    = "reserve"
	kvUnscrubbedFile = "unscrubbed"
)

const (
	maxCommitBytes  = 1 << 20 // of new records in one transaction
	maxCachedBlocks = 64      // about 2 MB of typical records
)

// A kvStore is the store of a browser, on a [kvfs.FS]. Its exported methods have
// the contracts of those of the native Store. It is portable so that it can be
// tested without a browser.
type kvStore struct {
	fs       *kvfs.FS
	dir      string
	count    atomic.Int64
	replaced atomic.Int64 // the number of calls of Replace and Repair
	damage   damage
	reserved atomic.Bool // whether the reserve exists; see [kvStore.Room]

	// The locks are taken in the order mu, reading.
	mu           sync.Mutex // held while writing
	broken       error      // why writes fail until the store is reopened; guarded by mu
	reserveAfter time.Time  // the earliest time to try to create the reserve; guarded by mu

	reading sync.Mutex
	blocks  *simplelru.LRU[int, *block] // recently used blocks, which are immutable; guarded by reading

	pageFiles *pagefile.Dir // nil if caches have no bulk
	caching   sync.Mutex
	bulks     map[string]*pagefile.File // of the stored caches, by name; guarded by caching
}

// openKV opens the store in dir. It writes nothing, so it works when the quota is
// used up. The bulks of its caches are all that disk holds, unless that is nil.
func openKV(files *kvfs.FS, disk pagefile.Disk, dir string) (*kvStore, error) {
	s := &kvStore{fs: files, dir: dir}
	s.blocks, _ = simplelru.NewLRU[int, *block](maxCachedBlocks, nil) // the size is valid
	b, err := s.readFile(kvCountFile)
	if err != nil {
		return nil, err
	}
	if b != nil || s.exists(blockName(0)) {
		count, err := strconv.ParseUint(string(b), 10, 31)
		if err != nil {
			return nil, damaged(dir, reason.New("file/cut", kvCountFile))
		}
		s.count.Store(int64(count))
	}
	s.reserved.Store(s.exists(kvReserveFile))
	s.openBulks(disk)
	return s, nil
}

func blockName(number int) string { return fmt.Sprintf(kvBlockFormat, number) }

func (s *kvStore) path(name string) string { return path.Join(s.dir, name) }

func (s *kvStore) exists(name string) bool {
	_, err := s.fs.Stat(s.path(name))
	return err == nil
}

// readFile returns the contents of a file, or nil if it does not exist.
func (s *kvStore) readFile(name string) ([]byte, error) {
	b, err := s.fs.ReadFile(s.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return b, s.classify(err)
}

func (s *kvStore) set(name string, value []byte) kv.Change { return kv.Set(s.path(name), value) }
func (s *kvStore) remove(name string) kv.Change            { return kv.Change{Key: s.path(name)} }

// classify maps an error of the file system to a reason code.
func (s *kvStore) classify(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, kv.ErrFull):
		return errQuotaFull
	}
	return reason.New(failed, s.dir, err)
}

func (s *kvStore) Count() int { return int(s.count.Load()) }

// Close waits for a write in progress, and refuses further ones.
func (s *kvStore) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.broken = s.classify(fs.ErrClosed)
	if s.pageFiles != nil {
		s.pageFiles.Close()
	}
	return nil
}

func (s *kvStore) Append(rs []*record.Record, with ...Small) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(rs) > 0 {
		n := fitCommit(rs)
		from := s.Count()
		changes := []kv.Change{s.set(kvCountFile, strconv.AppendInt(nil, int64(from+n), 10))}
		for _, v := range with {
			if n == len(rs) {
				changes = append(changes, s.set(path.Join(kvSmallDir, v.Name), v.Value))
			}
		}
		if err := s.put(span(from, from+n), rs[:n], changes); err != nil {
			return err
		}
		s.count.Add(int64(n))
		rs = rs[n:]
	}
	return nil
}

// fitCommit returns how many of rs go into one transaction.
func fitCommit(rs []*record.Record) int {
	size := 0
	for i, r := range rs {
		size += len(r.Sig) + len(r.Raw) + len(r.Body)
		if i > 0 && size > maxCommitBytes {
			return i
		}
	}
	return len(rs)
}

// put stores rs at positions in one transaction with changes. The caller holds mu.
func (s *kvStore) put(positions []int, rs []*record.Record, changes []kv.Change) error {
	edited := map[int]*block{}
	for i, pos := range positions {
		number := pos / blockRecords
		if edited[number] == nil {
			old, err := s.block(number)
			if err != nil {
				return err
			}
			edited[number] = new(*old)
		}
		edited[number][pos%blockRecords] = encodeEntry(pos, rs[i])
	}
	for number, entries := range edited {
		changes = append(changes, s.set(blockName(number), entries.encode()))
	}
	if err := s.commit(changes...); err != nil {
		return err
	}
	s.reading.Lock()
	defer s.reading.Unlock()
	for number, entries := range edited {
		s.blocks.Add(number, entries)
	}
	return nil
}

// commit makes changes durable, using the reserve if necessary. After a failure
// whose outcome is unknown, it refuses further writes. The caller holds mu.
func (s *kvStore) commit(changes ...kv.Change) error {
	if s.broken != nil {
		return s.broken
	}
	err := s.fs.Write(changes...)
	if errors.Is(err, kv.ErrFull) {
		err = s.writeFromReserve(changes)
	}
	if err != nil && !errors.Is(err, kv.ErrFull) {
		s.broken = reason.New("store/stopped", s.classify(err))
		return s.broken
	}
	return s.classify(err)
}

// block returns the block with a number, which the caller must not modify.
func (s *kvStore) block(number int) (*block, error) {
	s.reading.Lock()
	defer s.reading.Unlock()
	if entries, ok := s.blocks.Get(number); ok {
		return entries, nil
	}
	b, err := s.readFile(blockName(number))
	if err != nil {
		return nil, err
	}
	entries := decodeBlock(b)
	s.blocks.Add(number, entries)
	return entries, nil
}

func (s *kvStore) Read(positions []int, fn func(pos int, r Raw) error) error {
	for _, pos := range positions {
		if pos < 0 || pos >= s.Count() {
			return fmt.Errorf("position %d is not in a store of %d records", pos, s.Count())
		}
		entries, err := s.block(pos / blockRecords)
		if err != nil {
			return err
		}
		r, ok := decodeEntry(pos, entries[pos%blockRecords])
		if !ok {
			s.noteDamage(pos)
			return damaged(s.dir, reason.New("store/no-record", pos, s.Count()))
		}
		if err := fn(pos, r); err != nil {
			return err
		}
	}
	return nil
}

func (s *kvStore) SetSmall(name string, value []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.commit(s.set(path.Join(kvSmallDir, name), value))
}

func (s *kvStore) Small(name string) ([]byte, error) {
	b, err := s.readFile(path.Join(kvSmallDir, name))
	if len(b) == 0 { // Badger does not tell an empty value from none either
		return nil, err
	}
	return b, nil
}
