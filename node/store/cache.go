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

	"coop/crdt/reason"
	"coop/node/files"
)

// A cache is a file of its own: the value, then four bytes of checksum. Badger
// would cut it in pieces, sync each, and copy it about later.

// The caches that say what the records at some positions are. The checksum of each is also kept with the records: so a
// cache counts only beside those for which it was written, whatever was put back. Replace deletes the graph.
const (
	Graph = "graph"
	Fold  = "fold"
)

func ofRecords(cache string) bool { return cache == Graph || cache == Fold }

func sealName(cache string) string { return "cache-" + cache }

// mapFrom is the length of a cache, in bytes, from which on it is not read into the heap.
const mapFrom = 1 << 20

// PutCache replaces a cache as a whole, however large, by what a function writes. That need not look at errors. The
// name is a file name; one goroutine writes it. The file is not synced: after a power cut there may be none.
func (s *Store) PutCache(name string, value func(io.Writer)) error {
	if s.dir == "" {
		return nil
	}
	if err := s.room(openRoomBytes); err != nil {
		return err
	}
	path := s.cachePath(name)
	err := os.MkdirAll(filepath.Dir(path), 0o700)
	var seal []byte
	if err == nil {
		seal, err = s.writeCache(path+".new", value)
	}
	if err == nil && ofRecords(name) {
		err = s.SetSmall(sealName(name), seal)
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
	return explain(s.dir, err)
}

func (s *Store) writeCache(path string, value func(io.Writer)) (seal []byte, err error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	sum := crc32.New(castagnoli)
	w := bufio.NewWriterSize(io.MultiWriter(sum, sparing{s, f}), 64<<10)
	value(w)
	if err = w.Flush(); err == nil {
		seal = sealOf(sum)
		_, err = f.Write(seal)
	}
	return seal, cmp.Or(err, f.Close())
}

// sparing writes to a file, but never the room that records need.
type sparing struct {
	store *Store
	file  *os.File
}

func (w sparing) Write(b []byte) (int, error) {
	if err := w.store.room(openRoomBytes + uint64(len(b))); err != nil {
		return 0, err
	}
	return w.file.Write(b)
}

// Cache returns a cache, nil if there is none or it is damaged. It must not be changed, and begins at a multiple of 8.
// Of a large one only what is looked at takes memory. It stays valid, and on the disk, until Release.
func (s *Store) Cache(name string) []byte {
	f, err := os.Open(s.cachePath(name))
	if err != nil {
		return nil
	}
	defer f.Close()
	n, err := f.Seek(-crc32.Size, io.SeekEnd)
	if err != nil {
		return nil
	}
	sum, seal := crc32.New(castagnoli), make([]byte, crc32.Size)
	_, unread := io.CopyBuffer(sum, io.NewSectionReader(f, 0, n), make([]byte, min(n+1, 256<<10)))
	if _, err := io.ReadFull(f, seal); err != nil || unread != nil || !bytes.Equal(seal, sealOf(sum)) {
		return nil
	}
	if kept, _ := s.Small(sealName(name)); ofRecords(name) && !bytes.Equal(kept, seal) {
		return nil
	}
	if n >= mapFrom {
		if b, err := files.Map(f, int(n)); err == nil {
			return b
		}
	}
	b := make([]byte, n)
	if _, err := f.ReadAt(b, 0); err != nil {
		return nil
	}
	return b
}

// Release gives up what Cache returned. Nobody may read it any more.
func Release(cache []byte) { files.Unmap(cache) }

// DeleteCache deletes a cache for good; it may be absent.
func (s *Store) DeleteCache(name string) error {
	if s.dir == "" {
		return nil
	}
	err := os.Remove(s.cachePath(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return explain(s.dir, cmp.Or(err, files.SyncDir(filepath.Join(s.dir, cacheDir))))
}

func (s *Store) cachePath(name string) string { return filepath.Join(s.dir, cacheDir, name) }

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// sealOf is never zeros: a power cut may leave those.
func sealOf(sum hash.Hash32) []byte { return binary.BigEndian.AppendUint32(nil, sum.Sum32()|1) }
