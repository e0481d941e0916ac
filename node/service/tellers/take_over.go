package tellers

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/service/peers"
	"coop/node/view"
)

// TakeOver makes this computer a teller in place of the sole voter's lost one, and removes that. It is a forced change
// that needs no other signature.
type TakeOver struct {
	// the number of the last invoice that was sent; required if the co-op has numbered one
	LastInvoice string `json:"last_invoice,omitempty"`
	// the recovery phrase; needed only on a computer that is not confirmed and does not store it
	Words string `json:"words,omitempty"`
}

// Terms returns the forced change to sign. Other tellers stay only if they are reachable, since the new tellers must
// be able to commit.
func (TakeOver) Terms(a *command.Author) (r member.ForcedChange, err error) {
	if err := CheckTakeOver(a.View); err != nil {
		return r, err
	}
	if AwaitsOtherDevices(a.View) {
		return r, reason.New("take-over/syncing")
	}
	seats := slices.DeleteFunc(slices.Clone(a.State.Committed.People.Tellers), func(key record.Key) bool {
		return !peers.Reached(a.View, key)
	})
	return member.ForcedChange{After: a.State.Last, Replaces: a.State.ForcedBy, Tellers: append(seats, a.Device)}, nil
}

// Signs reports that it signs in any case. A sole voter's signature completes a change, so no rival can be in progress.
func (TakeOver) Signs() (sign, again bool) { return true, true }

// CheckTakeOver returns an error unless [TakeOver] is open to the user on this device.
func CheckTakeOver(v *view.View) error {
	committed := v.State.Committed.People
	switch {
	case !slices.Equal(committed.Voters(), []record.ID{v.Me.ID}):
		return reason.New("take-over/other-voters")
	case !MissesOwnDevice(v):
		return reason.New("take-over/not-needed")
	case v.Coop.IsPhone(v.Device):
		return reason.New("teller/only-phone", v.Me.ID)
	case !committed.Devices.Has(v.Device) && !committed.Has(member.NewTellerDevices):
		return reason.New("take-over/old-rules")
	}
	return checkReplacement(v, v.Device)
}

// LostSoleSeat returns the unreachable teller device from which this one could [TakeOver].
func LostSoleSeat(v *view.View) (record.Key, bool) {
	if CheckTakeOver(v) != nil {
		return record.Key{}, false
	}
	return ownAmong(v, v.State.Committed.People.Tellers)
}

// AwaitsTakeOver reports whether this device could [TakeOver], and the old teller has not heard of it. Its records may
// then be much older than what that teller had confirmed.
func AwaitsTakeOver(v *view.View) bool {
	_, ok := LostSoleSeat(v)
	return ok && !v.State.Committed.People.Devices.Has(v.Device)
}

// AwaitsOtherDevices reports whether the node is still looking for other devices, or receiving from one. They may have
// records that the lost teller wrote after the backup, which would no longer count once it is removed.
func AwaitsOtherDevices(v *view.View) bool {
	return v.IsReceiving() || (len(otherDevices(v)) > 0 && !SearchedForPeers(v))
}

// UnheardDevices returns the other devices that are unreachable, unless they have synced since this one was restored.
func UnheardDevices(v *view.View) []record.Key {
	added, _ := v.Coop.History().IntroducedBy(v.Device)
	isNew := !v.State.Committed.People.Devices.Has(v.Device)
	return slices.DeleteFunc(otherDevices(v), func(key record.Key) bool {
		return peers.Reached(v, key) || (isNew && peers.Holds(v, key, added))
	})
}

// otherDevices returns the authorized devices apart from this one and the user's teller.
func otherDevices(v *view.View) (keys []record.Key) {
	own, _ := ownAmong(v, v.State.Committed.People.Tellers)
	for key := range v.State.People.Devices.All() {
		if key != v.Device && key != own && v.State.People.Stands(key) {
			keys = append(keys, key)
		}
	}
	return keys
}
