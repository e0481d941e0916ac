//go:build !js

package store

import (
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Append writes rs at the positions from [Store.Count] on, and returns when they
// are durable. It syncs once per 1 MiB or 2,048 records. The small values in
// with are written atomically with the last record.
//
// After an error or a crash, the store holds a prefix of rs. After any error
// except [Full] from the check for free space, Append fails until the store is
// reopened.
func (s *Store) Append(rs []*record.Record, with ...Small) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.broken != nil {
		return s.broken
	}
	for len(rs) > 0 {
		n, lenBytes := fitTransaction(rs)
		s.written += lenBytes
		if s.written >= maintenanceBytes {
			s.written = 0
			if err := s.trimJournal(); err != nil {
				return s.stop(err)
			}
			s.compact()
			s.shrinkLogPages()
		}
		if err := s.requireSpace(appendRoomBytes); err != nil {
			return err
		}
		var last []Small
		if n == len(rs) {
			last = with
		}
		if err := s.writeTransaction(rs[:n], last); err != nil {
			return s.stop(err)
		}
		if s.Synced != nil {
			s.Synced()
		}
		s.count.Add(int64(n))
		s.writeCount()
		rs = rs[n:]
	}
	return nil
}

// stop makes all further appends fail because of err.
func (s *Store) stop(err error) error {
	s.broken = reason.New("store/stopped", classify(s.dir, err))
	return s.broken
}

// fitTransaction returns how many of rs fit into one transaction, and their
// approximate size in it.
func fitTransaction(rs []*record.Record) (n, lenBytes int) {
	for i, r := range rs {
		more := len(r.Raw) + len(r.Body) + 192 // the signature, two keys and Badger's overhead
		if i > 0 && (lenBytes+more > maxSyncBytes || i == maxSyncRecords) {
			return i, lenBytes
		}
		lenBytes += more
	}
	return len(rs), lenBytes
}

// writeTransaction writes rs and the small values in one synced transaction.
func (s *Store) writeTransaction(rs []*record.Record, with []Small) error {
	return s.update(func(txn transaction) error {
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
		return nil
	})
}
