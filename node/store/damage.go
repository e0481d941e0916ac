//go:build !js

package store

import (
	"bytes"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// damagedFile exists from the discovery of damage until [Store.Rebuild].
const damagedFile = "damaged"

// noteDamage records that the store is damaged, and which records are.
func (s *Store) noteDamage(positions ...int) {
	d := &s.damage
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.found && d.opened {
		s.saveDamage()
	}
	d.add(positions)
}

func (s *Store) saveDamage() {
	if err := os.WriteFile(filepath.Join(s.dir, damagedFile), nil, 0o600); err != nil {
		slog.Error("store: cannot record the damage", "error", err)
	}
}

// resumeDamage merges the damage that Open found with that of earlier processes.
func (s *Store) resumeDamage() {
	_, err := os.Stat(filepath.Join(s.dir, damagedFile))
	if s.damage.found && err != nil {
		s.saveDamage()
	}
	s.damage.opened = true
	s.damage.found = s.damage.found || err == nil
}

// guarded calls read, which reads Badger's tables through memory maps. It returns
// [Damaged] if a malformed block causes a panic, or a truncated file a fault.
func (s *Store) guarded(read func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		switch p := recover().(type) {
		case nil:
		case runtime.Error:
			s.noteDamage()
			err = damaged(s.dir, reason.New("file/cut", recordsDir))
		default:
			panic(p)
		}
	}()
	return read()
}

// VerifyFiles compares the database's files with their checksums, and returns
// [Damaged] at the first mismatch. It uses little memory and does not hold up
// reads. It calls proceed after each file of a few megabytes, and stops if that
// returns false.
func (s *Store) VerifyFiles(proceed func() bool) error {
	current := func() []badger.TableInfo {
		s.handle.RLock()
		defer s.handle.RUnlock()
		return s.db.Tables()
	}
	for _, t := range current() {
		s.mu.Lock() // a compaction or a scrub must not delete the table meanwhile
		var err error
		if slices.ContainsFunc(current(), func(now badger.TableInfo) bool { return now.ID == t.ID }) {
			err = s.checkTables([]badger.TableInfo{t})
		}
		s.mu.Unlock()
		if err != nil || !proceed() {
			return err
		}
	}
	return nil
}

// Repair stores intact copies of the damaged records at positions.
func (s *Store) Repair(positions []int, rs []*record.Record) error {
	defer s.replaced.Add(1)
	err := s.overwrite(positions, rs)
	if err == nil {
		s.damage.forget(positions)
	}
	return err
}

// salvage returns the keys and values with a prefix that are still readable.
// Badger stops reading a table at a damaged block, so salvage approaches from
// both ends.
func (s *Store) salvage(prefix byte) map[string][]byte {
	all := map[string][]byte{}
	for reverse, start := range map[bool][]byte{false: {prefix}, true: {prefix, 255}} {
		_ = s.guarded(func() error { // damage is expected here
			return s.db.View(func(txn *badger.Txn) (err error) {
				it := txn.NewIterator(badger.IteratorOptions{Reverse: reverse, Prefix: []byte{prefix}})
				defer it.Close()
				for it.Seek(start); it.Valid() && err == nil; it.Next() {
					var newest *badger.Item // the iterator may have missed the newest version
					if newest, err = txn.Get(bytes.Clone(it.Item().Key())); err == nil {
						all[string(newest.Key())], err = newest.ValueCopy(nil)
					} else if errors.Is(err, badger.ErrKeyNotFound) {
						err = nil
					}
				}
				return err
			})
		})
	}
	return all
}
