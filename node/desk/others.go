package desk

import (
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/sync/replica"
)

// Others is what a node saw of other computers that their sessions do not tell any more. Of devices that nobody added
// it has nothing.
type Others struct {
	Parted map[record.Key]time.Time // when a session with a device last ended
	Shared map[record.Key]int       // so many records, the first that came here, a device was seen to hold too
}

// Sighting is a row of Others, as it is kept from one run to the next.
type Sighting struct {
	_      struct{} `cbor:",toarray"`
	Device record.Key
	Parted int64 // unix milliseconds
	Shared int
}

// NewOthers returns what was seen in earlier runs.
func NewOthers(kept []Sighting) Others {
	o := Others{map[record.Key]time.Time{}, map[record.Key]int{}}
	for _, s := range kept {
		o.Parted[s.Device], o.Shared[s.Device] = time.UnixMilli(s.Parted), s.Shared
	}
	return o
}

// Sightings returns what is to be kept, once all sessions are over.
func (o Others) Sightings() (all []Sighting) {
	for _, device := range slices.SortedFunc(maps.Keys(o.Parted), record.Key.Compare) {
		all = append(all, Sighting{Device: device, Parted: o.Parted[device].UnixMilli(), Shared: o.Shared[device]})
	}
	return all
}

// Part notes that a session with a device ended, or that one of the two closed the door on the other.
func (o Others) Part(c *coop.Coop, device record.Key, now time.Time) {
	if c.History().Len() > 0 && c.People().Devices.Has(device) {
		o.Parted[device] = now
	}
}

// See notes how much peers hold of what this node holds. Once they are gone nothing tells, unless they write on top
// of it.
func (o Others) See(c *coop.Coop, peers []replica.Peer) {
	for _, p := range peers {
		if p.Live && p.Equal && c.Introduced(p.Device) {
			o.Shared[p.Device] = c.History().Len()
		}
	}
}

// Clone returns a copy that stays as it is.
func (o Others) Clone() Others { return Others{maps.Clone(o.Parted), maps.Clone(o.Shared)} }

// LacksMost is how far Lacks counts.
const LacksMost = 100

// Lacks returns how many records a device is not known to hold, without acks, of the last thousand that came here.
func (d *Desk) Lacks(device record.Key) (n int) {
	h := d.Coop.History()
	for i := h.Len() - 1; i >= max(0, h.Len()-10*LacksMost) && n < LacksMost; i-- {
		if ref := history.Ref(i); h.At(ref).Kind != coop.KindAck && !d.Holds(device, ref) {
			n++
		}
	}
	return n
}
