//go:build cgo

package crosscheck_test

import (
	"io"
	"runtime"
	"slices"
	"testing"

	"coop/crdt/document"
	"coop/internal/lab/nodetest"
	"coop/node/view"
)

// TestExportsShareOneProcess also checks that small documents do not cost a garbage collection each.
func TestExportsShareOneProcess(t *testing.T) {
	const exports = 30
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	starts, honest := 0, ana.Automerge
	ana.Automerge = func() (io.ReadWriteCloser, error) {
		starts++
		return honest()
	}
	ana.Reopen()
	id, _ := ana.Offers("Apples")
	var steps document.Steps
	if err := ana.Read(t.Context(), func(v *view.View) { steps, _ = v.Coop.Library().Steps(id) }); err != nil {
		t.Fatal(err)
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range exports {
		if _, err := ana.Checker.Export(t.Context(), steps); err != nil {
			t.Fatal(err)
		}
	}
	runtime.ReadMemStats(&after)
	if forced := after.NumForcedGC - before.NumForcedGC; starts > 2 || forced > exports/10 {
		t.Errorf("%d exports took %d processes and %d collections", exports, starts, forced)
	}
}

// TestProgressCountsRecordsLeft reads the progress at the moment when a check starts its process.
func TestProgressCountsRecordsLeft(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	var left []int
	note := func() {
		scanned, records := ana.Checker.Progress()
		left = append(left, records-scanned)
	}
	honest := ana.Automerge
	ana.Automerge = func() (io.ReadWriteCloser, error) {
		note()
		return honest()
	}
	ana.Reopen()
	ana.Offers("Apples")
	runCheck(t, ana, 1)
	left = nil
	ana.Offers("Pears")
	ana.Offers("Plums")
	runCheck(t, ana, 2)
	if note(); !slices.Equal(left, []int{2, 0}) {
		t.Errorf("records left during and after a check: %v", left)
	}
}
