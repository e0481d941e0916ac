package table

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"runtime"
	"sync/atomic"

	"coop/crdt/record"
)

// Cache is a writer to which a table of more than a few rows also writes where each of them ends. Read then decodes no
// row before somebody asks for it: what a start costs does not grow with the table.
type Cache struct{ io.Writer }

// few is how many rows are decoded at once in any case.
const maxEagerRows = 16

// endLen is the length of the number that says where a row ends, in bytes.
const endLen = 8

// stride is how many rows make a part. A search keeps the first key of each part that it looks at, and no other: so to
// add rows to a large table does not bring the old ones into the heap.
const stride = 32

// small is up to how many rows a search keeps all that it looks at: those of members are asked for again and again.
const maxMemoizedRows = 4096

// codec reads the rows of one type of table.
type codec struct {
	row func([]byte) (i item, rest []byte, err error)
	key func([]byte) (key any, err error) // of a row
}

// kept are encoded rows, in the order of their keys. They never change, and any goroutine may read them.
type cachedRows struct {
	rows, ends []byte
	owner      any // of their memory
	decode     codec
	parts      []atomic.Pointer[part]
}

// part is what was decoded of some rows.
type part struct {
	first any // key
	rows  [stride]atomic.Pointer[item]
}

func (k *cachedRows) len() int { return len(k.ends) / endLen }

// begin returns where a row begins, or the last one ends.
func (k *cachedRows) begin(at int) uint64 {
	if at == 0 {
		return 0
	}
	return binary.LittleEndian.Uint64(k.ends[(at-1)*endLen:])
}

func (k *cachedRows) part(no int) *part {
	if k.parts[no].Load() == nil {
		k.parts[no].CompareAndSwap(nil, &part{first: k.decodeKey(no * stride)})
	}
	return k.parts[no].Load()
}

func (k *cachedRows) item(at int) item {
	decoded := &k.part(at / stride).rows[at%stride]
	if i := decoded.Load(); i != nil {
		return *i
	}
	i, _, err := k.decode.row(k.rows[k.begin(at):])
	k.wasRead(err)
	decoded.Store(&i)
	return i
}

func (k *cachedRows) key(at int) any {
	switch p := k.part(at / stride); {
	case at%stride == 0:
		return p.first
	case k.len() <= maxMemoizedRows || p.rows[at%stride].Load() != nil:
		return k.item(at).key
	}
	return k.decodeKey(at)
}

func (k *cachedRows) decodeKey(at int) any {
	key, err := k.decode.key(k.rows[k.begin(at):])
	k.wasRead(err)
	return key
}

// wasRead ends each look at the bytes: until then their owner must live.
func (k *cachedRows) wasRead(err error) {
	if runtime.KeepAlive(k); err != nil {
		panic("table: a cache that was found whole is damaged: " + err.Error())
	}
}

// encode hands out all rows in order, in runs: one that was changed, or those that are kept from one place up to
// another. It decodes only what it takes to find those places.
func (t *tree) encode(changed func(row []byte), kept func(from, to int)) {
	from := 0
	t.changed.Scan(func(i item) bool {
		to, hidden := t.search(i.key)
		kept(from, to)
		if from = to; hidden {
			from++
		}
		if i.row != nil {
			changed(record.Marshal(i.row))
		}
		return true
	})
	kept(from, t.cached.len())
}

// writeTo writes the number of rows, negative if their ends follow, and the rows.
func (t *tree) writeTo(w io.Writer) (n int64, err error) {
	write := func(b []byte) {
		if err == nil && len(b) > 0 {
			var k int
			k, err = w.Write(b)
			n += int64(k)
		}
	}
	k := t.cached
	defer k.wasRead(nil)
	if _, cache := w.(Cache); !cache || t.len <= maxEagerRows {
		write(record.Marshal(t.len))
		t.encode(write, func(from, to int) { write(k.rows[k.begin(from):k.begin(to)]) })
		return n, err
	}
	var runs [][]byte
	ends, end := make([]byte, 0, t.len*endLen), uint64(0)
	ended := func(rowLen uint64) {
		end += rowLen
		ends = binary.LittleEndian.AppendUint64(ends, end)
	}
	t.encode(func(row []byte) {
		runs = append(runs, row)
		ended(uint64(len(row)))
	}, func(from, to int) {
		if from < to {
			runs = append(runs, k.rows[k.begin(from):k.begin(to)])
		}
		for at := from; at < to; at++ {
			ended(k.begin(at+1) - k.begin(at))
		}
	})
	write(record.Marshal(-t.len))
	write(ends)
	for _, run := range runs {
		write(run)
	}
	return n, err
}

// Read fills an empty table from what WriteTo wrote and returns the bytes
// behind it. It is for caches this node wrote itself: an error means that the
// cache is damaged and must be thrown away. What was written to a Cache is not looked through: a checksum must have
// shown it whole, and it must not change while the owner can be reached. The table and its Clones hold on to that.
func (t Table[K, V]) Read(b []byte, owner any) (rest []byte, err error) {
	rest, err = t.tree.read(b, owner, codec{row: func(b []byte) (item, []byte, error) {
		p := new(pair[K, V])
		rest, err := record.UnmarshalFirst(b, p)
		return p.item(), rest, err
	}, key: func(b []byte) (any, error) {
		k := new(K)
		_, err := record.UnmarshalFirst(b[1:], k) // behind the head of the pair
		return k, err
	}})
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
	if n < 0 {
		return t.adoptRows(b, -int(n), owner, decode)
	}
	for range n {
		var i item
		if i, b, err = decode.row(b); err != nil {
			return nil, err
		}
		t.writable().Load(i)
	}
	if t.len = t.changed.Len(); t.len != int(n) {
		return nil, fmt.Errorf("%d keys, not %d", t.len, n)
	}
	return b, nil
}

// keep takes so many rows as they are. The first shows whether they are of the right type.
func (t *tree) adoptRows(b []byte, n int, owner any, decode codec) (rest []byte, err error) {
	if n <= maxEagerRows || n > len(b)/endLen {
		return nil, errors.New("its ends are cut off")
	}
	k := &cachedRows{ends: b[:n*endLen], owner: owner, decode: decode, parts: make([]atomic.Pointer[part], (n-1)/stride+1)}
	if b = b[n*endLen:]; k.begin(n) > uint64(len(b)) {
		return nil, errors.New("its rows are cut off")
	}
	k.rows, rest = b[:k.begin(n)], b[k.begin(n):]
	if _, _, err := decode.row(k.rows); err != nil {
		return nil, err
	}
	t.cached, t.len = k, n
	return rest, nil
}

// Read fills empty tables from what Write wrote and returns the bytes behind them.
func Read(b []byte, owner any, tables []Any) (rest []byte, err error) {
	for _, t := range tables {
		if b, err = t.Read(b, owner); err != nil {
			return nil, err
		}
	}
	return b, nil
}
