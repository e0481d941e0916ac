//go:build !js

package store

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"coop/crdt/record"
	"coop/node/files"
)

const (
	rebuildingDir = "rebuilding" // a store that Rebuild is filling
	rebuiltDir    = "rebuilt"    // its complete database, about to replace records/

	maxCopiedValues = 8 // small values per transaction; the largest have about 100 kB
)

// Rebuild copies everything to a new database and deletes the damaged one, which
// could never be compacted or scrubbed again. It changes nothing unless every
// record is readable, so the caller must first [Store.Repair] the damaged ones.
// Damaged small values are lost. The next [Open] completes or discards a rebuild
// that a crash interrupted.
func (s *Store) Rebuild() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reading.Lock()
	defer s.reading.Unlock()
	s.handle.Lock()
	defer s.handle.Unlock()
	need := uint64(appendRoomBytes)
	for _, l := range s.db.Levels() {
		need += uint64(l.Size)
	}
	if err := s.requireSpace(need); err != nil {
		return err
	}
	scratch := filepath.Join(s.dir, rebuildingDir)
	defer os.RemoveAll(scratch)
	if err := s.copyTo(scratch); err != nil {
		return err
	}
	if err := os.Rename(filepath.Join(scratch, recordsDir), filepath.Join(s.dir, rebuiltDir)); err != nil {
		return classify(s.dir, err)
	}
	_ = s.closeDB() // nothing in it is needed any more
	err := s.finishRebuild()
	if err == nil {
		err = s.openDB()
	}
	if err != nil {
		return classify(s.dir, err)
	}
	s.compactFailed = false
	s.damage.mu.Lock()
	defer s.damage.mu.Unlock()
	s.damage.found = false
	s.damage.unreadable = nil
	return nil
}

// copyTo creates a store in dir with the contents of s.
func (s *Store) copyTo(dir string) (err error) {
	to := &Store{dir: dir, journaled: s.journaled, onFileSynced: s.onFileSynced}
	if err := to.start(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	for to.Count() < s.Count() {
		var rs []*record.Record
		err := s.read(span(to.Count(), min(s.Count(), to.Count()+1<<blockBits)), func(_ int, r Raw) error {
			rs = append(rs, &record.Record{
				Raw: bytes.Clone(r.Header), Sig: r.Sig, Body: bytes.Clone(r.Body), HeaderOnly: r.HeaderOnly,
			})
			return nil
		})
		if err == nil {
			err = to.Append(rs)
		}
		if err != nil {
			return err
		}
	}
	values := s.salvage(smallPrefix)
	maps.Copy(values, s.salvage(erasedPrefix)) // the caches may still hold the erased bodies
	for keys := range slices.Chunk(slices.Sorted(maps.Keys(values)), maxCopiedValues) {
		err := to.update(func(txn transaction) (err error) {
			for _, k := range keys {
				err = errors.Join(err, txn.Set([]byte(k), values[k]))
			}
			return err
		})
		if err != nil {
			return classify(s.dir, err)
		}
	}
	return nil
}

// finishRebuild replaces the database if a complete copy is waiting, and deletes
// an incomplete one. Badger must be closed.
func (s *Store) finishRebuild() error {
	rebuilt := filepath.Join(s.dir, rebuiltDir)
	if err := os.RemoveAll(filepath.Join(s.dir, rebuildingDir)); err != nil {
		return err
	}
	if _, err := os.Stat(rebuilt); errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	if err := files.SyncDir(s.dir); err != nil {
		return err
	}
	for _, name := range []string{recordsDir, openingDir, damagedFile} {
		if err := os.RemoveAll(filepath.Join(s.dir, name)); err != nil {
			return err
		}
	}
	if err := os.Rename(rebuilt, s.recordsPath()); err != nil {
		return err
	}
	return files.SyncDir(s.dir)
}
