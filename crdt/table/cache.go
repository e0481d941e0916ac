package table

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"reflect"
	"runtime"
	"sync/atomic"
	"unsafe"

	"coop/crdt/column"
	"coop/crdt/record"
)

// Cache wraps a writer so that large tables also write an index of their row offsets. [Table.Read]
// then decodes rows on demand, which keeps startup time independent of table size.
type Cache struct{ io.Writer }

// maxEagerRows is the size up to which a table has no index and is decoded in full.
const maxEagerRows = 16

// endLen is the size of one row's end offset in bytes.
const endLen = 8

// stride is the number of rows in a [part]. In a large table, a search retains only the first key
// of each part it visits, so inserting rows does not pull the old ones into the heap.
const stride = 32

// maxMemoizedRows is the table size up to which a search retains every row it visits. Small tables,
// such as that of members, are queried repeatedly.
const maxMemoizedRows = 4096

// codec decodes the rows of one table type.
type codec struct{ pairType, keyType reflect.Type }

// keyField is the index of the field Key in a [pair].
const keyField = 1

func newCodec(pairType reflect.Type) codec { return codec{pairType, pairType.Field(keyField).Type} }

func (c codec) row(b []byte) (row unsafe.Pointer, rest []byte, err error) {
	p := reflect.New(c.pairType)
	rest, err = record.UnmarshalFirst(b, p.Interface())
	return p.UnsafePointer(), rest, err
}

// key decodes only a row's key.
func (c codec) key(b []byte) (unsafe.Pointer, error) {
	key := reflect.New(c.keyType)
	_, err := record.UnmarshalFirst(b[1:], key.Interface()) // skip the pair's array header
	return key.UnsafePointer(), err
}

// cachedRows holds encoded rows in key order. It is immutable apart from memoized decoding, and
// safe for concurrent use.
type cachedRows struct {
	rows, ends column.Region
	owner      any    // keeps the memory of rows and ends alive
	paged      *Paged // nil unless rows and ends are in pages
	decode     codec
	prefix     prefixFunc
	parts      []atomic.Pointer[part]
	transient  bool // whether decoded rows are dropped after use; see [Scan]
}

// part memoizes the decoding of [stride] consecutive rows.
type part struct {
	first item                        // key of the first row
	rows  atomic.Pointer[decodedRows] // nil until a row is decoded
}

// decodedRows holds the rows of a [part] that were decoded. Each is read and written atomically.
type decodedRows [stride]unsafe.Pointer

func (k *cachedRows) len() int { return k.ends.Len() / endLen }

// begin returns the offset of row at. For at == k.len(), it returns the end of the last row.
func (k *cachedRows) begin(at int) int {
	if at == 0 {
		return 0
	}
	return int(binary.LittleEndian.Uint64(k.ends.Slice((at-1)*endLen, at*endLen)))
}

// encoded returns the encoding of a row.
func (k *cachedRows) encoded(at int) []byte { return k.rows.Slice(k.begin(at), k.begin(at+1)) }

func (k *cachedRows) part(no int) *part {
	if k.parts[no].Load() == nil {
		k.parts[no].CompareAndSwap(nil, &part{first: k.prefix.keyItem(k.decodeKey(no * stride))})
	}
	return k.parts[no].Load()
}

// memoized returns a row if it is decoded already, and otherwise nil.
func (k *cachedRows) memoized(at int) unsafe.Pointer {
	if rows := k.part(at / stride).rows.Load(); rows != nil {
		return atomic.LoadPointer(&rows[at%stride])
	}
	return nil
}

func (k *cachedRows) row(at int) unsafe.Pointer {
	if row := k.memoized(at); row != nil {
		return row
	}
	encoded := k.encoded(at)
	row, _, err := k.decode.row(encoded)
	k.wasRead(err)
	if !k.transient {
		k.memoize(at, row, len(encoded))
	}
	return row
}

// memoize retains a decoded row. Concurrent calls may lose one, which is then decoded again.
func (k *cachedRows) memoize(at int, row unsafe.Pointer, encodedLen int) {
	p := k.part(at / stride)
	bytes := int(k.decode.pairType.Size()) + decodedPerEncodedByte*encodedLen
	rows := p.rows.Load()
	if rows == nil {
		rows = new(decodedRows)
		bytes += int(unsafe.Sizeof(*rows))
		p.rows.Store(rows)
	}
	atomic.StorePointer(&rows[at%stride], row)
	if k.paged != nil {
		k.paged.retain(p, bytes)
	}
}

