package store

import (
	"coop/crdt/reason"
	"coop/crdt/record"
)

func (s *kvStore) noteDamage(positions ...int) {
	s.damage.mu.Lock()
	defer s.damage.mu.Unlock()
	s.damage.add(positions)
}

func (s *kvStore) VerifyFiles(proceed func() bool) error {
	for from := 0; from < s.Count(); from += blockRecords {
		err := s.Read(span(from, min(from+blockRecords, s.Count())), func(int, Raw) error { return nil })
		if err != nil || !proceed() {
			return err
		}
	}
	return nil
}

func (s *kvStore) Repair(positions []int, rs []*record.Record) error {
	if err := s.overwrite(positions, rs); err != nil {
		return err
	}
	s.damage.forget(positions)
	return nil
}

// Rebuild only ends the damage report, because Repair has rewritten the files.
func (s *kvStore) Rebuild() error {
	s.damage.mu.Lock()
	defer s.damage.mu.Unlock()
	for pos := range s.damage.unreadable {
		return damaged(s.dir, reason.New("store/no-record", pos, s.Count()))
	}
	s.damage.found = false
	return nil
}
