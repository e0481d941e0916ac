package store

import (
	"crypto/sha256"
	"maps"
	"slices"
	"sync"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// maxScanRecords is the number of records that [Store.Scan] reads at once.
const maxScanRecords = 1024

// damage records the damage found in an open store.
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

// add notes that the records at positions are damaged. The caller holds d.mu.
func (d *damage) add(positions []int) {
	if d.unreadable == nil {
		d.unreadable = map[int]bool{}
	}
	for _, pos := range positions {
		d.unreadable[pos] = true
	}
	d.found = true
}

// Scan reads the records at the positions from from up to to, and compares each
// with its body's hash and with the ID that id returns for the position. It adds
// those that fail to [Store.Damage].
func (s *Store) Scan(from, to int, id func(pos int) record.ID) error {
	for from < to {
		err := s.Read(span(from, min(to, from+maxScanRecords)), func(pos int, raw Raw) error {
			r, err := record.Trusted(raw.Header, raw.Sig, raw.Body, raw.HeaderOnly)
			if err != nil || r.ID != id(pos) || !isBodyIntact(r) {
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

// isBodyIntact reports whether r has the body that its header names, or is header-only.
func isBodyIntact(r *record.Record) bool { return r.HeaderOnly || sha256.Sum256(r.Body) == r.BodyHash }

// span returns the positions from from up to to.
func span(from, to int) []int {
	positions := make([]int, to-from)
	for i := range positions {
		positions[i] = from + i
	}
	return positions
}

// forget notes that the records at positions have been repaired.
func (d *damage) forget(positions []int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, pos := range positions {
		delete(d.unreadable, pos)
	}
}
