package history

import (
	"encoding/binary"
	"io"
	"unsafe"
)

// column is a list of values without pointers. Its first part may lie in a cache, where nothing is decoded or copied.
type column[T any] struct{ kept, added []T }

func (c *column[T]) len() int { return len(c.kept) + len(c.added) }

// at returns a value that must not be changed.
func (c *column[T]) at(i int) *T {
	if i < len(c.kept) {
		return &c.kept[i]
	}
	return &c.added[i-len(c.kept)]
}

// run is some values that were added to a column together.
type run struct{ from, len uint32 }

func (c *column[T]) add(values ...T) run {
	c.added = append(c.added, values...)
	return run{uint32(c.len() - len(values)), uint32(len(values))}
}

// of returns values that must not be changed.
func (c *column[T]) of(r run) []T {
	if r.len == 0 {
		return nil
	}
	list, from := c.kept, int(r.from)
	if from >= len(list) {
		list, from = c.added, from-len(list)
	}
	return list[from : from+int(r.len) : from+int(r.len)]
}

// align is what the place of each list in a cache is a multiple of, in bytes.
const align = 8

// writeList writes how many values there are, and the memory of each. They must have no pointers.
func writeList[T any](w io.Writer, parts ...[]T) {
	n, size := 0, int(unsafe.Sizeof(*new(T)))
	for _, p := range parts {
		n += len(p)
	}
	w.Write(binary.NativeEndian.AppendUint32(binary.NativeEndian.AppendUint32(nil, uint32(n)), uint32(size)))
	for _, p := range parts {
		w.Write(unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(p))), len(p)*size))
	}
	w.Write(make([]byte, -n*size&(align-1)))
}

// readList returns what writeList wrote, where it lies, and moves on behind it. Where that is not there, or is of
// another type or another kind of machine, it leaves nil to read.
func readList[T any](b *[]byte) []T {
	rest, size := *b, uint64(unsafe.Sizeof(*new(T)))
	*b = nil
	if len(rest) < align || uintptr(unsafe.Pointer(&rest[0]))%align != 0 {
		return nil
	}
	n := uint64(binary.NativeEndian.Uint32(rest))
	end := align + (n*size+align-1)&^(align-1)
	if uint64(binary.NativeEndian.Uint32(rest[4:])) != size || end > uint64(len(rest)) {
		return nil
	}
	if *b = rest[end:]; n == 0 {
		return nil
	}
	return unsafe.Slice((*T)(unsafe.Pointer(&rest[align])), n)
}
