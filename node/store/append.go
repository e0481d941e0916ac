package store

import (
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Append writes records at the positions from Count() on, in order, and returns
// when they are on the disk: with one sync for each 1 MiB or 2,048 of them.
// When it fails, or the machine stops in the middle, the store holds some first
// part of rs and nothing behind it; after an error other than Full for want
// of room nothing more can be appended until the store is opened again.
// Small values that came of rs are there when the last of them is.
func (s *Store) Append(rs []*record.Record, with ...Small) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.broken != nil {
		return s.broken
	}
	for len(rs) > 0 {
		n, lenBytes := fitting(rs)
		if s.written += lenBytes; s.written >= tendEvery {
			s.written = 0
			s.merge()
			s.spareDisk()
		}
		if err := s.room(appendRoomBytes); err != nil {
			return err
		}
		var last []Small
		if n == len(rs) {
			last = with
		}
		if err := s.write(rs[:n], last); err != nil {
			s.broken = reason.New("store/stopped", explain(s.dir, err))
			return s.broken
		}
		if s.Synced != nil {
			s.Synced()
		}
		s.count.Add(int64(n))
		s.note()
		rs = rs[n:]
	}
	return nil
}

// fitting returns how many of rs one transaction takes, and about how long they are there.
func fitting(rs []*record.Record) (n, lenBytes int) {
	for i, r := range rs {
		more := len(r.Raw) + len(r.Body) + 192 // signature, two keys, Badger's own
		if i > 0 && (lenBytes+more > syncBytesMax || i == syncRecordsMax) {
			return i, lenBytes
		}
		lenBytes += more
	}
	return len(rs), lenBytes
}

func (s *Store) write(rs []*record.Record, with []Small) error {
	txn := s.db.NewTransaction(true)
	defer txn.Discard()
	for _, v := range with {
		if err := txn.Set(smallKey(v.Name), v.Value); err != nil {
			return err
		}
	}
	for i, r := range rs {
		if err := put(txn, s.Count()+i, r); err != nil {
			return err
		}
	}
	return txn.Commit()
}
