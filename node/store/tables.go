//go:build !js

package store

import (
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
	"google.golang.org/protobuf/proto"

	"coop/crdt/reason"
)

// The store checks Badger's tables itself, by reading the files. Badger parses a
// block before it verifies the checksum, and can panic in goroutines of its own.
// Its compactions also take a damaged block for the end of the table, and
// silently drop the rest.

// readIndex returns the index of a table, or nil if it is damaged. A table ends
// with the index and its checksum, each followed by its length.
func readIndex(f *os.File) *fb.TableIndex {
	end, _ := f.Seek(0, io.SeekEnd)
	part := func() []byte { // yields zeros if the file cannot be read
		size := make([]byte, 4)
		f.ReadAt(size, end-4)
		b := make([]byte, max(0, min(int64(binary.BigEndian.Uint32(size)), end, tableBytes)))
		end -= 4 + int64(len(b))
		f.ReadAt(b, end)
		return b
	}
	sum := part()
	if index := part(); matches(index, sum) {
		return fb.GetRootAsTableIndex(index, 0)
	}
	return nil
}

// matches reports whether data has the checksum that Badger encoded in sum.
func matches(data, sum []byte) bool {
	var c pb.Checksum
	if proto.Unmarshal(sum, &c) != nil || c.Algo != pb.Checksum_CRC32C {
		return false
	}
	return len(data) > 0 && y.VerifyChecksum(data, &c) == nil
}

// isBlockIntact checks a block, which ends with its checksum and the length of that.
func isBlockIntact(b []byte) bool {
	end := int64(len(b)) - 4
	if end < 0 {
		return false
	}
	start := end - int64(binary.BigEndian.Uint32(b[end:]))
	return start >= 0 && matches(b[:start], b[start:end])
}

// isTableIntact checks the index of a table and its blocks: all of them, or only
// the last, which Badger reads when it opens the table. It returns an error only
// if the file cannot be opened.
func isTableIntact(path string, whole bool) (bool, error) {
	f, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer f.Close()
	index := readIndex(f)
	if index == nil {
		return false, nil
	}
	var at fb.BlockOffset
	var block []byte
	first := 0
	if !whole {
		first = max(0, index.OffsetsLength()-1)
	}
	for i := first; i < index.OffsetsLength(); i++ {
		index.Offsets(&at, i)
		block = slices.Grow(block[:0], int(at.Len()))[:at.Len()]
		if _, err := f.ReadAt(block, int64(at.Offset())); err != nil || !isBlockIntact(block) {
			return false, nil
		}
	}
	return true, nil
}

// checkTables returns [Damaged] if one of the tables is damaged or missing.
func (s *Store) checkTables(tables []badger.TableInfo) error {
	if s.dir == "" {
		return nil
	}
	for _, t := range tables {
		name := table.IDToFilename(t.ID)
		switch intact, err := isTableIntact(s.recordsPath(name), true); {
		case err != nil && !errors.Is(err, fs.ErrNotExist):
			return classify(s.dir, err)
		case !intact:
			s.noteDamage()
			return damaged(s.dir, reason.New("file/cut", recordsDir+"/"+name))
		}
	}
	return nil
}

// affectedTables returns the tables that Badger may rewrite to compact the
// database or to drop keys: those above the last level, and those in the last
// level that overlap them or the keys.
func (s *Store) affectedTables(keys [][]byte) []badger.TableInfo {
	all := s.db.Tables()
	last := s.db.Opts().MaxLevels - 1
	var bounds []string
	for _, t := range all {
		if t.Level < last {
			bounds = append(bounds, string(y.ParseKey(t.Left)), string(y.ParseKey(t.Right)))
		}
	}
	return slices.DeleteFunc(all, func(t badger.TableInfo) bool {
		left, right := string(y.ParseKey(t.Left)), string(y.ParseKey(t.Right))
		overlaps := len(bounds) > 0 && right >= slices.Min(bounds) && left <= slices.Max(bounds)
		holds := func(k []byte) bool { return left <= string(k) && string(k) <= right }
		return !overlaps && !slices.ContainsFunc(keys, holds)
	})
}

// rewriteTables calls rewrite, in which Badger compacts the database or drops
// keys, unless a table that it might read is damaged. To drop keys, or if the
// store has a journal, the caller must have locked reading.
func (s *Store) rewriteTables(keys [][]byte, rewrite func() error) error {
	if s.journaled {
		s.handle.Lock()
		defer s.handle.Unlock()
		return s.rewriteUndoably(keys, rewrite)
	}
	affected := s.affectedTables(nil)
	if len(keys) > 0 { // Badger first writes its logs to tables, which may overlap any other
		affected = s.db.Tables()
	}
	if err := s.checkTables(affected); err != nil {
		return err
	}
	return rewrite()
}
