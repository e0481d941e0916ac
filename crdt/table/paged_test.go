package table_test

import (
	"bytes"
	"runtime"
	"strings"
	"testing"

	"coop/crdt/column"
	"coop/crdt/history"
	"coop/crdt/table"
)

// A pagedCache is a cache with a bulk.
type pagedCache struct {
	bytes.Buffer
	bulk bulk
}

func (c *pagedCache) Bulk() column.Bulk { return &c.bulk }

type bulk struct{ bytes.Buffer }

func (b *bulk) Page(no int) []byte {
	rest := b.Bytes()[no*column.PageBytes:]
	return bytes.Clone(rest[:min(len(rest), column.PageBytes)])
}

func TestReadingPagedTableRetainsFewRows(t *testing.T) {
	const rows, rowBytes, maxRetained = 20_000, 2000, 12 << 20
	text := strings.Repeat("x", rowBytes)
	written := table.New[history.Ref, string]()
	for i := range history.Ref(rows) {
		written.Put(i, text)
	}
	var cache pagedCache
	written.WriteTo(table.Cache{Writer: &cache})
	if cache.Len() > 100 {
		t.Errorf("the head has %d bytes", cache.Len())
	}
	heapBytes := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}

	before := heapBytes()
	read := table.New[history.Ref, string]()
	if _, err := read.Read(cache.Bytes(), &table.Paged{Pages: &cache.bulk}); err != nil {
		t.Fatal(err)
	}
	var next history.Ref
	for key, value := range read.All() {
		if key != next || value != text {
			t.Fatalf("row %d differs", next)
		}
		next++
	}
	if next != rows {
		t.Errorf("read %d rows", next)
	}
	if retained := heapBytes() - before; retained > maxRetained {
		t.Errorf("reading %d bytes has retained %d", rows*rowBytes, retained)
	}
	runtime.KeepAlive(read)
}
