package column

import "io"

// PageBytes is the size of a page.
const PageBytes = 4 << 10

// Pages is the bulk of a cache. It is immutable, and safe for concurrent use.
type Pages interface {
	// Len returns the number of bytes.
	Len() int
	// Page returns the bytes from no × [PageBytes] on, aligned to 8 bytes. Only the last page may be
	// shorter. They stay valid, and must not be modified. Like a read from a mapped file, Page
	// panics if the storage fails.
	Page(no int) []byte
}

// Bulk receives the bytes that will be read as [Pages].
type Bulk interface {
	io.Writer
	// Len returns the number of bytes written so far.
	Len() int
}

// A PagedWriter writes a cache that has a bulk. Its method Write appends to the head.
type PagedWriter interface {
	io.Writer
	// Bulk returns the same value each time, which is nil if everything must go into the head.
	Bulk() Bulk
}

// MinPagedBytes is the size from which a list or table goes into the bulk. Tests lower it.
var MinPagedBytes = 4 * PageBytes

// BulkFor returns the bulk of w at an aligned offset, or nil if length bytes should be written to
// w itself.
func BulkFor(w io.Writer, length int) Bulk {
	paged, ok := w.(PagedWriter)
	if !ok || length < MinPagedBytes {
		return nil
	}
	bulk := paged.Bulk()
	if bulk != nil {
		bulk.Write(make([]byte, padding(bulk.Len())))
	}
	return bulk
}

// A Region is a range of a cache's bytes, which is in memory or in [Pages]. The zero value is empty.
type Region struct {
	inPlace []byte
	pages   Pages // nil if the bytes are in memory
	offset  int   // in pages
	len     int
}

// InPlace returns b as a region.
func InPlace(b []byte) Region { return Region{inPlace: b, len: len(b)} }

// InPages returns the region at an offset, or false if pages is nil or does not contain it.
func InPages(pages Pages, offset, length uint64) (Region, bool) {
	if pages == nil || offset > uint64(pages.Len()) || length > uint64(pages.Len())-offset {
		return Region{}, false
	}
	return Region{pages: pages, offset: int(offset), len: int(length)}, true
}

// Len returns the number of bytes.
func (r *Region) Len() int { return r.len }

// Cut returns a part of r.
func (r *Region) Cut(from, to int) Region {
	if r.pages == nil {
		return InPlace(r.inPlace[from:to])
	}
	if from < 0 || from > to || to > r.len {
		panic("column: a range is outside its region")
	}
	return Region{pages: r.pages, offset: r.offset + from, len: to - from}
}

// Slice returns a part of r as a slice, which the caller must not modify.
func (r *Region) Slice(from, to int) []byte {
	if r.pages == nil {
		return r.inPlace[from:to]
	}
	return r.gather(from, to)
}

// gather implements [Region.Slice] for pages. It copies the bytes only if they span several.
func (r *Region) gather(from, to int) []byte {
	rest := r.Cut(from, to)
	first := rest.Next()
	if rest.len == 0 {
		return first
	}
	length := to - from
	all := append(make([]byte, 0, length+padding(length)), first...) // this capacity makes Go align it
	for rest.len > 0 {
		all = append(all, rest.Next()...)
	}
	return all
}

// Next removes and returns as many of the first bytes as are contiguous in memory.
func (r *Region) Next() (b []byte) {
	if r.pages == nil || r.len == 0 {
		b = r.inPlace
		*r = Region{}
		return b
	}
	b = r.pages.Page(r.offset / PageBytes)[r.offset%PageBytes:]
	n := min(len(b), r.len)
	r.offset += n
	r.len -= n
	return b[:n:n]
}

// CopyTo writes all bytes. The caller must get errors from w.
func (r *Region) CopyTo(w io.Writer) {
	for rest := *r; rest.len > 0; {
		w.Write(rest.Next())
	}
}
