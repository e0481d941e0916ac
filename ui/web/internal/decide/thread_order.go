package decide

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/ui/api"
)

// A moment places an event in a thread.
type moment struct {
	record record.ID
	time   time.Time // as the thread shows it, by the author's clock
}

// momentOf returns the moment at which a record was signed.
func momentOf(pr *api.Presenter, id record.ID) moment {
	return moment{record: id, time: time.UnixMilli(headerOf(pr, id).Time)}
}

// headerOf returns the header of a record, or zero if this node does not hold it.
func headerOf(pr *api.Presenter, id record.ID) history.Vertex {
	if ref, held := pr.Coop.History().Find(id); held {
		return pr.Coop.History().At(ref)
	}
	return history.Vertex{}
}

// sortByTime puts events in the order of their times. Since a clock can be wrong, none moves in front of an event that
// its author had seen. All nodes agree on the order.
func sortByTime[E any](pr *api.Presenter, events []E, when func(E) moment) {
	slices.SortStableFunc(events, func(a, b E) int {
		x, y := when(a).record, when(b).record
		return cmp.Or(cmp.Compare(headerOf(pr, x).Depth, headerOf(pr, y).Depth), x.Compare(y))
	})
	for next := range events {
		for i := next; i > 0 && happenedBefore(pr, when(events[i]), when(events[i-1])); i-- {
			events[i-1], events[i] = events[i], events[i-1]
		}
	}
}

// happenedBefore reports whether a has an earlier time than b, and its author had not seen b.
func happenedBefore(pr *api.Presenter, a, b moment) bool {
	if !a.time.Before(b.time) {
		return false
	}
	h := pr.Coop.History()
	other, held := h.Find(b.record)
	return !held || !includes(h, []record.ID{a.record}, other)
}
