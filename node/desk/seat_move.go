package desk

import (
	"slices"

	"coop/crdt/consensus"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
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
func (v *View) NextSeatMove() SeatMove {
	if v.Sample || v.Me.Status != member.StatusMember || v.Coop.IsPhone(v.Device) {
		return SeatMove{}
	}
	committed, wasSeated := v.ownAmong(v.State.Committed.People.Tellers)
	seat, seated := v.ownAmong(v.State.People.Tellers)
	passed := wasSeated && committed != seat
	switch {
	case !seated:
		return v.seatToRegain()
	case passed && v.Misses():
		return SeatMove{Step: SeatBlocked, From: committed, To: seat}
	case passed:
		return SeatMove{Step: SeatPending, From: committed, To: seat}
	}
	next, ok := v.newerComputer(seat)
	switch {
	case !ok:
		return SeatMove{}
	case v.Misses():
		return SeatMove{Step: SeatBlocked, From: seat, To: next}
	}
	return SeatMove{Step: SeatPass, From: seat, To: next}
}

// ownAmong returns the user's device among some tellers.
func (v *View) ownAmong(tellers []record.Key) (record.Key, bool) {
	for _, key := range tellers {
		if slices.Contains(v.Me.Devices, key) {
			return key, true
		}
	}
	return record.Key{}, false
}

// newerComputer returns a computer that the user added after a device, and that has never been a teller. That is this
// one or, on the older device itself, the newest.
func (v *View) newerComputer(than record.Key) (record.Key, bool) {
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
func (v *View) seatToRegain() SeatMove {
	people := v.State.Committed.People
	if v.State.ForcedBy == (record.ID{}) || !people.Devices.Has(v.Device) {
		return SeatMove{}
	}
	replaced, signedIn := v.lastReplacement()
	old, wasSeated := v.ownAmong(replaced)
	if !wasSeated || !slices.Equal(signedIn, people.Tellers) {
		return SeatMove{}
	}
	if next, _ := v.newerComputer(old); next != v.Device {
		return SeatMove{}
	}
	tellers := append(slices.Clone(people.Tellers), v.Device)
	if len(replaced) == 1 && len(people.Tellers) == 1 { // two tellers would both have to be on
		tellers = []record.Key{v.Device}
	}
	if people.CheckTellers(tellers) != nil {
		return SeatMove{}
	}
	return SeatMove{Step: SeatPropose, From: old, To: v.Device, Tellers: tellers, UnderVote: v.tellerVoteOpen()}
}

// lastReplacement returns the tellers before and after the latest forced change, or nil if there is none.
func (v *View) lastReplacement() (before, after []record.Key) {
	epochs := v.Coop.Log().Epochs()
	i := slices.IndexFunc(epochs, func(e consensus.Epoch) bool { return e.Anchor == v.State.ForcedBy })
	if i < 1 {
		return nil, nil
	}
	return epochs[i-1].Tellers, epochs[i].Tellers
}

// MissedComputer returns the user's own device if it is the only unreachable teller, and nothing can be committed
// without it.
func (v *View) MissedComputer() (member.Device, bool) {
	if away := v.unreachableTellers(); len(away) == 1 && v.Misses() {
		return v.State.People.Devices.Get(away[0])
	}
	return member.Device{}, false
}

// moveSeatTasks asks only on the new computer, so that the user answers once.
func (v *View) moveSeatTasks() (list TaskList) {
	move := v.NextSeatMove()
	if move.To != v.Device {
		return list
	}
	task := Task{Device: move.From, Dismiss: dismissKey(TaskMoveSeat, move.From, move.To, v.State.ForcedBy)}
	switch {
	case move.Step == SeatBlocked && v.Restored():
		task.What = reason.New("task/move-seat-blocked", v.nameOfDevice(move.From), v.ReplacementAdvice())
		task.Dismiss = record.ID{}
	case move.Step == SeatPass || move.Step == SeatBlocked:
		task.What = reason.New("task/move-seat", v.nameOfDevice(move.From), v.nameOfDevice(move.To), move.To)
	case move.Step == SeatPropose && !move.UnderVote:
		task.What = reason.New("task/regain-seat", reason.New("tellers/propose", move.Tellers))
	default:
		return list
	}
	list.add(task)
	return list
}

// signReplacementTasks prepares a voter for a request to replace the tellers. It goes by a new computer that cannot
// be confirmed, because its owner's older one is an unreachable teller.
func (v *View) signReplacementTasks() (list TaskList) {
	committed := v.State.Committed.People
	if len(v.State.Pending) == 0 || !v.searchedForPeers() || v.Reachable() || !committed.Consents(v.Me.ID, v.Device) {
		return list
	}
	for _, teller := range v.unreachableTellers() {
		device, _ := v.State.People.Devices.Get(teller)
		owner, _ := v.State.People.Members.Get(device.Member)
		i := slices.IndexFunc(owner.Devices, func(key record.Key) bool {
			return !committed.Devices.Has(key) && v.addedItself(key)
		})
		if i >= 0 && owner.ID != v.Me.ID {
			list.add(Task{
				What: reason.New("task/sign-replacement", owner.ID, teller), People: []record.ID{owner.ID},
				Dismiss: dismissKey(TaskSignReplacement, teller, owner.Devices[i]),
			})
		}
	}
	return list
}
