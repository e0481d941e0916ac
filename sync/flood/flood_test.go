package flood_test

import (
	"runtime"
	"testing"

	"coop/crdt/coop"
	"coop/sync/flood"
)

func memory() (m runtime.MemStats) {
	runtime.GC()
	runtime.ReadMemStats(&m)
	return m
}

// TestCosts bounds the cost of each flood to a node that accepts all of it, using machine-independent counters.
// Allocations reveal the work that no counter covers.
func TestCosts(t *testing.T) {
	const rounds = 24
	for _, f := range flood.Floods {
		t.Run(f.Name, func(t *testing.T) {
			v := flood.NewVillage(12, rounds)
			rs, bytes := v.Flood(f, flood.Size{Records: 2000, Bytes: 1 << 30}), uint64(0)
			for _, r := range rs {
				bytes += uint64(len(r.Encode()))
			}
			n, began := uint64(len(rs)), memory()
			within := func(what string, most coop.Work, allocated uint64, do func()) {
				t.Helper()
				w, m := v.Work(), memory()
				do()
				got, now := v.Work(), memory()
				for name, is := range map[string][2]uint64{
					"records folded": {got.Folded - w.Folded, most.Folded}, "copies": {got.Copies - w.Copies, most.Copies},
					"proposals judged": {got.Judged - w.Judged, most.Judged}, "steps": {got.Steps - w.Steps, most.Steps},
					"edits run": {got.Edits - w.Edits, most.Edits}, "bytes allocated": {now.TotalAlloc - m.TotalAlloc, allocated},
					// Extra terms: the header table, the provisional layer and the caches.
					"bytes of heap": {max(now.HeapAlloc, began.HeapAlloc) - began.HeapAlloc, 3*bytes + 200*n + 3<<20},
				} {
					if is[0] > is[1] {
						t.Errorf("%s: %d %s, more than %d", what, is[0], name, is[1])
					}
				}
			}
			all := coop.Work{Folded: 5 * n, Copies: n / 16, Judged: 16 * n, Steps: 120 * n, Edits: n + 1}
			within("to take it", all, 16<<10*n, func() { v.Take(rs...); v.Next() })
			within("the next honest act", coop.Work{Folded: 2*coop.MaxProvisional + 8, Copies: 12, Steps: 5000}, 5<<20, v.Next)
			within("to minute it", all, 16<<10*n, v.Minute)
			within("the next after that", coop.Work{Folded: 8, Copies: 2, Steps: 1000}, 64<<10, v.Next)
		})
	}
}
