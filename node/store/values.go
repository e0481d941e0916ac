package store

import (
	"bytes"
	"hash/crc32"

	"coop/crdt/record"
)

// Raw is a record in its stored form. Its slices are valid only during the
// callback that receives it.
type Raw struct {
	Header     []byte // the signed bytes
	Sig        record.Sig
	Body       []byte // nil if HeaderOnly
	HeaderOnly bool   // whether the record is header-only
}

// Encode returns the record's canonical encoding.
func (r Raw) Encode() []byte {
	return (&record.Record{Raw: r.Header, Sig: r.Sig, Body: r.Body, HeaderOnly: r.HeaderOnly}).Encode()
}

// Record decodes r into a record that owns its memory.
func (r Raw) Record() (*record.Record, error) {
	return record.Trusted(bytes.Clone(r.Header), r.Sig, bytes.Clone(r.Body), r.HeaderOnly)
}

// States of a record's body, as they are stored.
const (
	bodyStored byte = iota
	bodyEmpty
	bodyHeaderOnly
)

// Record returns the record at pos.
func (s *Store) Record(pos int) (r *record.Record, err error) {
	err = s.Read([]int{pos}, func(_ int, raw Raw) error {
		r, err = raw.Record()
		return err
	})
	return r, err
}

// Small is a named value that is stored alongside the records, such as a
// setting.
type Small struct {
	Name  string
	Value []byte
}

// ReadSmall decodes the value stored under name, which [record.Marshal] must
// have produced, and reports whether there was one.
func (s *Store) ReadSmall(name string, into any) (written bool, err error) {
	b, err := s.Small(name)
	if b == nil || err != nil {
		return false, err
	}
	return true, record.Unmarshal(b, into)
}

// Names of the caches that are derived from record positions: the causal graph
// and the state. Their checksums are also stored with the records, so that they
// are valid only for the records they were written for, whatever is restored
// from a backup. [Store.Replace] deletes the graph.
const (
	Graph = "graph"
	Fold  = "fold"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)
