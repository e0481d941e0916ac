//go:build !js

package store

import (
	"encoding/binary"

	"github.com/dgraph-io/badger/v4"

	"coop/crdt/record"
)

const (
	recordPrefix = 'r'
	smallPrefix  = 's'
	erasedPrefix = 'x'
	bodyPart     = 'b'
	headerPart   = 'h' // sorts after bodyPart, so the last record key is a header
	blockBits    = 10  // a block holds 1 << blockBits positions
)

// key returns the key of the body or header of the record at pos.
func key(pos int, part byte) []byte {
	k := append(make([]byte, 0, 8), recordPrefix)
	k = binary.BigEndian.AppendUint32(k, uint32(pos>>blockBits))
	return binary.BigEndian.AppendUint16(append(k, part), uint16(pos&(1<<blockBits-1)))
}

// put writes r at pos.
func put(txn transaction, pos int, r *record.Record) error {
	where := bodyStored
	switch {
	case r.HeaderOnly:
		where = bodyHeaderOnly
	case len(r.Body) == 0:
		where = bodyEmpty
	default:
		if err := txn.Set(key(pos, bodyPart), r.Body); err != nil {
			return err
		}
	}
	value := append(append(make([]byte, 0, len(r.Sig)+len(r.Raw)), r.Sig[:]...), r.Raw...)
	return txn.SetEntry(badger.NewEntry(key(pos, headerPart), value).WithMeta(where))
}

// findCount derives the number of records from the last key, which is a header.
func (s *Store) findCount() {
	txn := s.db.NewTransaction(false)
	defer txn.Discard()
	it := txn.NewIterator(badger.IteratorOptions{Reverse: true, Prefix: []byte{recordPrefix}})
	defer it.Close()
	it.Seek([]byte{recordPrefix, 255, 255, 255, 255, 255})
	if it.Valid() {
		k := it.Item().Key()
		last := int64(binary.BigEndian.Uint32(k[1:]))<<blockBits | int64(binary.BigEndian.Uint16(k[6:]))
		s.count.Store(last + 1)
	}
}