// Paged is the owner to pass to [Table.Read] for a cache with a bulk. It also bounds the decoded rows that all tables
// of that cache retain, so that reading a whole table does not move it into the heap.
type Paged struct {
	Pages column.Pages
	Owner any // keeps Pages open

	retained atomic.Pointer[retainedPart] // the latest part that has gained a decoded row
}

// A retainedPart is an entry in a list of the parts that have decoded rows.
type retainedPart struct {
	part    *part
	bytes   int // the estimated size of the rows of this entry and all earlier ones
	earlier *retainedPart
}

// maxRetainedBytes limits [retainedPart.bytes]. A decoded row takes about three times its encoding.
const maxRetainedBytes, decodedPerEncodedByte = 12 << 20, 3

// retain accounts for bytes that were added to the decoded rows of a part. At the limit, it drops all such rows.
func (c *Paged) retain(p *part, bytes int) {
	latest := &retainedPart{part: p}
	for added := false; !added; added = c.retained.CompareAndSwap(latest.earlier, latest) {
		latest.earlier = c.retained.Load()
		latest.bytes = bytes + int(unsafe.Sizeof(*latest))
		if latest.earlier != nil {
			latest.bytes += latest.earlier.bytes
		}
	}
	if latest.bytes > maxRetainedBytes {
		for r := c.retained.Swap(nil); r != nil; r = r.earlier {
			r.part.rows.Store(nil)
		}
	}
}

// key returns the key of a row. An ID is read in place, so the caller must end with [cachedRows.wasRead].
func (k *cachedRows) key(at int) unsafe.Pointer {
	switch {
	case k.decode.keyType == reflect.TypeFor[record.ID]():
		begin := k.begin(at)
		return unsafe.Pointer((*record.ID)(k.rows.Slice(begin+idStart, begin+idEnd)))
	case k.len() <= maxMemoizedRows || k.memoized(at) != nil:
		return k.row(at)
	}
	return k.decodeKey(at)
}

func (k *cachedRows) decodeKey(at int) unsafe.Pointer {
	key, err := k.decode.key(k.encoded(at))
	k.wasRead(err)
	return key
}

// wasRead must end every access to the encoded bytes, to keep their owner alive until then. It
// panics on a decoding error, because the cache's checksum was already verified.
func (k *cachedRows) wasRead(err error) {
	runtime.KeepAlive(k)
	if err != nil {
		panic("table: a cache that was found whole is damaged: " + err.Error())
	}
}

// A piece is a range of unchanged cached rows, and the changed row that follows it.
type piece struct {
	from, to int
	changed  []byte // the row's encoding, or nil
}

// encode visits all rows in order. It decodes only the keys needed to find the ranges of the pieces.
func (t *tree) encode(visit func(piece)) {
	from := 0
	changes(t).Scan(func(i item) bool {
		to, hidden := t.search(i.key)
		p := piece{from: from, to: to}
		if i.isRow() {
			p.changed = record.Marshal(reflect.NewAt(t.row, i.key).Interface())
		}
		visit(p)
		from = to
		if hidden {
			from++
		}
		return true
	})
	visit(piece{from: from, to: t.cached.len()})
}

// A countingWriter counts what it writes, and writes nothing after an error.
type countingWriter struct {
	to  io.Writer
	n   int64
	err error
}

func (w *countingWriter) Write(b []byte) (n int, err error) {
	if w.err == nil && len(b) > 0 {
		n, w.err = w.to.Write(b)
		w.n += int64(n)
	}
	return n, w.err
}

// writeTo writes the row count and the rows. A negative count means that the rows' end offsets come
// first, unless it is [pagedMark].
func (t *tree) writeTo(w io.Writer) (n int64, err error) {
	k := t.cached
	defer k.wasRead(nil)
	out := &countingWriter{to: w}
	cache, isCache := w.(Cache)
	if !isCache || t.len <= maxEagerRows {
		out.Write(record.Marshal(t.len))
		t.encode(func(p piece) { k.writeRows(out, p) })
		return out.n, out.err
	}
	var pieces []piece
	length := t.len * endLen
	t.encode(func(p piece) {
		pieces = append(pieces, p)
		length += k.begin(p.to) - k.begin(p.from) + len(p.changed)
	})
	if bulk := column.BulkFor(cache.Writer, length); bulk != nil {
		out.Write(record.Marshal(pagedMark))
		out.Write(record.Marshal(pagedPlace{Rows: uint32(t.len), Offset: uint64(bulk.Len()), Length: uint64(length)}))
		out.to = bulk
	} else {
		out.Write(record.Marshal(-t.len))
	}
	k.writeEnds(out, pieces)
	for _, p := range pieces {
		k.writeRows(out, p)
	}
	return out.n, out.err
}

