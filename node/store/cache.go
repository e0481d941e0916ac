//go:build !js

package store

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"hash"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"coop/crdt/column"
	"coop/crdt/reason"
	"coop/node/files"
)

// Each cache is a file with the value followed by a four-byte checksum. Badger
// would split a large value, sync each piece, and copy it again in compactions.

func dependsOnPositions(cache string) bool { return cache == Graph || cache == Fold }

func checksumName(cache string) string { return "cache-" + cache }

// minMappedBytes is the size from which a cache is memory-mapped instead of read
// into the heap.
const minMappedBytes = 1 << 20

// PutCache atomically replaces the named cache with the output of value, which
// may be of any size and need not check for write errors. The name must be a
// valid file name, and only one goroutine may write it. The file is not synced,
// so a power failure may lose it.
func (s *Store) PutCache(name string, value func(io.Writer)) error {
	if s.dir == "" {
		return nil
	}
	if err := s.requireSpace(openRoomBytes); err != nil {
		return err
	}
	path := s.cachePath(name)
	err := os.MkdirAll(filepath.Dir(path), 0o700)
	var seal []byte
	if err == nil {
		seal, err = s.writeCache(path+".new", value)
	}
	if err == nil && dependsOnPositions(name) {
		err = s.SetSmall(checksumName(name), seal)
	}
	if err == nil {
		err = os.Rename(path+".new", path)
	}
	if err != nil {
		_ = os.Remove(path + ".new")
	}
	if reason.Is(err, Full) {
		return err
	}
	return classify(s.dir, err)
}

func (s *Store) writeCache(path string, value func(io.Writer)) (seal []byte, err error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	sum := crc32.New(castagnoli)
	w := bufio.NewWriterSize(io.MultiWriter(sum, reserveWriter{s, f}), 64<<10)
	value(w)
	if err = w.Flush(); err == nil {
		seal = checksumBytes(sum)
		_, err = f.Write(seal)
	}
	return seal, cmp.Or(err, f.Close())
}

// A reserveWriter writes to a file, but fails rather than use the space reserved
// for records.
type reserveWriter struct {
	store *Store
	file  *os.File
}

func (w reserveWriter) Write(b []byte) (int, error) {
	if err := w.store.requireSpace(openRoomBytes + uint64(len(b))); err != nil {
		return 0, err
	}
	return w.file.Write(b)
}

// Cache returns the named cache, or nil if it is missing or damaged. The result
// is 8-byte aligned and must not be modified. A large cache is memory-mapped, so
// only the parts in use take memory. It stays valid, and occupies the disk,
// until it is passed to [Release].
func (s *Store) Cache(name string) []byte {
	c := s.OpenCache(name)
	if c.file != nil {
		c.file.Close()
	}
	return c.Bytes
}

// A Sealed is a cache together with its checksum, so that it can be checked
// again while it is in use. The zero value is a missing cache.
type Sealed struct {
	Bytes []byte // as returned by [Store.Cache]

	seal []byte
	file *os.File // the file that Bytes maps, or nil if they are in the heap
}

// OpenCache is like [Store.Cache]. The caller must call [Sealed.Release].
func (s *Store) OpenCache(name string) (c Sealed) {
	f, err := os.Open(s.cachePath(name))
	if err != nil {
		return Sealed{}
	}
	defer func() {
		if c.file == nil {
			f.Close()
		}
	}()
	n, err := f.Seek(-crc32.Size, io.SeekEnd)
	if err != nil {
		return Sealed{}
	}
	seal := make([]byte, crc32.Size)
	if _, err := io.ReadFull(f, seal); err != nil {
		return Sealed{}
	}
	if kept, _ := s.Small(checksumName(name)); dependsOnPositions(name) && !bytes.Equal(kept, seal) {
		return Sealed{}
	}
	if !hasChecksum(f, n, seal) {
		return Sealed{}
	}
	if n >= minMappedBytes {
		if b, err := files.Map(f, int(n)); err == nil {
			return Sealed{b, seal, f}
		}
	}
	b := make([]byte, n)
	if _, err := f.ReadAt(b, 0); err != nil {
		return Sealed{}
	}
	return Sealed{b, seal, nil}
}

// Pages returns nil, because a cache that can be mapped needs no bulk.
func (Sealed) Pages() column.Pages { return nil }

// Intact reports whether c still matches its checksum. A mapped cache changes
// with its file. Intact reads the file, so it cannot fault if that was truncated.
func (c Sealed) Intact() bool {
	if c.file != nil {
		return hasChecksum(c.file, int64(len(c.Bytes)), c.seal)
	}
	return c.seal == nil || hasChecksum(bytes.NewReader(c.Bytes), int64(len(c.Bytes)), c.seal)
}

// Truncated reports whether reading c would fault. Unlike [Sealed.Intact], it
// costs almost nothing.
func (c Sealed) Truncated() bool {
	if c.file == nil {
		return false
	}
	size, err := c.file.Seek(0, io.SeekEnd)
	return err == nil && size < int64(len(c.Bytes))
}

// Release frees c, which must not be used afterwards.
func (c Sealed) Release() {
	if c.file != nil {
		Release(c.Bytes)
		c.file.Close()
	}
}

// hasChecksum reports whether r starts with n bytes whose checksum is seal.
func hasChecksum(r io.ReaderAt, n int64, seal []byte) bool {
	sum := crc32.New(castagnoli)
	read, err := io.CopyBuffer(sum, io.NewSectionReader(r, 0, n), make([]byte, min(n+1, 256<<10)))
	return err == nil && read == n && bytes.Equal(seal, checksumBytes(sum))
}

// Release frees a result of [Store.Cache], which must not be read afterwards.
func Release(cache []byte) { files.Unmap(cache) }

// DeleteCache durably deletes the named cache, if it exists.
func (s *Store) DeleteCache(name string) error {
	if s.dir == "" {
		return nil
	}
	err := os.Remove(s.cachePath(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return classify(s.dir, cmp.Or(err, files.SyncDir(filepath.Join(s.dir, cacheDir))))
}

func (s *Store) cachePath(name string) string { return filepath.Join(s.dir, cacheDir, name) }

// checksumBytes encodes sum. The result is never all zeros, which a power
// failure can leave behind.
func checksumBytes(sum hash.Hash32) []byte { return binary.BigEndian.AppendUint32(nil, sum.Sum32()|1) }
