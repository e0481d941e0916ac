// Package table provides an ordered map that can be cloned in constant time.
//
// A co-op's state consists of tables. The provisional state is a clone of the committed state with
// a few changes, and each reader gets a clone that writers cannot disturb.
//
// Clones share their values, so a value must never be modified in place. Put a new one instead.
// Equal tables serialize to equal bytes, and a table that was written to a [Cache] is decoded
// lazily, row by row.
package table

import (
	"io"
	"iter"
)

// Ordered is the constraint for keys.
type Ordered[K any] interface {
	comparable
	Compare(K) int
}

// pair is one row. Trees share pointers to pairs, so a pair is immutable.
type pair[K, V any] struct {
	_     struct{} `cbor:",toarray"`
	Key   K
	Value V
}

func (p *pair[K, V]) item() item { return item{&p.Key, p} }

// Table is a map sorted by key. The zero Table is not usable: call [New]. One goroutine may write
// to a Table while others use its clones.
type Table[K Ordered[K], V any] struct{ tree *tree }

// New returns an empty table.
func New[K Ordered[K], V any]() Table[K, V] {
	return Table[K, V]{newTree(func(a, b item) bool {
		return (*a.key.(*K)).Compare(*b.key.(*K)) < 0
	})}
}

// Clone returns an independent copy in constant time.
func (t Table[K, V]) Clone() Table[K, V] { return Table[K, V]{new(t.tree.share())} }

// Get returns the value for k and whether it is present.
func (t Table[K, V]) Get(k K) (v V, ok bool) {
	if t.Len() == 0 { // many tables are empty, and this avoids allocating the key
		return v, false
	}
	row, ok := t.tree.get(new(k))
	if ok {
		v = row.(*pair[K, V]).Value
	}
	return v, ok
}

// Has reports whether k is in the table.
func (t Table[K, V]) Has(k K) bool {
	_, ok := t.Get(k)
	return ok
}

// Put sets the value for k.
func (t Table[K, V]) Put(k K, v V) { t.tree.put((&pair[K, V]{Key: k, Value: v}).item()) }

// Delete removes k if it is present.
func (t Table[K, V]) Delete(k K) { t.tree.delete(&k) }

// Len returns the number of keys.
func (t Table[K, V]) Len() int { return t.tree.len }

// All iterates over the table in key order. The table must not be modified during iteration;
// iterate over a clone instead.
func (t Table[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		t.tree.walk(nil, up, each(yield))
	}
}

// From iterates in ascending order over the keys that are at least k.
func (t Table[K, V]) From(k K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		t.tree.walk(&k, up, each(yield))
	}
}

// Down iterates in descending order over the keys that are at most k.
func (t Table[K, V]) Down(k K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		t.tree.walk(&k, down, each(yield))
	}
}

// each adapts a typed yield function to tree items.
func each[K, V any](yield func(K, V) bool) func(item) bool {
	return func(i item) bool {
		p := i.row.(*pair[K, V])
		return yield(p.Key, p.Value)
	}
}

// WriteTo writes the row count followed by the rows, in the deterministic encoding of package
// record. Equal tables write equal bytes. If w is a [Cache], it also writes an index.
func (t Table[K, V]) WriteTo(w io.Writer) (n int64, err error) { return t.tree.writeTo(w) }

// Any is a pointer to a table of any key and value type. A state lists its tables once as []Any and
// passes the list to [Make], [Part], [Write] and [Read].
type Any interface {
	io.WriterTo
	Read(b []byte, owner any) (rest []byte, err error)
	begin()
	part(into *tree)
}

func (t *Table[K, V]) begin()          { *t = New[K, V]() }
func (t *Table[K, V]) part(into *tree) { *into, t.tree = t.tree.share(), into }

// Make initializes each table as empty.
func Make(tables []Any) {
	for _, t := range tables {
		t.begin()
	}
}

// Part replaces each table with a clone of itself. Call it after copying a struct, to separate the
// copy's tables from the original's.
func Part(tables []Any) {
	trees := make([]tree, len(tables))
	for i, t := range tables {
		t.part(&trees[i])
	}
}

// Write writes the tables in order, for [Read].
func Write(w io.Writer, tables []Any) (n int64, err error) {
	for _, t := range tables {
		k, err := t.WriteTo(w)
		n += k
		if err != nil {
			return n, err
		}
	}
	return n, nil
}
