// Package column stores lists of pointer-free values in a cache file in their in-memory layout.
// Loading a list decodes and copies nothing, and the garbage collector never scans it. The format
// is specific to the machine that wrote it.
package column

import (
	"encoding/binary"
	"io"
	"unsafe"
)

// List is an append-only list. Kept is the prefix that was loaded from a cache and must not be
// modified. Added holds the values appended since.
type List[T any] struct{ Kept, Added []T }

// Len returns the number of values.
func (c *List[T]) Len() int { return len(c.Kept) + len(c.Added) }

// At returns a pointer to the value at index i. The caller must not modify it.
func (c *List[T]) At(i int) *T {
	if i < len(c.Kept) {
		return &c.Kept[i]
	}
	return &c.Added[i-len(c.Kept)]
}

// Run is the index range of the values from one call of [List.Add].
type Run struct{ From, Len uint32 }

// Add appends values and returns their range.
func (c *List[T]) Add(values ...T) Run {
	c.Added = append(c.Added, values...)
	return Run{uint32(c.Len() - len(values)), uint32(len(values))}
}

// Of returns the values in r. The caller must not modify them.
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

// alignment is the alignment of each list in a cache, in bytes.
const alignment = 8

// Write writes the concatenation of parts as one list: the count, the element size, and the raw
// memory of the values. T must not contain pointers. Write ignores errors, so the caller must get
// them from w.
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

// Read returns the list that [Write] wrote at the start of *b, without copying it, and advances *b
// past it. If the data is truncated or misaligned, or has a different element size or byte order,
// Read sets *b to nil.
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
	*b = rest[end:]
	if n == 0 {
		return nil
	}
	return unsafe.Slice((*T)(unsafe.Pointer(&rest[alignment])), n)
}
