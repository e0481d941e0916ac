//go:build !js

package store

import (
	"errors"

	"github.com/dgraph-io/badger/v4"
)

func smallKey(name string) []byte { return []byte(string(smallPrefix) + name) }

// SetSmall stores value under name, and returns when it is durable.
func (s *Store) SetSmall(name string, value []byte) error {
	if err := s.requireSpace(appendRoomBytes); err != nil {
		return err
	}
	return classify(s.dir, s.update(func(txn transaction) error {
		return txn.Set(smallKey(name), value)
	}))
}

// Small returns the value stored under name, or nil if there is none.
func (s *Store) Small(name string) (value []byte, err error) {
	err = s.view(func(txn *badger.Txn) error {
		item, err := txn.Get(smallKey(name))
		if err == nil {
			value, err = item.ValueCopy(nil)
		}
		return err
	})
	if errors.Is(err, badger.ErrKeyNotFound) {
		return nil, nil
	}
	return value, classify(s.dir, err)
}
