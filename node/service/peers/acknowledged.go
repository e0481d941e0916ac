package peers

import (
	"slices"
	"sort"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/view"
)

// maxScannedAcks bounds the search for a device's latest change. A teller writes many automatic records.
const maxScannedAcks = 1000

// LatestChange returns a record of this device whose holders have all the changes that the user made here. It reports
// false if the user has made none.
func LatestChange(v *view.View) (history.Ref, bool) {
	h := v.Coop.History()
	tips := h.TipsOf(v.Device)
	if len(tips) != 1 {
		return 0, false
	}
	for back := range h.At(tips[0]).Seq {
		ref := h.Back(tips[0], uint64(back))
		if !isAutomatic(h.At(ref).Kind) || back == maxScannedAcks {
			return ref, true
		}
	}
	return 0, false
}

// HeldAsOf returns when this device wrote the latest record that one of the given devices is known to hold, or zero.
func HeldAsOf(v *view.View, devices []record.Key) time.Time {
	h := v.Coop.History()
	tips := h.TipsOf(v.Device)
	if len(tips) != 1 {
		return time.Time{}
	}
	written := int(h.At(tips[0]).Seq)
	back := sort.Search(written, func(back int) bool {
		ref := h.Back(tips[0], uint64(back))
		return slices.ContainsFunc(devices, func(key record.Key) bool { return Holds(v, key, ref) })
	})
	if back == written {
		return time.Time{}
	}
	return time.UnixMilli(h.At(h.Back(tips[0], uint64(back))).Time)
}
