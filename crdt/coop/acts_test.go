package coop_test

import (
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
)

// A command copies the state for its trial, for rolling back, for the provisional layer and for readers. The cost of a
// copy must not grow by more than a few words with each table.
func TestCopyOfStateIsCheap(t *testing.T) {
	_, desks := foundUpgraded(t, "Ana")
	c, device := desks[0].c, desks[0].device()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	const runs = 1000
	allocations := testing.AllocsPerRun(runs, func() { c.Trial(device) })
	runtime.ReadMemStats(&after)
	bytes := (after.TotalAlloc - before.TotalAlloc) / runs
	t.Logf("a trial begins with %v allocations of %d bytes", allocations, bytes)
	tables := countTables(reflect.TypeFor[coop.Acts]())
	padding := 8 * (uint64(cap(slices.Grow([]*int(nil), int(tables)))) - tables) // up to the allocator's size class
	if allocations > 3 || bytes-padding > 1<<10+16*tables {
		t.Errorf("that is more than 3 allocations, or than 1 KiB and two words for each of %d tables", tables)
	}
}

// countTables counts the tables in a state, including those of the states that it points to.
func countTables(t reflect.Type) (n uint64) {
	switch {
	case t.PkgPath() == "coop/crdt/table" && strings.HasPrefix(t.Name(), "Table["):
		return 1
	case t.Kind() == reflect.Pointer && t.Elem().Name() == "State":
		return countTables(t.Elem())
	case t.Kind() == reflect.Struct:
		for field := range t.Fields() {
			n += countTables(field.Type)
		}
	}
	return n
}
