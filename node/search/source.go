package search

import (
	"hash/maphash"
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
)

// A Source describes the index of one table.
type Source[V any] struct {
	Name  string // identifies the index; it must come from a fixed set
	Table table.Table[record.ID, V]

	// Describe returns the entry for a row, without its ID. An entry without text and keys is left out. Besides the
	// row, it may read only what never changes, what Version covers, and rows of Related that the entry has keys for.
	Describe func(id record.ID, row V) Entry

	Related []Related // optional; the same tables in every call
	Version any       // optional; a comparable value whose change rebuilds the index

	// Rows is optional. If Describe leaves out most of Table, it yields the other rows, so that a build reads no more.
	Rows iter.Seq2[record.ID, V]
}

// An Entry is the indexed form of one row. Its slices must not be modified.
type Entry struct {
	ID   record.ID
	Rank int64  // the higher, the earlier among the results
	Text []byte // in the form in which the source's searches compare it
	Keys []Key  // the related rows that it was made from, and whatever else a search asks about it
}

// Has reports whether e has one of keys.
func (e *Entry) Has(keys map[Key]bool) bool {
	return slices.ContainsFunc(e.Keys, func(k Key) bool { return keys[k] })
}

// A Key stands for an ID or a code, in a quarter of an ID's size.
type Key uint64

// keySeed is random, so that nobody can choose two values with the same key.
var keySeed = maphash.MakeSeed()

// KeyOf returns the key of a value.
func KeyOf[T comparable](value T) Key { return Key(maphash.Comparable(keySeed, value)) }

// KeysOf returns the keys of the IDs that are not zero.
func KeysOf(ids ...record.ID) (keys []Key) {
	for _, id := range ids {
		if id != (record.ID{}) {
			keys = append(keys, KeyOf(id))
		}
	}
	return keys
}

// Related is another table that entries are made from. It has the results of [table.Changes], as the IDs whose keys
// the outdated entries have.
type Related func(*table.Mark) (changed []record.ID, known bool)

// ByID relates a table to the entries that have the keys of its rows' IDs. That includes rows that do not exist yet.
func ByID[V any](t table.Table[record.ID, V]) Related {
	return func(m *table.Mark) ([]record.ID, bool) { return table.Changes(m, t) }
}

// ByParent is like [ByID] for a table whose rows name what they belong to. A new row also outdates the entries that
// have its parent's key.
func ByParent[V any](t table.Table[record.ID, V], parent func(V) record.ID) Related {
	return func(m *table.Mark) ([]record.ID, bool) {
		changed, known := table.Changes(m, t)
		var parents []record.ID
		for _, id := range changed {
			if row, ok := t.Get(id); ok {
				parents = append(parents, parent(row))
			}
		}
		return append(changed, parents...), known
	}
}
