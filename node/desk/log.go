package desk

import (
	"bytes"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/parse"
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

// Log returns up to most records that follow a position in this node's order of arrival.
func (v *View) Log(after, most int) (entries []Entry) {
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

// FindRecord returns the ID of the record that has an ID prefix. It scans all records unless the whole ID is given.
func (v *View) FindRecord(typed string) (record.ID, error) {
	typed = parse.Prefix(typed)
	h := v.Coop.History()
	if id, err := record.ParseID(typed); err == nil {
		if _, held := h.Find(id); held {
			return id, nil
		}
	}
	if len(typed) < parse.MinPrefix {
		return record.ID{}, reason.New("record/short-id", typed, parse.MinPrefix)
	}
	var found []record.ID
	if first, last, ok := idsStartingWith(typed); ok {
		found = h.Between(first, last)
	}
	switch len(found) {
	case 0:
		return record.ID{}, reason.New("record/none", typed)
	case 1:
		return found[0], nil
	}
	return record.ID{}, reason.New("record/several", typed, len(found))
}

// idsStartingWith returns the lowest and the highest ID whose text has a prefix, and whether there is any.
func idsStartingWith(prefix string) (first, last record.ID, ok bool) {
	lowest, highest := first.String(), record.ID(bytes.Repeat([]byte{0xff}, len(last))).String()
	rest := min(len(prefix), len(lowest))
	first, _ = record.ParseID(prefix + lowest[rest:])
	last, err := record.ParseID(prefix + highest[rest:])
	return first, last, err == nil
}
