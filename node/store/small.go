package store

import (
	"errors"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/record"
)

// Small is a small value and its name.
type Small struct {
	Name  string
	Value []byte
}

func smallKey(name string) []byte { return []byte(string(smallPrefix) + name) }

// SetSmall keeps a small value, such as the id of the co-op, under a name. It
// returns when the value is on the disk.
func (s *Store) SetSmall(name string, value []byte) error {
	if err := s.room(appendRoomBytes); err != nil {
		return err
	}
	return explain(s.dir, s.db.Update(func(txn *badger.Txn) error {
		return txn.Set(smallKey(name), value)
	}))
}

// Small returns the value kept under a name, nil if there is none.
func (s *Store) Small(name string) ([]byte, error) {
	txn := s.db.NewTransaction(false)
	defer txn.Discard()
	item, err := txn.Get(smallKey(name))
	if errors.Is(err, badger.ErrKeyNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, explain(s.dir, err)
	}
	return item.ValueCopy(nil)
}

// ReadSmall decodes a small value that record.Marshal made into a variable, if it was ever written.
func (s *Store) ReadSmall(name string, into any) (written bool, err error) {
	b, err := s.Small(name)
	if b == nil || err != nil {
		return false, err
	}
	return true, record.Unmarshal(b, into)
}
