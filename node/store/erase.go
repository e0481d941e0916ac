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

// Replace writes records anew at their positions, because their bodies came or went. A body that went is never read
// again, but stands in the files until Scrub. After a crash some first part of them is replaced.
func (s *Store) Replace(positions []int, rs []*record.Record) error {
	defer s.replaced.Add(1)
	if err := s.DeleteCache(Graph); err != nil {
		return err
	}
	for len(rs) > 0 {
		if err := s.room(appendRoomBytes); err != nil {
			return err
		}
		n, _ := fitting(rs)
		if err := s.db.Update(func(txn *badger.Txn) error { return replace(txn, positions, rs[:n]) }); err != nil {
			return explain(s.dir, err)
		}
		positions, rs = positions[n:], rs[n:]
	}
	return nil
}

// replace leaves the key of an erased body alone: Badger would only note that it is deleted, and then refuse to drop
// what it takes for gone.
func replace(txn *badger.Txn, positions []int, rs []*record.Record) (err error) {
	for i, r := range rs {
		if mark := erasedKey(key(positions[i], bodyPart)); r.Hollow {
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

// Unscrubbed reports whether Scrub has something to do.
func (s *Store) Unscrubbed() bool { return len(s.erased()) > 0 }

// erased returns the keys of the bodies that wait for Scrub.
func (s *Store) erased() (keys [][]byte) {
	txn := s.db.NewTransaction(false)
	defer txn.Discard()
	it := txn.NewIterator(badger.IteratorOptions{Prefix: []byte{erasedPrefix}})
	defer it.Close()
	for it.Rewind(); it.Valid(); it.Next() {
		keys = append(keys, it.Item().KeyCopy(nil)[1:])
	}
	return keys
}

// Scrub takes erased bodies out of the files: Badger deletes its logs, and writes the tables anew in which they stand.
// Caches go as a whole. Nobody may write meanwhile. What a crash or an error leaves undone the next Scrub does.
func (s *Store) Scrub() error {
	keys := s.erased()
	if len(keys) == 0 {
		return nil
	}
	if err := s.room(appendRoomBytes); err != nil {
		return err
	}
	if s.dir != "" {
		if err := os.RemoveAll(filepath.Join(s.dir, cacheDir)); err != nil {
			return explain(s.dir, err)
		}
	}
	s.reading.Lock()
	defer s.reading.Unlock()
	err := s.db.DropPrefix(keys...)
	for some := range slices.Chunk(keys, syncRecordsMax) {
		if err == nil {
			err = s.db.Update(func(txn *badger.Txn) error { return unmark(txn, some) })
		}
	}
	if err != nil {
		return reason.New("store/failed", s.dir, err)
	}
	return nil
}

// unmark notes that bodies are gone, if they are: Badger keeps some failures of DropPrefix to itself.
func unmark(txn *badger.Txn, keys [][]byte) error {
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