func (k *cachedRows) writeRows(w io.Writer, p piece) {
	if p.from < p.to {
		kept := k.rows.Cut(k.begin(p.from), k.begin(p.to))
		kept.CopyTo(w)
	}
	w.Write(p.changed)
}

// writeEnds writes the end offset of each row of the pieces.
func (k *cachedRows) writeEnds(w io.Writer, pieces []piece) {
	buffer := make([]byte, 0, column.PageBytes)
	end := 0
	add := func() {
		buffer = binary.LittleEndian.AppendUint64(buffer, uint64(end))
		if len(buffer) == cap(buffer) {
			w.Write(buffer)
			buffer = buffer[:0]
		}
	}
	for _, p := range pieces {
		shift := end - k.begin(p.from)
		for ends := k.ends.Cut(p.from*endLen, p.to*endLen); ends.Len() > 0; {
			for b := ends.Next(); len(b) > 0; b = b[endLen:] {
				end = int(binary.LittleEndian.Uint64(b)) + shift
				add()
			}
		}
		if p.changed != nil {
			end += len(p.changed)
			add()
		}
	}
	w.Write(buffer)
}

// Read fills an empty table from the output of [Table.WriteTo] and returns the remaining bytes. Use
// it only for this node's own caches. After an error, the cache is damaged and must be discarded.
//
// Rows that were written to a [Cache] are decoded lazily from b. The caller must have verified b
// with a checksum, and b must not change while owner is reachable. The table and its clones keep
// owner reachable. If the cache has a bulk, owner must be a [*Paged].
//
//go:noinline
func (t untyped) Read(b []byte, owner any) (rest []byte, err error) {
	rest, err = t.head.writable().read(b, owner, newCodec(t.head.tree.row))
	if err != nil {
		return nil, fmt.Errorf("table: %w", err)
	}
	return rest, nil
}

func (t *tree) read(b []byte, owner any, decode codec) (rest []byte, err error) {
	var n int32
	if b, err = record.UnmarshalFirst(b, &n); err != nil {
		return nil, err
	}
	if n == pagedMark {
		return t.readPaged(b, owner, decode)
	}
	if n < 0 {
		length, err := t.adoptRows(column.InPlace(b), -int(n), owner, decode)
		return b[length:], err
	}
	for range n {
		var row unsafe.Pointer
		if row, b, err = decode.row(b); err != nil {
			return nil, err
		}
		changes(t).Load(t.rowItem(row))
	}
	if t.len = changes(t).Len(); t.len != int(n) {
		return nil, fmt.Errorf("%d keys, not %d", t.len, n)
	}
	return b, nil
}

// adoptRows installs the n indexed rows at the start of r, and returns their length with the index.
// It decodes only the first, as a check of their type.
func (t *tree) adoptRows(r column.Region, n int, owner any, decode codec) (length int, err error) {
	if n <= maxEagerRows || n > r.Len()/endLen {
		return 0, errors.New("its ends are cut off")
	}
	k := &cachedRows{ends: r.Cut(0, n*endLen), owner: owner, decode: decode, prefix: t.prefix,
		parts: make([]atomic.Pointer[part], (n-1)/stride+1)}
	first, all := k.begin(1), k.begin(n)
	if first < 0 || first > all || all > r.Len()-n*endLen {
		return 0, errors.New("its rows are cut off")
	}
	length = n*endLen + all
	k.rows = r.Cut(n*endLen, length)
	if _, _, err := decode.row(k.encoded(0)); err != nil {
		return 0, err
	}
	t.cached, t.len = k, n
	return length, nil
}

// Read fills empty tables from the output of [Write] and returns the remaining bytes. See
// [Table.Read].
func Read(b []byte, owner any, tables []Any) (rest []byte, err error) {
	for _, t := range tables {
		if b, err = t.Read(b, owner); err != nil {
			return nil, err
		}
	}
	return b, nil
}
