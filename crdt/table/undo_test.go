package table_test

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"coop/crdt/record"
	"coop/crdt/table"
)

var errRefused = errors.New("refused")

var oneTable = table.LayoutOf[tableOf]()

func atomically(undo *table.Undo, rows tableOf, change func() error) error {
	oneTable.Track(&rows, undo)
	return undo.Do(change)
}

// undoModel makes random writes to a tracked table and to a map.
type undoModel struct {
	rows   tableOf
	want   mapOf
	undo   table.Undo
	last   record.ID // the key that was used last
	clones []tableOf
	saved  []mapOf
}

func (m *undoModel) play(t *rapid.T, depth int) {
	key := func() record.ID {
		if rapid.Bool().Draw(t, "another key") {
			m.last = idOf(rapid.IntRange(0, 90).Draw(t, "key"))
		}
		return m.last
	}
	for range rapid.IntRange(0, 8).Draw(t, "steps") {
		switch step := rapid.IntRange(0, 7).Draw(t, "step"); {
		case step < 2:
			k, v := key(), value{N: rapid.Int64().Draw(t, "n")}
			m.rows.Put(k, v)
			m.want[k] = v
		case step < 4:
			k := key()
			m.rows.Delete(k)
			delete(m.want, k)
		case step == 4:
			clone, want := table.Clone(m.rows), maps.Clone(m.want)
			if k := key(); rapid.Bool().Draw(t, "write to the clone") {
				clone.Delete(k)
				delete(want, k)
			}
			m.clones, m.saved = append(m.clones, clone), append(m.saved, want)
		case depth == 0:
		case step == 5:
			m.playWhileIterating(t, depth-1)
		default:
			m.playAtomically(t, depth-1)
		}
		m.checkLast(t)
		check(t, m.rows, m.want)
		m.checkLast(t)
	}
}

// checkLast looks up the key that was used last, which the table may remember.
func (m *undoModel) checkLast(t *rapid.T) {
	got, ok := m.rows.Get(m.last)
	if want, has := m.want[m.last]; ok != has || got.N != want.N {
		t.Fatalf("%s has %d, %v; want %d, %v", m.last.Short(), got.N, ok, want.N, has)
	}
}

func (m *undoModel) playAtomically(t *rapid.T, depth int) {
	before, result := maps.Clone(m.want), rapid.SampledFrom([]error{nil, errRefused}).Draw(t, "result")
	if err := atomically(&m.undo, m.rows, func() error { m.play(t, depth); return result }); err != result {
		t.Fatalf("Do returned %v, want %v", err, result)
	}
	if result != nil {
		m.want = before
	}
	m.checkLast(t)
}

func (m *undoModel) playWhileIterating(t *rapid.T, depth int) {
	before, at := maps.Clone(m.want), rapid.IntRange(0, 20).Draw(t, "row")
	var keys []record.ID
	for k, v := range m.rows.All() {
		if len(keys) == at {
			m.play(t, depth)
		}
		if keys = append(keys, k); v.N != before[k].N {
			t.Fatalf("the iteration sees %d for %s, which was %d when it began", v.N, k.Short(), before[k].N)
		}
	}
	if !slices.Equal(keys, sorted(before)) {
		t.Fatalf("the iteration sees the keys %v, want %v", keys, sorted(before))
	}
}

// TestUndoAgreesWithCopies nests failures, successes, clones and iterations, over fresh and cached rows.
func TestUndoAgreesWithCopies(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := &undoModel{rows: newTable(), want: mapOf{}}
		for n := range 60 {
			m.rows.Put(idOf(n), valueOf(n))
			m.want[idOf(n)] = valueOf(n)
		}
		if rapid.Bool().Draw(t, "cached") {
			var b bytes.Buffer
			_, err := m.rows.WriteTo(table.Cache{Writer: &b})
			m.rows = newTable()
			if _, readErr := m.rows.Read(b.Bytes(), nil); err != nil || readErr != nil {
				t.Fatal(err, readErr)
			}
		}
		play := func() {
			for range 4 {
				m.playAtomically(t, 3)
				check(t, m.rows, m.want)
				m.play(t, 0)
			}
		}
		if rapid.Bool().Draw(t, "held") {
			m.undo.Hold(play)
		}
		play()
		for i, clone := range m.clones {
			check(t, clone, m.saved[i])
		}
	})
}

func TestUndoLeavesClonesAlone(t *testing.T) {
	var undo table.Undo
	rows := newTable()
	clone := table.Clone(rows)
	_ = atomically(&undo, rows, func() error { clone.Put(idOf(1), valueOf(1)); return errRefused })
	check(t, clone, mapOf{idOf(1): valueOf(1)})
}

func TestUndoForgetsWritesAfterAPanic(t *testing.T) {
	var undo table.Undo
	rows := newTable()
	func() {
		defer func() { _ = recover() }()
		_ = atomically(&undo, rows, func() error { rows.Put(idOf(1), valueOf(1)); panic("bug") })
	}()
	_ = atomically(&undo, rows, func() error { rows.Put(idOf(2), valueOf(2)); return errRefused })
	check(t, rows, mapOf{idOf(1): valueOf(1)})
}

// TestAtomicWriteCopiesNothing compares the allocations of a write with and without an undo list.
func TestAtomicWriteCopiesNothing(t *testing.T) {
	var undo table.Undo
	rows := newTable()
	for n := range 1000 {
		rows.Put(idOf(n), value{})
	}
	put := func() error { rows.Put(idOf(7), value{}); return nil }
	plain := testing.AllocsPerRun(10, func() { _ = put() })
	if atomic := testing.AllocsPerRun(10, func() { _ = atomically(&undo, rows, put) }); atomic > plain {
		t.Errorf("an atomic write allocates %v times, and a plain one %v", atomic, plain)
	}
}

func TestIdentityChangesWithEachWrite(t *testing.T) {
	rows := newTable()
	for n := range 3 {
		before := rows.Identity()
		if rows.Put(idOf(n), value{}); rows.Identity() == before {
			t.Errorf("write %d keeps the identity", n)
		}
	}
}

func TestLookupsWithinUndoAllocateNothing(t *testing.T) {
	rows, _ := fill(100)
	var undo table.Undo
	_ = atomically(&undo, rows, func() error {
		allocs := testing.AllocsPerRun(10, func() {
			if v, _ := rows.Get(idOf(7)); v.N != 7 || rows.Has(idOf(100)) {
				t.Error("a lookup has the wrong result")
			}
		})
		if allocs > 0 {
			t.Errorf("%v allocations", allocs)
		}
		return nil
	})
}

func TestHoldEndsAllTracking(t *testing.T) {
	rows, _ := fill(100)
	var undo table.Undo
	lookup := func() { rows.Has(idOf(7)) }
	undo.Hold(func() {
		_ = atomically(&undo, rows, func() error { return nil })
		if allocs := testing.AllocsPerRun(10, lookup); allocs > 0 {
			t.Errorf("a lookup between two calls allocates %v times", allocs)
		}
	})
	if testing.AllocsPerRun(10, lookup) == 0 {
		t.Error("lookups still share their memory, so they are not safe for concurrent use")
	}
}
