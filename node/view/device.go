package view

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Owner returns the ID under which the history records this device's owner. It is the member ID, unless the device was
// added by a recovery.
func (v *View) Owner() record.ID {
	h := v.Coop.History()
	if tips := h.TipsOf(v.Device); len(tips) > 0 {
		return h.At(tips[0]).Owner
	}
	return v.State.People.OwnerOf(v.Device)
}

// IsMe reports whether an owner ID from the history is the user's.
func (v *View) IsMe(owner record.ID) bool {
	m, ok := v.State.People.Person(owner)
	return ok && m.ID == v.Me.ID
}

// FormerMember returns the owner of this device if they have left the co-op or were expelled. [View.Me] is zero
// then, but they can still read their account.
func (v *View) FormerMember() (member.Member, bool) {
	device, _ := v.State.People.Devices.Get(v.Device)
	m, ok := v.State.People.Members.Get(device.Member)
	return m, ok && m.Gone()
}

// Wrote returns the timestamp of a device's latest record by the device's own clock, or zero if there is none.
func (v *View) Wrote(device record.Key) (at time.Time) {
	h := v.Coop.History()
	for _, tip := range h.TipsOf(device) {
		if t := time.UnixMilli(h.At(tip).Time); t.After(at) {
			at = t
		}
	}
	return at
}

// IsSelfAdded reports whether a device has signed the record that added it.
func (v *View) IsSelfAdded(device record.Key) bool {
	h := v.Coop.History()
	ref, held := h.IntroducedBy(device)
	return held && h.At(ref).Kind == member.KindDeviceAdd && h.At(ref).Device == device
}

// AddedItself reports whether this device was set up with the recovery phrase, alone or with a backup, instead of
// being approved from another device.
func (v *View) AddedItself() bool { return v.IsSelfAdded(v.Device) }

// Restored reports whether this device was set up from the recovery phrase or a backup in place of another, which is
// probably lost. It is false for a device that the user chose to add.
func (v *View) Restored() bool { return v.AddedItself() && !v.Origin.Added }
