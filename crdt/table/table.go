// Package table is an ordered map that can be copied in constant time. The
// folded state of a co-op is made of tables: what is provisional is a copy with
// a few changes on top, and a reader gets a copy that no writer disturbs.
//
// Values are never changed in place: to change one, Put another.
package table

import (
	"io"
	"iter"
)

// Ordered is what a key must be able to do.
type Ordered[K any] interface {
	comparable
	Compare(K) int
}

// pair is a row. The tree holds pointers to pairs, which are never changed.
type pair[K, V any] struct {
	_     struct{} `cbor:",toarray"`
	Key   K
	Value V
}

func (p *pair[K, V]) item() item { return item{&p.Key, p} }

// Table maps keys to values in the order of the keys. The zero Table is not
// ready: use New. One goroutine may write a Table while others use its Clones.
type Table[K Ordered[K], V any] struct{ tree *tree }

// New returns an empty table.
func New[K Ordered[K], V any]() Table[K, V] {
	return Table[K, V]{newTree(func(a, b item) bool {
		return (*a.key.(*K)).Compare(*b.key.(*K)) < 0
	})}
}

// Clone returns a copy; a change to one is not seen in the other.
func (t Table[K, V]) Clone() Table[K, V] { return Table[K, V]{new(t.tree.share())} }

// Get returns the value under k, and whether there is one.
func (t Table[K, V]) Get(k K) (v V, ok bool) {
	if t.Len() == 0 { // so are many; then no key is put on the heap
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

// Put stores v under k.
func (t Table[K, V]) Put(k K, v V) { t.tree.put((&pair[K, V]{Key: k, Value: v}).item()) }

// Delete removes k; it is no error if k is not there.
func (t Table[K, V]) Delete(k K) { t.tree.delete(&k) }

// Len returns the number of keys.
func (t Table[K, V]) Len() int { return t.tree.len }

// All walks the table in the order of its keys. The table must not be changed
// meanwhile; walk a Clone for that.
func (t Table[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		t.tree.walk(nil, up, each(yield))
	}
}

// From walks the keys that are not less than k, in order.
func (t Table[K, V]) From(k K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		t.tree.walk(&k, up, each(yield))
	}
}

// Down walks the keys that are not greater than k, the greatest first.
func (t Table[K, V]) Down(k K) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		t.tree.walk(&k, down, each(yield))
	}
}

// each hands rows on as keys and values.
func each[K, V any](yield func(K, V) bool) func(item) bool {
	return func(i item) bool {
		p := i.row.(*pair[K, V])
		return yield(p.Key, p.Value)
	}
}

// WriteTo writes the table in the deterministic encoding of package record: one
// encoded row after the other, preceded by their number. Equal tables write
// equal bytes. To a Cache it writes more.
func (t Table[K, V]) WriteTo(w io.Writer) (n int64, err error) { return t.tree.writeTo(w) }

// Any is a table, whatever it maps. A state names its tables once, in a list, for all that is
// done to each of them.
type Any interface {
	io.WriterTo
	Read(b []byte, owner any) (rest []byte, err error)
	begin()
	part(into *tree)
}

func (t *Table[K, V]) begin()          { *t = New[K, V]() }
func (t *Table[K, V]) part(into *tree) { *into, t.tree = t.tree.share(), into }

// Make makes each table new and empty.
func Make(tables []Any) {
	for _, t := range tables {
		t.begin()
	}
}

// Part makes each table a Clone of what it was: for a copy of a struct, whose tables are still
// those of the original.
func Part(tables []Any) {
	trees := make([]tree, len(tables))
	for i, t := range tables {
		t.part(&trees[i])
	}
}

// Write writes tables one behind the other, for Read.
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
