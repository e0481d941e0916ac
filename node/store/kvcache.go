package store

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"path"
	"strings"

	"coop/crdt/column"
	"coop/node/store/kv"
	"coop/node/store/pagefile"
)

// cachePartBytes is the size of the pieces in which a cache is gathered. One growing
// buffer would take several times the memory, which WebAssembly never returns.
const cachePartBytes = 256 << 10

// A partWriter gathers its input in pieces, and computes the checksum.
type partWriter struct {
	parts [][]byte
	sum   uint32
}

func (w *partWriter) Write(b []byte) (int, error) {
	for rest := b; len(rest) > 0; {
		if len(w.parts) == 0 || len(w.parts[len(w.parts)-1]) == cachePartBytes {
			w.parts = append(w.parts, make([]byte, 0, cachePartBytes))
		}
		last := &w.parts[len(w.parts)-1]
		n := min(len(rest), cachePartBytes-len(*last))
		*last = append(*last, rest[:n]...)
		rest = rest[n:]
	}
	w.sum = crc32.Update(w.sum, castagnoli, b)
	return len(b), nil
}

// A cacheWriter gathers the head of a cache, and creates a file for the bulk when that is needed.
type cacheWriter struct {
	partWriter
	dir  *pagefile.Dir // nil once it was asked for a file, or if there is none
	bulk *pagefile.Writer
}

// Bulk implements [column.PagedWriter]. Some browsers have no files, for example in a private window.
func (w *cacheWriter) Bulk() column.Bulk {
	if w.dir != nil {
		w.bulk, _ = w.dir.Create()
		w.dir = nil
	}
	if w.bulk == nil {
		return nil
	}
	return w.bulk
}

// fill calls value, and returns the bulk if there is one.
func (w *cacheWriter) fill(value func(io.Writer)) (bulk *pagefile.File, err error) {
	defer func() {
		if bulk == nil && w.bulk != nil {
			w.bulk.Discard()
		}
	}()
	if err := pagefile.Catch(func() { value(w) }); err != nil || w.bulk == nil {
		return nil, err
	}
	return w.bulk.Finish()
}

// bulkSuffix follows the name of a cache in that of the file with its bulk's [pagefile.File.Ticket].
const bulkSuffix = ".bulk"

func cacheFile(name string) string { return path.Join(kvCacheDir, name) }

// PutCache never uses the reserve. If it fails, the previous cache remains.
func (s *kvStore) PutCache(name string, value func(io.Writer)) error {
	if err := s.Room(); err != nil {
		return err
	}
	w := cacheWriter{dir: s.pageFiles}
	bulk, err := w.fill(value)
	if errors.Is(err, pagefile.ErrFull) {
		return errQuotaFull
	} else if err != nil {
		return s.classify(err)
	}
	head := kv.Change{Key: s.path(cacheFile(name)), Parts: append(w.parts, binary.BigEndian.AppendUint32(nil, w.sum))}
	ticket := s.remove(cacheFile(name + bulkSuffix))
	if bulk != nil {
		ticket = s.set(cacheFile(name+bulkSuffix), bulk.Ticket())
	}
	if err := s.fs.Write(head, ticket); err != nil {
		bulk.Release()
		return s.classify(err)
	}
	s.setBulk(name, bulk)
	return nil
}

// Cache returns a cache that has no bulk, or the head of another.
func (s *kvStore) Cache(name string) []byte {
	b, _ := s.readFile(cacheFile(name)) // an unreadable cache counts as missing
	n := len(b) - crc32.Size
	if n < 0 || binary.BigEndian.Uint32(b[n:]) != crc32.Checksum(b[:n], castagnoli) {
		return nil
	}
	return b[:n]
}

func (s *kvStore) DeleteCache(name string) error {
	if err := s.fs.Write(s.remove(cacheFile(name)), s.remove(cacheFile(name+bulkSuffix))); err != nil {
		return s.classify(err)
	}
	s.setBulk(name, nil)
	return nil
}

// openBulks opens the bulks of the stored caches, and removes all other files from disk.
func (s *kvStore) openBulks(disk pagefile.Disk) {
	s.bulks = map[string]*pagefile.File{}
	if disk == nil {
		return
	}
	s.pageFiles = pagefile.NewDir(disk)
	files, _ := s.fs.ReadDir(s.path(kvCacheDir)) // it may not exist
	for _, file := range files {
		if name, ok := strings.CutSuffix(file, bulkSuffix); ok && s.exists(cacheFile(name)) {
			ticket, _ := s.readFile(cacheFile(file))
			s.bulks[name], _ = s.pageFiles.Open(ticket) // without it, the cache counts as missing
		}
	}
	s.pageFiles.RemoveUnused()
}

// setBulk notes the bulk of the stored cache, which may be nil, and releases the previous one.
func (s *kvStore) setBulk(name string, bulk *pagefile.File) {
	s.caching.Lock()
	defer s.caching.Unlock()
	s.bulks[name].Release()
	s.bulks[name] = bulk
}

// A kvCache is a cache that is in use. Its head is in the heap, where it cannot change once its checksum has been
// verified. Its bulk stays readable until it is released, even if the cache is deleted. The zero value is a missing
// cache.
type kvCache struct {
	Bytes []byte // the head
	bulk  *pagefile.File
}

// OpenCache returns the named cache. The caller must release it.
func (s *kvStore) OpenCache(name string) kvCache {
	s.caching.Lock()
	defer s.caching.Unlock()
	bulk := s.bulks[name]
	if !s.exists(cacheFile(name + bulkSuffix)) {
		return kvCache{Bytes: s.Cache(name)}
	}
	if bulk == nil || bulk.Damaged() {
		return kvCache{}
	}
	bulk.Retain()
	return kvCache{s.Cache(name), bulk}
}

// Pages returns the bulk, or nil if there is none.
func (c kvCache) Pages() column.Pages {
	if c.bulk == nil {
		return nil
	}
	return c.bulk
}

// Intact reports whether every read so far has matched its checksum.
func (c kvCache) Intact() bool { return c.bulk == nil || !c.bulk.Damaged() }

// Truncated reports whether reading c may panic.
func (c kvCache) Truncated() bool { return !c.Intact() }

// Release frees c, which must not be used afterwards.
func (c kvCache) Release() { c.bulk.Release() }
