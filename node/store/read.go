//go:build !js

package store

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Read calls fn for the records at positions, in that order and with their
// bodies. Consecutive positions are fastest. It stops at the first error from fn
// and returns it. An unreadable record yields [Damaged].
func (s *Store) Read(positions []int, fn func(pos int, r Raw) error) error {
	s.reading.RLock()
	defer s.reading.RUnlock()
	return s.read(positions, fn)
}

// read is [Store.Read] without the lock.
func (s *Store) read(positions []int, fn func(pos int, r Raw) error) error {
	if s.db.IsClosed() {
		return classify(s.dir, badger.ErrDBClosed)
	}
	txn := s.db.NewTransaction(false)
	defer txn.Discard()
	headers, bodies := iterate(txn), iterate(txn)
	defer headers.Close()
	defer bodies.Close()
	for _, pos := range positions {
		var r Raw
		err := s.guarded(func() (err error) {
			r, err = s.raw(headers, bodies, pos)
			return err
		})
		if reason.Is(err, Damaged) {
			s.noteDamage(pos)
		}
		if err == nil {
			err = fn(pos, r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// raw returns the record at pos, by moving one iterator to its header and the
// other to its body.
func (s *Store) raw(headers, bodies *badger.Iterator, pos int) (Raw, error) {
	r, where, err := s.header(headers, pos)
	switch {
	case err != nil:
	case where == bodyEmpty:
		r.Body = []byte{}
	case where == bodyStored:
		r.Body, err = s.value(bodies, pos, bodyPart)
	}
	return r, err
}

// verify reads every record in order to detect damage.
func (s *Store) verify() error {
	return s.Read(span(0, s.Count()), func(int, Raw) error { return nil })
}

func iterate(txn *badger.Txn) *badger.Iterator {
	return txn.NewIterator(badger.IteratorOptions{Prefix: []byte{recordPrefix}})
}

// header returns the signature and header at pos, and the state of the body.
func (s *Store) header(it *badger.Iterator, pos int) (Raw, byte, error) {
	v, err := s.value(it, pos, headerPart)
	if err != nil || len(v) < len(record.Sig{}) {
		return Raw{}, 0, s.readError(pos, err)
	}
	where := it.Item().UserMeta()
	return Raw{
			Header: v[len(record.Sig{}):], Sig: record.Sig(v[:len(record.Sig{})]), HeaderOnly: where == bodyHeaderOnly,
		},
		where, nil
}

// value moves it to the key of pos and part, by a single step if possible, and
// returns the value. The value is valid until it moves again.
func (s *Store) value(it *badger.Iterator, pos int, part byte) (value []byte, err error) {
	k := key(pos, part)
	found := func() bool { return it.Valid() && bytes.Equal(it.Item().Key(), k) }
	if it.Valid() {
		it.Next()
	}
	if !found() {
		it.Seek(k)
	}
	if !found() {
		return nil, s.readError(pos, nil)
	}
	err = it.Item().Value(func(v []byte) error { value = v; return nil })
	if err != nil {
		return nil, s.readError(pos, err)
	}
	return value, nil
}

// readError returns the error for a record that could not be read.
func (s *Store) readError(pos int, err error) error {
	switch {
	case pos < 0 || pos >= s.Count():
		return fmt.Errorf("position %d is not in a store of %d records", pos, s.Count())
	case errors.Is(err, badger.ErrDBClosed), reason.Is(err, Damaged):
		return err
	case err == nil, errors.Is(err, badger.ErrKeyNotFound):
		return damaged(s.dir, reason.New("store/no-record", pos, s.Count()))
	}
	return damaged(s.dir, reason.New("store/unread-record", pos, s.Count(), err))
}
