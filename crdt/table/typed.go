package table

import (
	"io"
	"iter"
	"reflect"
	"unsafe"
)

// Table is a map sorted by key. The zero Table is nil: call [New]. One goroutine may write to a Table while others
// use its clones.
//
// It is an interface to keep builds short. The compiler generates every method of a generic struct again in each
// package that can reach it, but nothing for an interface. No method may mention Table, or the compiler would reach
// them again. Add a function such as [Clone] instead.
type Table[K Ordered[K], V any] interface {
	// Get returns the value for a key, and whether it is present.
	Get(K) (V, bool)

	// Has reports whether a key is in the table.
	Has(K) bool

	// Put sets the value for a key.
	Put(K, V)

	// Delete removes a key if it is present.
	Delete(K)

	// All iterates over the table in key order. The table may be written to meanwhile: like every iteration, it
	// yields the rows as they were when it began.
	All() iter.Seq2[K, V]

	// From iterates in ascending order over the keys that are at least the given one.
	From(K) iter.Seq2[K, V]

	// Down iterates in descending order over the keys that are at most the given one.
	Down(K) iter.Seq2[K, V]

	untypedMethods
}

// untypedMethods has the exported methods of [untyped].
type untypedMethods interface {
	io.WriterTo
	Read(b []byte, owner any) (rest []byte, err error)
	Len() int
	Identity() any
}

// typed implements [Table].
type typed[K Ordered[K], V any] struct{ untyped }

func (t typed[K, V]) Get(k K) (V, bool)        { return get[K, V](t.head, k) }
func (t typed[K, V]) Has(k K) bool             { return has(t.head, k) }
func (t typed[K, V]) Put(k K, v V)             { t.head.put(unsafe.Pointer(&pair[K, V]{Key: k, Value: v})) }
func (t typed[K, V]) Delete(k K)               { remove(t.head, k) }
func (t typed[K, V]) All() iter.Seq2[K, V]     { return rows[K, V](t.head, nil, up) }
func (t typed[K, V]) From(k K) iter.Seq2[K, V] { return rows[K, V](t.head, &k, up) }
func (t typed[K, V]) Down(k K) iter.Seq2[K, V] { return rows[K, V](t.head, &k, down) }

// headOffset is that of an interface's second word, which holds a [typed] directly because that is one pointer.
const headOffset = unsafe.Sizeof(uintptr(0))

// Of returns t as an entry in a list of tables.
func Of[K Ordered[K], V any](t *Table[K, V]) Any { return slot[K, V]{inner(t)} }

// slot points into a Table, which may be nil.
type slot[K Ordered[K], V any] struct{ *untyped }

func (s slot[K, V]) begin() {
	*(*Table[K, V])(unsafe.Add(unsafe.Pointer(s.untyped), -int(headOffset))) = New[K, V]()
}

func isTable(t reflect.Type) bool {
	return t.Kind() == reflect.Interface && t.Implements(reflect.TypeFor[untypedMethods]())
}
