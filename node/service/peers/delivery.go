package peers

import (
	"slices"
	"sort"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
	"coop/sync/replica"
)

// Delivery says how far a record of the user's is known to have travelled. The values appear in the JSON API.
type Delivery string

// The states of a [Delivery].
const (
	DeliverySaved   Delivery = "saved"   // nobody else has a device to send it to
	DeliveryUnsent  Delivery = "unsent"  // it has not left this device
	DeliverySending Delivery = "sending" // another person is connected, and has not reported it yet
	DeliveryUnknown Delivery = "unknown" // it may have left in a sync file or in a session
	DeliveryReached Delivery = "reached" // another person's device holds it
)

// DeliveryOf returns the state of a record that one of the user's devices signed, and "" for any other. Only the
// first call for each device takes time that is linear in the co-op's devices.
func DeliveryOf(v *view.View, ref history.Ref) Delivery {
	v = v.Own()
	at := v.Coop.History().At(ref)
	if !slices.Contains(v.Me.Devices, at.Device) {
		return ""
	}
	type heldByOthers map[record.Key]int
	held := view.Memo(v, func() heldByOthers { return heldByOthers{} })
	if _, known := held[at.Device]; !known {
		held[at.Device] = countHeld(v, at.Device, v.Me.Devices)
	}
	switch {
	case int(at.Seq) <= held[at.Device]:
		return DeliveryReached
	case IsOnlyUser(v):
		return DeliverySaved
	case slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return IsOtherPerson(v, p) }):
		return DeliverySending
	case at.Device != v.Device || int(ref) < v.Offered:
		return DeliveryUnknown
	}
	return DeliveryUnsent
}

// countHeld returns how many records of a device are known to be on some device that is not in except.
func countHeld(v *view.View, device record.Key, except []record.Key) (held int) {
	h := v.Coop.History()
	tips := h.TipsOf(device)
	if len(tips) != 1 {
		return 0
	}
	all := int(h.At(tips[0]).Seq)
	for key := range v.State.People.Devices.All() {
		lacks := func(i int) bool { return !Holds(v, key, h.Back(tips[0], uint64(all-1-i))) }
		if !slices.Contains(except, key) && !lacks(held) {
			if held = sort.Search(all, lacks); held == all {
				break
			}
		}
	}
	return held
}

// IsOnlyUser reports whether nobody but the user has an authorized device.
func IsOnlyUser(v *view.View) bool {
	people, me := v.State.People, v.Own().Me.ID
	return view.Derive(v, "solitary", [...]any{v.Coop.Changed(), me}, func() bool {
		for key, device := range people.Devices.All() {
			if device.Member != me && people.Stands(key) {
				return false
			}
		}
		return true
	})
}

// Holds reports whether a device is known to hold a record: it is this device, it built on the record, or it once
// reported the same records as this node.
func Holds(v *view.View, device record.Key, ref history.Ref) bool {
	h := v.Coop.History()
	return device == v.Device || int(ref) < v.Shared[device] ||
		slices.ContainsFunc(h.TipsOf(device), func(tip history.Ref) bool { return h.InPast(ref, tip) })
}

const (
	maxKept        = 99          // bounds the result of [Unshared]
	maxTypingPause = time.Minute // between two edits of drafts that count as one change
)

// Unshared returns the records that the user signed on this device and that no other device is known to hold, latest
// first. Of a stretch of typing in drafts, it returns only the last edit. Its cost is linear in the co-op's devices.
func Unshared(v *view.View) (ids []record.ID) { return heldOnlyBy(v, []record.Key{v.Device}) }

// Undelivered is like [Unshared] for the records that no other person is known to hold. It is empty if there is none.
func Undelivered(v *view.View) []record.ID {
	if IsOnlyUser(v) {
		return nil
	}
	return heldOnlyBy(v, append([]record.Key{v.Device}, v.Own().Me.Devices...))
}

func heldOnlyBy(v *view.View, devices []record.Key) (ids []record.ID) {
	h := v.Coop.History()
	tips := h.TipsOf(v.Device)
	if len(tips) != 1 {
		return nil
	}
	back := func(n int) history.Ref { return h.Back(tips[0], uint64(n)) }
	alone := int(h.At(tips[0]).Seq) - countHeld(v, v.Device, devices)
	var typed time.Time // the time of the next record, if that edits a draft
	for n := 0; n < min(alone, view.MaxScannedRecords) && len(ids) < maxKept; n++ {
		at := h.At(back(n))
		if isAutomatic(at.Kind) {
			continue
		}
		next := typed
		typed = time.Time{}
		if at.Kind == document.KindEditText {
			typed = time.UnixMilli(at.Time)
		}
		if typed.IsZero() || next.IsZero() || next.Sub(typed) > maxTypingPause {
			ids = append(ids, at.ID)
		}
	}
	return ids
}

// Reach says who is known to hold a record.
type Reach struct {
	Held, Unknown []record.ID  // current members and guests who are known to hold it, and the others
	Archives      []record.ID  // archives that are known to hold it
	Tellers       []record.Key // teller devices that are known to hold it
}

// ReachOf returns who is known to hold a stored record.
func ReachOf(v *view.View, id record.ID) (r Reach) {
	ref, _ := v.Coop.History().Find(id)
	holds := func(key record.Key) bool { return Holds(v, key, ref) }
	for _, m := range v.State.People.Members.All() {
		switch {
		case m.Gone():
		case m.Status == member.StatusArchive:
			if slices.ContainsFunc(m.Devices, holds) {
				r.Archives = append(r.Archives, m.ID)
			}
		case slices.ContainsFunc(m.Devices, holds):
			r.Held = append(r.Held, m.ID)
		default:
			r.Unknown = append(r.Unknown, m.ID)
		}
	}
	for _, key := range v.State.Committed.People.Tellers {
		if holds(key) {
			r.Tellers = append(r.Tellers, key)
		}
	}
	return r
}

// MaxLacking is the count at which [Lacks] stops.
const MaxLacking = 100

// Lacks returns how many of the latest thousand records, apart from acknowledgements, a device is not known to hold.
func Lacks(v *view.View, device record.Key) (n int) {
	h := v.Coop.History()
	for i := h.Len() - 1; i >= max(0, h.Len()-10*MaxLacking) && n < MaxLacking; i-- {
		if ref := history.Ref(i); h.At(ref).Kind != coop.KindAck && !Holds(v, device, ref) {
			n++
		}
	}
	return n
}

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

// isAutomatic reports whether nodes write a kind of record without being asked.
func isAutomatic(kind string) bool {
	return kind == coop.KindAck || kind == proposal.KindClose || coop.IsAutomatic(kind)
}

// CountChanges returns how many of the records from a position on, in order of arrival, are not automatic.
func CountChanges(v *view.View, from int) (n int) {
	h := v.Coop.History()
	for i := from; i < h.Len(); i++ {
		if !isAutomatic(h.At(history.Ref(i)).Kind) {
			n++
		}
	}
	return n
}
