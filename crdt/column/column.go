// Package column has lists of values without pointers, which a cache of this machine holds as they are in memory.
// Nothing of them is decoded or copied at a start, and the collector never looks at them.
package column

import (
	"encoding/binary"
	"io"
	"unsafe"
)

// List is a list that only grows. Its first part may lie in a cache, and must not be changed.
type List[T any] struct{ Kept, Added []T }

// Len returns how many values there are.
func (c *List[T]) Len() int { return len(c.Kept) + len(c.Added) }

// At returns a value that must not be changed.
func (c *List[T]) At(i int) *T {
	if i < len(c.Kept) {
		return &c.Kept[i]
	}
	return &c.Added[i-len(c.Kept)]
}

// Run is some values that were added to a list together.
type Run struct{ From, Len uint32 }

// Add puts values at the end.
func (c *List[T]) Add(values ...T) Run {
	c.Added = append(c.Added, values...)
	return Run{uint32(c.Len() - len(values)), uint32(len(values))}
}

// Of returns values that must not be changed.
func (c *List[T]) Of(r Run) []T {
	if r.Len == 0 {
		return nil
	}
	list, from := c.Kept, int(r.From)
	if from >= len(list) {
		list, from = c.Added, from-len(list)
	}
	return list[from : from+int(r.Len) : from+int(r.Len)]
}

// align is what the place of each list in a cache is a multiple of, in bytes.
const alignment = 8

// Write writes how many values there are, and the memory of each. They must have no pointers. Errors of w are
// for its owner to notice.
func Write[T any](w io.Writer, parts ...[]T) {
	n, size := 0, int(unsafe.Sizeof(*new(T)))
	for _, p := range parts {
		n += len(p)
	}
	w.Write(binary.NativeEndian.AppendUint32(binary.NativeEndian.AppendUint32(nil, uint32(n)), uint32(size)))
	for _, p := range parts {
		w.Write(unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(p))), len(p)*size))
	}
	w.Write(make([]byte, -n*size&(alignment-1)))
}

// Read returns what Write wrote, where it lies, and moves on behind it. Where that is not there, or is of
// another type or another kind of machine, it leaves nil to read.
func Read[T any](b *[]byte) []T {
	rest, size := *b, uint64(unsafe.Sizeof(*new(T)))
	*b = nil
	if len(rest) < alignment || uintptr(unsafe.Pointer(&rest[0]))%alignment != 0 {
		return nil
	}
	n := uint64(binary.NativeEndian.Uint32(rest))
	end := alignment + (n*size+alignment-1)&^(alignment-1)
	if uint64(binary.NativeEndian.Uint32(rest[4:])) != size || end > uint64(len(rest)) {
		return nil
	}
	if *b = rest[end:]; n == 0 {
		return nil
	}
	return unsafe.Slice((*T)(unsafe.Pointer(&rest[alignment])), n)
}
