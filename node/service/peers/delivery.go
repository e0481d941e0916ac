package peers

import (
	"slices"
	"sort"

	"coop/crdt/history"
	"coop/crdt/record"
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
	case Solitary(v):
		return DeliverySaved
	case slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return IsOtherPerson(v, p) }):
		return DeliverySending
	case at.Device != v.Device || int(ref) < v.Offered:
		return DeliveryUnknown
	}
	return DeliveryUnsent
}

func IsOtherPerson(v *view.View, p replica.Peer) bool {
	return p.Live && !slices.Contains(v.Me.Devices, p.Device)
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

// Solitary reports whether nobody but the user has an authorized device.
func Solitary(v *view.View) bool {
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
