package view

import (
	"maps"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/sync/replica"
)

// Others keeps the last known state of other devices after their sessions end. It covers only devices that were added
// to the co-op.
type Others struct {
	Parted map[record.Key]time.Time // when the last session with each device ended
	// how many of this node's records, in order of arrival, each device was seen to hold
	Shared map[record.Key]int

	delivered history.Ref // the record that [Others.NewlyDelivered] last reported
}

// Sighting is the stored form of one device's entries in [Others].
type Sighting struct {
	_      struct{} `cbor:",toarray"`
	Device record.Key
	Parted int64 // Unix milliseconds
	Shared int
}

// NewOthers restores the result of [Others.Sightings] from an earlier run.
func NewOthers(kept []Sighting) Others {
	o := Others{Parted: map[record.Key]time.Time{}, Shared: map[record.Key]int{}}
	for _, s := range kept {
		o.Parted[s.Device], o.Shared[s.Device] = time.UnixMilli(s.Parted), s.Shared
	}
	return o
}

// Sightings returns the entries to store. Call it after all sessions have ended.
func (o Others) Sightings() (all []Sighting) {
	for _, device := range slices.SortedFunc(maps.Keys(o.Parted), record.Key.Compare) {
		all = append(all, Sighting{Device: device, Parted: o.Parted[device].UnixMilli(), Shared: o.Shared[device]})
	}
	return all
}

// Part records that a session with a device ended or was rejected by either side.
func (o Others) Part(c *coop.Coop, device record.Key, now time.Time) {
	if c.History().Len() > 0 && c.People().Devices.Has(device) {
		o.Parted[device] = now
	}
}

// See records which peers hold all of this node's records. After a peer disconnects, only its later records could show
// that.
func (o Others) See(c *coop.Coop, peers []replica.Peer) {
	for _, p := range peers {
		if p.Live && p.Equal && c.Introduced(p.Device) {
			o.Shared[p.Device] = c.History().Len()
		}
	}
}

// NewlyDelivered reports whether a peer was seen to hold the latest record of this node's device. It reports each
// record once.
func (o *Others) NewlyDelivered(c *coop.Coop, device record.Key) bool {
	tips := c.History().TipsOf(device)
	if len(tips) != 1 || tips[0] == o.delivered {
		return false
	}
	for _, held := range o.Shared {
		if int(tips[0]) < held {
			o.delivered = tips[0]
			return true
		}
	}
	return false
}

// Limit forgets that devices hold more than the first records, after the node has lost the later ones.
func (o *Others) Limit(records int) {
	o.delivered = 0
	for device, held := range o.Shared {
		o.Shared[device] = min(held, records)
	}
}

// Clone returns an independent copy.
func (o Others) Clone() Others {
	o.Parted, o.Shared = maps.Clone(o.Parted), maps.Clone(o.Shared)
	return o
}
