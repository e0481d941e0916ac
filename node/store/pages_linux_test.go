package store_test

import (
	"bytes"
	"fmt"
	"os"
	"testing"

	"coop/crdt/record"
)

// TestSyncWritesLittle checks that syncing one record writes only a few pages,
// anywhere in the log. It passes trivially on a kernel whose pages do not grow,
// and on a memory-backed directory.
func TestSyncWritesLittle(t *testing.T) {
	written := func() (n int) {
		b, _ := os.ReadFile("/proc/self/io")
		_, behind, _ := bytes.Cut(b, []byte("\nwrite_bytes:"))
		fmt.Sscan(string(behind), &n)
		return n
	}
	const syncs = 50
	s, rs := open(t, t.TempDir()), make([]*record.Record, 10_000+syncs)
	for i := range rs {
		rs[i] = &record.Record{Raw: make([]byte, 200), Body: make([]byte, 300)}
	}
	appendAll(t, s, rs[syncs:], 100)
	before := written()
	appendAll(t, s, rs[:syncs], 1)
	if each := (written() - before) / syncs; each > 8*os.Getpagesize() {
		t.Errorf("each sync writes %d bytes", each)
	}
}
