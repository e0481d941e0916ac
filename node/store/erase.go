//go:build !js

package store

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Replace rewrites the records at positions, after their bodies have arrived or
// been erased. An erased body is never returned again, but remains in the files
// until [Store.Scrub]. After a crash, a prefix of rs has been replaced.
func (s *Store) Replace(positions []int, rs []*record.Record) error {
	defer s.replaced.Add(1)
	if err := s.DeleteCache(Graph); err != nil {
		return err
	}
	return s.overwrite(positions, rs)
}

// overwrite writes rs at positions, in as many transactions as needed.
func (s *Store) overwrite(positions []int, rs []*record.Record) error {
	for len(rs) > 0 {
		if err := s.requireSpace(appendRoomBytes); err != nil {
			return err
		}
		n, _ := fitTransaction(rs)
		if err := s.update(func(txn transaction) error { return replace(txn, positions, rs[:n]) }); err != nil {
			return classify(s.dir, err)
		}
		positions, rs = positions[n:], rs[n:]
	}
	return nil
}

// replace marks an erased body instead of deleting its key. Badger would only
// write a tombstone, and then refuse to drop data that it considers gone.
func replace(txn transaction, positions []int, rs []*record.Record) (err error) {
	for i, r := range rs {
		mark := erasedKey(key(positions[i], bodyPart))
		if r.HeaderOnly {
			err = txn.Set(mark, nil)
		} else {
			err = txn.Delete(mark)
		}
		if err = errors.Join(err, put(txn, positions[i], r)); err != nil {
			return err
		}
	}
	return nil
}

func erasedKey(body []byte) []byte { return append([]byte{erasedPrefix}, body...) }

// Unscrubbed reports whether erased bodies are waiting for [Store.Scrub].
func (s *Store) Unscrubbed() bool { return len(s.erased()) > 0 }

// erased returns the keys of the bodies that are waiting for [Store.Scrub].
func (s *Store) erased() (keys [][]byte) {
	_ = s.view(func(txn *badger.Txn) error { // damage is noted, and a rebuild leaves erased bodies behind
		it := txn.NewIterator(badger.IteratorOptions{Prefix: []byte{erasedPrefix}})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			keys = append(keys, it.Item().KeyCopy(nil)[1:])
		}
		return nil
	})
	return keys
}

// Scrub removes erased bodies from the files: Badger deletes its logs and
// rewrites the affected tables. All caches are deleted too. The caller must not
// write during a scrub. The next call completes one that a crash or an error
// interrupted. A damaged store cannot be scrubbed before [Store.Rebuild].
func (s *Store) Scrub() error {
	keys := s.erased()
	if len(keys) == 0 {
		return nil
	}
	if err := s.requireSpace(appendRoomBytes); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reading.Lock()
	defer s.reading.Unlock()
	err := s.rewriteTables(keys, func() error {
		if s.dir != "" {
			if err := os.RemoveAll(filepath.Join(s.dir, cacheDir)); err != nil {
				return err
			}
		}
		return s.db.DropPrefix(keys...)
	})
	for some := range slices.Chunk(keys, maxSyncRecords) {
		if err == nil {
			err = s.update(func(txn transaction) error { return unmark(txn, some) })
		}
	}
	if err != nil {
		return reason.New(failed, s.dir, err)
	}
	return nil
}

// unmark removes the marks of erased bodies after verifying that they are gone,
// because Badger does not report every failure of DropPrefix.
func unmark(txn transaction, keys [][]byte) error {
	for _, k := range keys {
		if _, err := txn.Get(k); !errors.Is(err, badger.ErrKeyNotFound) {
			return errors.Join(errors.New("an erased body is still there"), err)
		}
		if err := txn.Delete(erasedKey(k)); err != nil {
			return err
		}
	}
	return nil
}
