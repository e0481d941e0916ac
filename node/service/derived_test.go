package service_test

import (
	"testing"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/shelf"
	"coop/crdt/table"
	"coop/internal/lab/nodetest"
	"coop/node/service/orders"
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

func TestAccumulateReadsEachRecordOnce(t *testing.T) {
	cache, reads := new(view.Cache), 0
	countStockRecords := func(h *nodetest.House) int {
		return nodetest.Ask(h, func(v *view.View) int {
			own := &view.View{Coop: v.Coop, Cache: cache}
			return view.Accumulate(own, "count", shelf.KindStock, func(n int, _ history.Ref) int {
				reads++
				return n + 1
			})
		})
	}
	_, ana, _ := nodetest.Willow(t, true)
	for i, name := range []string{"Tea", "Oats", "Rice"} {
		ana.Does(orders.StockShelf{Items: []orders.ShelfItem{{Name: name, Price: "1"}}})
		for range 2 {
			if got, want := countStockRecords(ana), i+1; got != want || reads != want {
				t.Errorf("got %d records after %d reads, want %d of each", got, reads, want)
			}
		}
	}
	_, other, _ := nodetest.Willow(t, true)
	if got := countStockRecords(other); got != 0 {
		t.Errorf("another history has %d records, want 0", got)
	}
}
