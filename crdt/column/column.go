// Package column stores lists of pointer-free values in a cache file in their in-memory layout.
// Loading a list decodes and copies nothing, and the garbage collector never scans it. The format
// is specific to the machine that wrote it.
//
// A computer maps its caches into memory. Where that is impossible, a cache has two parts: a small
// head that is held in memory, and the bulk, which is read in [Pages].
package column

import (
	"encoding/binary"
	"io"
	"unsafe"
)

// List is an append-only list. It starts with the values that were loaded from a cache, which are
// called kept.
type List[T any] struct {
	Added []T // the values appended since

	kept    int
	inPlace []T    // the kept values, unless they are in pages
	region  Region // the bytes of the kept values
}

func sizeOf[T any]() int { return int(unsafe.Sizeof(*new(T))) }

// valuesOf returns the values whose memory is b.
func valuesOf[T any](b []byte) []T {
	if len(b) == 0 {
		return nil
	}
	return unsafe.Slice((*T)(unsafe.Pointer(&b[0])), len(b)/sizeOf[T]())
}

func keptList[T any](r Region) List[T] {
	return List[T]{kept: r.Len() / sizeOf[T](), inPlace: valuesOf[T](r.inPlace), region: r}
}

// Len returns the number of values.
func (c *List[T]) Len() int { return c.kept + len(c.Added) }

// At returns a pointer to the value at index i. The caller must not modify it.
func (c *List[T]) At(i int) *T {
	if i >= c.kept {
		return &c.Added[i-c.kept]
	}
	if c.inPlace != nil {
		return &c.inPlace[i]
	}
	return (*T)(unsafe.Pointer(&c.region.Slice(i*sizeOf[T](), (i+1)*sizeOf[T]())[0]))
}

// Kept returns a list of the kept values in a range of indexes.
func (c *List[T]) Kept(from, to int) List[T] {
	return keptList[T](c.region.Cut(from*sizeOf[T](), to*sizeOf[T]()))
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
	from, to := int(r.From), int(r.From)+int(r.Len)
	switch {
	case from == to:
		return nil
	case from >= c.kept:
		return c.Added[from-c.kept : to-c.kept : to-c.kept]
	case c.inPlace != nil:
		return c.inPlace[from:to:to]
	}
	return valuesOf[T](c.region.Slice(from*sizeOf[T](), to*sizeOf[T]()))
}

// alignment is the alignment of each list in a cache, in bytes.
const alignment = 8

// pagedBit is set in the element size of a list whose values are in the bulk. Their offset follows.
const pagedBit = 1 << 31

// A Writer writes one list piece by piece: the count, the element size, and the raw memory of the
// values. T must not contain pointers. It ignores errors, so the caller must get them from the
// underlying writer.
type Writer[T any] struct {
	to      io.Writer
	padding int
	pending []T
}

// maxPending is how many values a [Writer] gathers for one write.
const maxPending = 512

// NewWriter starts a list of n values for [ReadList]. The caller must add exactly that many, and
// then close it.
func NewWriter[T any](w io.Writer, n int) *Writer[T] {
	return &Writer[T]{to: begin(w, BulkFor(w, n*sizeOf[T]()), n, sizeOf[T]()), padding: padding(n * sizeOf[T]())}
}

func padding(length int) int { return -length & (alignment - 1) }

// begin writes the start of a list, and returns where its values go. The bulk may be nil.
func begin(w io.Writer, bulk Bulk, n, size int) io.Writer {
	head := binary.NativeEndian.AppendUint32(nil, uint32(n))
	if bulk == nil {
		w.Write(binary.NativeEndian.AppendUint32(head, uint32(size)))
		return w
	}
	head = binary.NativeEndian.AppendUint32(head, uint32(size)|pagedBit)
	w.Write(binary.NativeEndian.AppendUint64(head, uint64(bulk.Len())))
	return bulk
}

// Add appends values to the list.
func (w *Writer[T]) Add(values ...T) {
	w.pending = append(w.pending, values...)
	if len(w.pending) >= maxPending {
		w.flush()
	}
}

// Copy appends all values of another list.
func (w *Writer[T]) Copy(c List[T]) {
	if c.Len() > 0 {
		w.flush()
		c.region.CopyTo(w.to)
		w.to.Write(bytesOf(c.Added))
	}
}

func (w *Writer[T]) flush() {
	w.to.Write(bytesOf(w.pending))
	w.pending = w.pending[:0]
}

// Close ends the list.
func (w *Writer[T]) Close() {
	w.flush()
	w.to.Write(make([]byte, w.padding))
}

func bytesOf[T any](values []T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(values))), len(values)*sizeOf[T]())
}

// WriteList writes the concatenation of lists as one, for [ReadList].
func WriteList[T any](w io.Writer, lists ...List[T]) {
	n := 0
	for _, c := range lists {
		n += c.Len()
	}
	all := NewWriter[T](w, n)
	for _, c := range lists {
		all.Copy(c)
	}
	all.Close()
}

// Write writes values as a list that is never put in the bulk, for [Read].
func Write[T any](w io.Writer, values []T) {
	begin(w, nil, len(values), sizeOf[T]())
	w.Write(bytesOf(values))
	w.Write(make([]byte, padding(len(values)*sizeOf[T]())))
}

// Read is like [ReadList] for the output of [Write].
func Read[T any](b *[]byte) []T { return valuesOf[T](readRegion(b, nil, sizeOf[T]()).inPlace) }

// ReadList returns the list at the start of *b, without copying it, and advances *b past it. Pages
// is nil if the cache has no bulk. If the data is truncated or misaligned, or has a different
// element size or byte order, ReadList sets *b to nil.
func ReadList[T any](b *[]byte, pages Pages) List[T] {
	return keptList[T](readRegion(b, pages, sizeOf[T]()))
}

func readRegion(b *[]byte, pages Pages, size int) Region {
	rest := *b
	*b = nil
	if len(rest) < alignment || uintptr(unsafe.Pointer(&rest[0]))%alignment != 0 {
		return Region{}
	}
	length := uint64(binary.NativeEndian.Uint32(rest)) * uint64(size)
	storedSize := binary.NativeEndian.Uint32(rest[4:])
	rest = rest[alignment:]
	if storedSize == uint32(size)|pagedBit && len(rest) >= alignment {
		r, ok := InPages(pages, binary.NativeEndian.Uint64(rest), length)
		if ok {
			*b = rest[alignment:]
		}
		return r
	}
	end := (length + alignment - 1) &^ (alignment - 1)
	if storedSize != uint32(size) || end > uint64(len(rest)) {
		return Region{}
	}
	*b = rest[end:]
	return InPlace(rest[:length])
}
