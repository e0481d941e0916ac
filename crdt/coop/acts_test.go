package coop_test

import (
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/table"
)

// A command copies the state for its trial, for the provisional layer and for readers. Each table may add only its
// field and a head of one word to a copy.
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
	allocated := func(n uint64) uint64 { return uint64(cap(slices.Grow([]byte(nil), int(n)))) } // the size class
	const trial, otherFields, head = 128, 1 << 10, 8
	field := uint64(reflect.TypeFor[table.Index]().Size())
	if limit := trial + allocated(otherFields+field*tables) + allocated(head*tables); allocations > 3 || bytes > limit {
		t.Errorf("that is more than 3 allocations, or than %d bytes for %d tables", limit, tables)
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
