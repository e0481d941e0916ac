package history

import "coop/crdt/record"

// Limits of [Orphans]. Dropping a record is safe, because a later pull fetches it
// again.
const (
	MaxOrphans     = 1024
	MaxOrphanBytes = 8 << 20
)

// Orphans buffers records that arrived by gossip before their parents.
type Orphans struct {
	byMissing map[record.ID][]*record.Record
	order     []record.ID // the missing IDs, oldest first
	count     int
	lenBytes  int
}

// NewOrphans returns an empty buffer.
func NewOrphans() *Orphans { return &Orphans{byMissing: map[record.ID][]*record.Record{}} }

// Len returns the number of buffered records.
func (w *Orphans) Len() int { return w.count }

// Put buffers a record until the missing one arrives. While the buffer is over a
// limit, it drops all records that wait for the oldest missing ID.
func (w *Orphans) Put(r *record.Record, missing record.ID) {
	for _, other := range w.byMissing[missing] {
		if other.ID == r.ID {
			return
		}
	}
	if _, ok := w.byMissing[missing]; !ok {
		w.order = append(w.order, missing)
	}
	w.byMissing[missing] = append(w.byMissing[missing], r)
	w.count++
	w.lenBytes += size(r)
	for w.count > MaxOrphans || w.lenBytes > MaxOrphanBytes {
		w.Ready(w.order[0])
	}
}

// Ready removes and returns the records that were waiting for id.
func (w *Orphans) Ready(id record.ID) []*record.Record {
	rs, ok := w.byMissing[id]
	if !ok {
		return nil
	}
	delete(w.byMissing, id)
	for i, other := range w.order {
		if other == id {
			w.order = append(w.order[:i], w.order[i+1:]...)
			break
		}
	}
	w.count -= len(rs)
	for _, r := range rs {
		w.lenBytes -= size(r)
	}
	return rs
}

func size(r *record.Record) int { return len(r.Raw) + len(r.Sig) + len(r.Body) }
