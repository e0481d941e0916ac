package tellers

import (
	"slices"

	"coop/crdt/consensus"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/peers"
	"coop/node/view"
)

// SeatStep says what has to happen next for the user's seat as a teller to reach their new computer.
type SeatStep string

// The steps of a [SeatMove].
const (
	SeatPass    SeatStep = "pass"    // the old computer or the recovery phrase can pass it on
	SeatBlocked SeatStep = "blocked" // nothing can be committed without the old computer, which is unreachable
	SeatPending SeatStep = "pending" // it has been passed on, and that is not committed yet
	SeatPropose SeatStep = "propose" // the members have replaced the old computer, so it takes a proposal
)

// SeatMove is the way of the user's seat from one of their devices to a newer computer. It is zero if there is none.
type SeatMove struct {
	Step     SeatStep
	From, To record.Key

	Tellers   []record.Key // for [SeatPropose], the tellers to propose
	UnderVote bool         // for [SeatPropose], whether a proposal to change the tellers is open
}

// NextSeatMove returns the move that is due on this device, which is either its start or its end.
func NextSeatMove(v *view.View) SeatMove {
	if v.Sample || v.Me.Status != member.StatusMember || v.Coop.IsPhone(v.Device) {
		return SeatMove{}
	}
	committed, wasSeated := ownAmong(v, v.State.Committed.People.Tellers)
	seat, seated := ownAmong(v, v.State.People.Tellers)
	passed := wasSeated && committed != seat
	switch {
	case !seated:
		return seatToRegain(v)
	case passed && MissesOwnDevice(v):
		return SeatMove{Step: SeatBlocked, From: committed, To: seat}
	case passed:
		return SeatMove{Step: SeatPending, From: committed, To: seat}
	}
	next, ok := newerComputer(v, seat)
	switch {
	case !ok:
		return SeatMove{}
	case MissesOwnDevice(v):
		return SeatMove{Step: SeatBlocked, From: seat, To: next}
	}
	return SeatMove{Step: SeatPass, From: seat, To: next}
}

// ownAmong returns the user's device among some tellers.
func ownAmong(v *view.View, tellers []record.Key) (record.Key, bool) {
	for _, key := range tellers {
		if slices.Contains(v.Me.Devices, key) {
			return key, true
		}
	}
	return record.Key{}, false
}

// newerComputer returns a computer that the user added after a device, and that has never been a teller. That is this
// one or, on the older device itself, the newest.
func newerComputer(v *view.View, than record.Key) (record.Key, bool) {
	for _, key := range slices.Backward(v.Me.Devices[slices.Index(v.Me.Devices, than)+1:]) {
		device, _ := v.State.People.Devices.Get(key)
		involved := v.Device == key || v.Device == than
		if involved && device.Seated == 0 && v.State.People.Stands(key) && !v.Coop.IsPhone(key) {
			return key, true
		}
	}
	return record.Key{}, false
}

// seatToRegain returns a move to this computer if the current tellers were signed in to replace the user's older one.
func seatToRegain(v *view.View) SeatMove {
	people := v.State.Committed.People
	if v.State.ForcedBy == (record.ID{}) || !people.Devices.Has(v.Device) {
		return SeatMove{}
	}
	replaced, signedIn := lastReplacement(v)
	old, wasSeated := ownAmong(v, replaced)
	if !wasSeated || !slices.Equal(signedIn, people.Tellers) {
		return SeatMove{}
	}
	if next, _ := newerComputer(v, old); next != v.Device {
		return SeatMove{}
	}
	tellers := append(slices.Clone(people.Tellers), v.Device)
	if len(replaced) == 1 && len(people.Tellers) == 1 { // two tellers would both have to be on
		tellers = []record.Key{v.Device}
	}
	if people.CheckTellers(tellers) != nil {
		return SeatMove{}
	}
	return SeatMove{Step: SeatPropose, From: old, To: v.Device, Tellers: tellers, UnderVote: tellerVoteOpen(v)}
}

// lastReplacement returns the tellers before and after the latest forced change, or nil if there is none.
func lastReplacement(v *view.View) (before, after []record.Key) {
	epochs := v.Coop.Log().Epochs()
	i := slices.IndexFunc(epochs, func(e consensus.Epoch) bool { return e.Anchor == v.State.ForcedBy })
	if i < 1 {
		return nil, nil
	}
	return epochs[i-1].Tellers, epochs[i].Tellers
}

// MissedComputer returns the user's own device if it is the only unreachable teller, and nothing can be committed
// without it.
func MissedComputer(v *view.View) (member.Device, bool) {
	if away := peers.UnreachableTellers(v); len(away) == 1 && MissesOwnDevice(v) {
		return v.State.People.Devices.Get(away[0])
	}
	return member.Device{}, false
}
