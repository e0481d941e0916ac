package facts

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/desk"
)

// NextOpening returns when the next order of any of the suppliers' series opens, or zero if each has an open one.
func NextOpening(v *desk.View, suppliers []record.ID) time.Time {
	var times []time.Time
	waits := false
	for o, next := range v.State.Committed.NextOrders(v.SeriesNow()) {
		if slices.Contains(suppliers, o.Supplier) && next.Opens.After(v.Now) {
			times, waits = append(times, next.Opens.UTC()), waits || o.Status != order.Open
		}
	}
	if !waits {
		return time.Time{}
	}
	return slices.MinFunc(times, time.Time.Compare)
}
