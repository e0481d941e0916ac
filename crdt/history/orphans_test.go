package history_test

import (
	"encoding/binary"
	"runtime"
	"testing"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/internal/lab/tier"
)

// fake returns a record of size bytes that is only fit for buffering.
func fake(n, size int) *record.Record {
	r := &record.Record{Raw: make([]byte, size-64)}
	binary.BigEndian.PutUint64(r.ID[:], uint64(n)+1)
	return r
}

func missingID(n int) (id record.ID) {
	id[0] = 'm'
	binary.BigEndian.PutUint64(id[8:], uint64(n))
	return id
}

func numbers(rs []*record.Record) (out []int) {
	for _, r := range rs {
		out = append(out, int(binary.BigEndian.Uint64(r.ID[:]))-1)
	}
	return out
}

func wantReady(t *testing.T, w *history.Orphans, id record.ID, want ...int) {
	t.Helper()
	got := numbers(w.Ready(id))
	if len(got) != len(want) {
		t.Fatalf("ready: got %v, want %v", got, want)
	}
	for i := range got {
		if got[i] != want[i] {
			t.Fatalf("ready: got %v, want %v", got, want)
		}
	}
}

func TestOrphansWaitForMissingRecord(t *testing.T) {
	w := history.NewOrphans()
	wantReady(t, w, missingID(0))
	for n := range 6 {
		w.Put(fake(n, 100), missingID(n%2))
		w.Put(fake(n, 100), missingID(n%2)) // again: no second copy
	}
	if got := w.Len(); got != 6 {
		t.Fatalf("%d wait, want 6", got)
	}
	wantReady(t, w, missingID(7))
	wantReady(t, w, missingID(1), 1, 3, 5)
	wantReady(t, w, missingID(1))
	if got := w.Len(); got != 3 {
		t.Fatalf("%d wait, want 3", got)
	}
	w.Put(fake(9, 100), missingID(1))
	wantReady(t, w, missingID(0), 0, 2, 4)
	wantReady(t, w, missingID(1), 9)
	if got := w.Len(); got != 0 {
		t.Errorf("%d wait, want none", got)
	}
}

// TestFullOrphanBufferDropsOldest fills the buffer by count and by size, and checks that only the
// oldest entries are dropped.
func TestFullOrphanBufferDropsOldest(t *testing.T) {
	tests := []struct {
		name  string
		size  int // of a record, bytes
		stays int
	}{
		{"by number", 100, history.MaxOrphans},
		{"by size", 64 << 10, history.MaxOrphanBytes / (64 << 10)},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			w := history.NewOrphans()
			const more = 40
			for n := range tt.stays + more {
				w.Put(fake(n, tt.size), missingID(n))
				if got, want := w.Len(), min(n+1, tt.stays); got != want {
					t.Fatalf("%d wait after %d, want %d", got, n+1, want)
				}
			}
			for n := range tt.stays + more {
				if n < more {
					wantReady(t, w, missingID(n))
				} else {
					wantReady(t, w, missingID(n), n)
				}
			}
			w.Put(fake(1, tt.size), missingID(1)) // the space is free again
			for n := range tt.stays - 1 {
				w.Put(fake(n+2, tt.size), missingID(n+2))
			}
			if got := w.Len(); got != tt.stays {
				t.Errorf("%d wait after all were taken out and others came, want %d", got, tt.stays)
			}
		})
	}
}

// TestOrphanAwaitedAgainCountsAsNew checks that an ID that is awaited again after arriving counts
// as new.
func TestOrphanAwaitedAgainCountsAsNew(t *testing.T) {
	w := history.NewOrphans()
	w.Put(fake(0, 100), missingID(0))
	w.Put(fake(1, 100), missingID(1))
	wantReady(t, w, missingID(0), 0)
	w.Put(fake(0, 100), missingID(0))
	for n := 2; n <= history.MaxOrphans; n++ {
		w.Put(fake(n, 100), missingID(n))
	}
	wantReady(t, w, missingID(1))
	wantReady(t, w, missingID(0), 0)
}

// TestOrphanFloodStaysWithinLimits checks that under a flood, for many IDs and for one, the buffer
// stays within its limits, keeps working and retains no memory.
func TestOrphanFloodStaysWithinLimits(t *testing.T) {
	tier.Long(t)
	tests := []struct {
		name    string
		missing func(n int) int
	}{
		{"each for another", func(n int) int { return n }},
		{"all for one", func(int) int { return 0 }},
		{"half for one", func(n int) int { return n * (n % 2) }},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			w := history.NewOrphans()
			before := heap()
			for n := range 100 * history.MaxOrphans {
				w.Put(fake(n, 300), missingID(tt.missing(n)))
				if w.Len() > history.MaxOrphans {
					t.Fatalf("%d wait, more than %d", w.Len(), history.MaxOrphans)
				}
			}
			const room = 2 << 20 // bytes: MaxWaiting such records and their places take less
			if got := heap() - before; got > room {
				t.Errorf("%d bytes kept", got)
			}
			w.Put(fake(-1, 300), missingID(-1))
			wantReady(t, w, missingID(-1), -1)
			runtime.KeepAlive(w)
		})
	}
}

// TestOrphansLeakNoMemory checks that nothing remains after records are added and removed.
func TestOrphansLeakNoMemory(t *testing.T) {
	w := history.NewOrphans()
	before := heap()
	for n := range 100_000 {
		w.Put(fake(n, 100), missingID(n))
		w.Ready(missingID(n))
	}
	if got := heap() - before; w.Len() != 0 || got > 256<<10 {
		t.Errorf("%d wait and %d bytes are kept, want none", w.Len(), got)
	}
	runtime.KeepAlive(w)
}

// heap returns the bytes in use.
func heap() int64 {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}
