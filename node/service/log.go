package service

import (
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
)

// Entry summarizes one record for the log.
type Entry struct {
	Place     int // position in this node's order of arrival, starting at 1
	ID        record.ID
	Kind      string
	Author    record.ID // the member who wrote it, or zero if the device belongs to none
	Device    record.Key
	Time      time.Time     // by the author's clock
	Committed bool          // whether it is committed
	Problem   reason.Reason // why it was rejected, or zero
}

// RecordsAfter returns up to most records that follow a position in this node's order of arrival.
func RecordsAfter(v *view.View, after, most int) (entries []Entry) {
	h := v.Coop.History()
	for i := max(after, 0); i < h.Len() && len(entries) < most; i++ {
		at := h.At(history.Ref(i))
		e := Entry{
			Place: i + 1, ID: at.ID, Kind: at.Kind, Device: at.Device, Time: time.UnixMilli(at.Time),
			Committed: v.Coop.Log().Committed(history.Ref(i)),
		}
		if m, ok := v.State.People.Person(at.Owner); ok {
			e.Author = m.ID
		}
		if p, ok := v.State.Problem(at.ID); ok {
			e.Problem = p.Reason
		}
		entries = append(entries, e)
	}
	return entries
}
