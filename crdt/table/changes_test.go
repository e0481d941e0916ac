package table_test

import (
	"maps"
	"math/rand"
	"runtime"
	"slices"
	"strconv"
	"testing"
	"weak"

	"coop/crdt/record"
	"coop/crdt/table"
)

// TestChangesNameEveryRowThatDiffers moves a mark back and forth among the versions of a cached table.
func TestChangesNameEveryRowThatDiffers(t *testing.T) {
	const keys = 60
	r := rand.New(rand.NewSource(1))
	first := table.New[record.ID, record.Bytes]()
	for i := range keys / 2 {
		first.Put(record.ID{byte(2 * i)}, "cached")
	}
	versions := []table.Table[record.ID, record.Bytes]{throughCache(t, first)}
	var mark table.Mark
	if _, known := table.Changes(&mark, versions[0]); known {
		t.Fatal("a zero mark knows the changes")
	}
	marked := maps.Collect(versions[0].All())
	for round := range 200 {
		rows := table.Clone(versions[r.Intn(len(versions))])
		for range r.Intn(4) {
			if id := (record.ID{byte(r.Intn(keys))}); r.Intn(3) == 0 {
				rows.Delete(id)
			} else {
				rows.Put(id, record.Bytes(strconv.Itoa(round)))
			}
		}
		versions = append(versions, rows)
		changed, known := table.Changes(&mark, rows)
		if !known {
			t.Fatalf("round %d: the changes are unknown", round)
		}
		now := maps.Collect(rows.All())
		for i := range keys {
			id := record.ID{byte(i)}
			if now[id] != marked[id] && !slices.Contains(changed, id) {
				t.Fatalf("round %d: row %d went from %q to %q unnoticed", round, i, marked[id], now[id])
			}
		}
		marked = now
	}
	if _, known := table.Changes(&mark, throughCache(t, first)); known {
		t.Error("the changes across two caches are known")
	}
}

func TestChangesNameOnlyWhatWasWritten(t *testing.T) {
	rows := table.New[record.ID, record.Bytes]()
	for i := range 100 {
		rows.Put(record.ID{byte(i)}, "old")
	}
	var mark table.Mark
	table.Changes(&mark, rows)
	rows.Put(record.ID{7}, "new")
	rows.Delete(record.ID{9})
	runtime.GC()
	if changed, _ := table.Changes(&mark, rows); !slices.Equal(changed, []record.ID{{7}, {9}}) {
		t.Errorf("two writes changed the rows %v", changed)
	}
	if changed, known := table.Changes(&mark, rows); len(changed) > 0 || !known {
		t.Errorf("without a write, the rows %v changed; known: %v", changed, known)
	}
}

func TestMarkKeepsNoDeletedRow(t *testing.T) {
	rows := table.New[record.ID, *[64]byte]()
	value := new([64]byte)
	deleted := weak.Make(value)
	rows.Put(record.ID{1}, value)
	var mark table.Mark
	table.Changes(&mark, rows)
	rows.Delete(record.ID{1})
	runtime.GC()
	if deleted.Value() != nil {
		t.Error("the deleted row is still in memory")
	}
	if changed, _ := table.Changes(&mark, rows); len(changed) != 1 {
		t.Errorf("deleting one row changed %v", changed)
	}
}
