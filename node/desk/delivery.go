package desk

import (
	"cmp"
	"slices"
	"sort"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/order"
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
func (v *View) DeliveryOf(ref history.Ref) Delivery {
	v = v.Own()
	at := v.Coop.History().At(ref)
	if !slices.Contains(v.Me.Devices, at.Device) {
		return ""
	}
	type heldByOthers map[record.Key]int
	held := Memo(v, func() heldByOthers { return heldByOthers{} })
	if _, known := held[at.Device]; !known {
		held[at.Device] = v.countHeld(at.Device, v.Me.Devices)
	}
	switch {
	case int(at.Seq) <= held[at.Device]:
		return DeliveryReached
	case v.Solitary():
		return DeliverySaved
	case slices.ContainsFunc(v.Peers, v.isOtherPerson):
		return DeliverySending
	case at.Device != v.Device || int(ref) < v.Offered:
		return DeliveryUnknown
	}
	return DeliveryUnsent
}

func (v *View) isOtherPerson(p replica.Peer) bool {
	return p.Live && !slices.Contains(v.Me.Devices, p.Device)
}

// countHeld returns how many records of a device are known to be on some device that is not in except.
func (v *View) countHeld(device record.Key, except []record.Key) (held int) {
	h := v.Coop.History()
	tips := h.TipsOf(device)
	if len(tips) != 1 {
		return 0
	}
	all := int(h.At(tips[0]).Seq)
	for key := range v.State.People.Devices.All() {
		lacks := func(i int) bool { return !v.Holds(key, h.Back(tips[0], uint64(all-1-i))) }
		if !slices.Contains(except, key) && !lacks(held) {
			if held = sort.Search(all, lacks); held == all {
				break
			}
		}
	}
	return held
}

// Solitary reports whether nobody but the user has an authorized device.
func (v *View) Solitary() bool {
	people, me := v.State.People, v.Own().Me.ID
	return Derive(v, "solitary", [...]any{v.Coop.Changed(), me}, func() bool {
		for key, device := range people.Devices.All() {
			if device.Member != me && people.Stands(key) {
				return false
			}
		}
		return true
	})
}

// LastBasketSave returns the latest record with which this device changed the basket of [View.Me] in an order, or
// zero if there is none.
func (v *View) LastBasketSave(id record.ID) record.ID {
	h := v.Coop.History()
	opened, _ := h.Find(id)
	loaded := 0
	for _, ref := range slices.Backward(h.Wrote(v.Device, max(opened, 0), history.Ref(h.Len()))) {
		at := h.At(ref)
		if (!savesBasket(at.Kind) && at.Kind != coop.KindOnBehalf) || v.State.Acts.Problems.Has(at.ID) {
			continue
		}
		act, owner := coop.Unwrap(v.Load(ref))
		if named, _ := order.NamedBy(act); named == id && savesBasket(act.Kind) &&
			cmp.Or(owner, v.Own().Me.ID) == v.Me.ID {
			return at.ID
		}
		loaded++
		if loaded == maxApartSaves {
			break
		}
	}
	return record.ID{}
}
