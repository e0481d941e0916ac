package service_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/table"
	"coop/node/view"
)

func TestDeriveBuildsOnceForEachVersionOfATable(t *testing.T) {
	rows, cache, builds := table.New[record.ID, bool](), new(view.Cache), 0
	for want := 1; want <= 3; want++ {
		rows.Put(record.ID{byte(want)}, true)
		for range 2 {
			snapshot := table.Clone(rows)
			count := func() int { builds++; return snapshot.Len() }
			got := view.Derive(&view.View{Cache: cache}, "count", snapshot.Identity(), count)
			if got != want || builds != want {
				t.Errorf("got %d rows after %d builds, want %d of each", got, builds, want)
			}
		}
	}
}
