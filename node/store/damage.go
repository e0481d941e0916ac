package store

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// damagedFile exists from the discovery of damage until [Store.Rebuild].
const damagedFile = "damaged"

// damage is what an open store knows about its own damage.
type damage struct {
	mu         sync.Mutex
	opened     bool         // whether Open has succeeded; it leaves no file behind otherwise
	found      bool         // whether anything is damaged
	unreadable map[int]bool // the positions of the damaged records
}

// Damage reports whether damage was found since the last [Store.Rebuild], also by
// an earlier process. It returns the positions, in ascending order, of the
// records that this process found damaged. [Store.Scan] finds them all.
func (s *Store) Damage() (positions []int, found bool) {
	s.damage.mu.Lock()
	defer s.damage.mu.Unlock()
	if !s.damage.found {
		return nil, false
	}
	return slices.Sorted(maps.Keys(s.damage.unreadable)), true
}

// noteDamage records that the store is damaged, and which records are.
func (s *Store) noteDamage(positions ...int) {
	d := &s.damage
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.unreadable == nil {
		d.unreadable = map[int]bool{}
	}
	for _, pos := range positions {
		d.unreadable[pos] = true
	}
	if !d.found && d.opened {
		s.saveDamage()
	}
	d.found = true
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
	s.damage.opened, s.damage.found = true, s.damage.found || err == nil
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

// Scan reads the records at the positions from from up to to, and compares each
// with its body's hash and with the ID that id returns for the position. It adds
// those that fail to [Store.Damage].
func (s *Store) Scan(from, to int, id func(pos int) record.ID) error {
	for from < to {
		err := s.Read(span(from, min(to, from+1<<blockBits)), func(pos int, raw Raw) error {
			r, err := record.Trusted(raw.Header, raw.Sig, raw.Body, raw.Hollow)
			if err != nil || r.ID != id(pos) || !r.Hollow && sha256.Sum256(r.Body) != r.BodyHash {
				s.noteDamage(pos)
			}
			from++
			return nil
		})
		if reason.Is(err, Damaged) {
			from++ // Read has noted it
		} else if err != nil {
			return err
		}
	}
	return nil
}

// span returns the positions from from up to to.
func span(from, to int) []int {
	positions := make([]int, to-from)
	for i := range positions {
		positions[i] = from + i
	}
	return positions
}

// Repair stores intact copies of the damaged records at positions.
func (s *Store) Repair(positions []int, rs []*record.Record) error {
	defer s.replaced.Add(1)
	err := s.overwrite(positions, rs)
	if err == nil {
		s.damage.mu.Lock()
		defer s.damage.mu.Unlock()
		for _, pos := range positions {
			delete(s.damage.unreadable, pos)
		}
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
