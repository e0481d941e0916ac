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

// SeatMove returns the move that is due on this device, which is either its start or its end.
func (d *Desk) SeatMove() SeatMove {
	if d.Sample || d.Me.Status != member.StatusMember || d.Coop.IsPhone(d.Device) {
		return SeatMove{}
	}
	committed, wasSeated := d.ownAmong(d.State.Minuted.People.Tellers)
	seat, seated := d.ownAmong(d.State.People.Tellers)
	passed := wasSeated && committed != seat
	switch {
	case !seated:
		return d.seatToRegain()
	case passed && d.Misses():
		return SeatMove{Step: SeatBlocked, From: committed, To: seat}
	case passed:
		return SeatMove{Step: SeatPending, From: committed, To: seat}
	}
	next, ok := d.newerComputer(seat)
	switch {
	case !ok:
		return SeatMove{}
	case d.Misses():
		return SeatMove{Step: SeatBlocked, From: seat, To: next}
	}
	return SeatMove{Step: SeatPass, From: seat, To: next}
}

// ownAmong returns the user's device among some tellers.
func (d *Desk) ownAmong(tellers []record.Key) (record.Key, bool) {
	for _, key := range tellers {
		if slices.Contains(d.Me.Devices, key) {
			return key, true
		}
	}
	return record.Key{}, false
}

// newerComputer returns a computer that the user added after a device, and that has never been a teller. That is this
// one or, on the older device itself, the newest.
func (d *Desk) newerComputer(than record.Key) (record.Key, bool) {
	for _, key := range slices.Backward(d.Me.Devices[slices.Index(d.Me.Devices, than)+1:]) {
		device, _ := d.State.People.Devices.Get(key)
		involved := d.Device == key || d.Device == than
		if involved && device.Seated == 0 && d.State.People.Stands(key) && !d.Coop.IsPhone(key) {
			return key, true
		}
	}
	return record.Key{}, false
}

// seatToRegain returns a move to this computer if the current tellers were signed in to replace the user's older one.
func (d *Desk) seatToRegain() SeatMove {
	people := d.State.Minuted.People
	if d.State.Reseated == (record.ID{}) || !people.Devices.Has(d.Device) {
		return SeatMove{}
	}
	replaced, signedIn := d.lastReplacement()
	old, wasSeated := d.ownAmong(replaced)
	if !wasSeated || !slices.Equal(signedIn, people.Tellers) {
		return SeatMove{}
	}
	if next, _ := d.newerComputer(old); next != d.Device {
		return SeatMove{}
	}
	tellers := append(slices.Clone(people.Tellers), d.Device)
	if len(replaced) == 1 && len(people.Tellers) == 1 { // two tellers would both have to be on
		tellers = []record.Key{d.Device}
	}
	if people.CheckTellers(tellers) != nil {
		return SeatMove{}
	}
	return SeatMove{Step: SeatPropose, From: old, To: d.Device, Tellers: tellers, UnderVote: d.tellerVoteOpen()}
}

// lastReplacement returns the tellers before and after the latest forced change, or nil if there is none.
func (d *Desk) lastReplacement() (before, after []record.Key) {
	epochs := d.Coop.Minutes().Epochs()
	i := slices.IndexFunc(epochs, func(e consensus.Epoch) bool { return e.Anchor == d.State.Reseated })
	if i < 1 {
		return nil, nil
	}
	return epochs[i-1].Tellers, epochs[i].Tellers
}

// MissedComputer returns the user's own device if it is the only unreachable teller, and nothing can be committed
// without it.
func (d *Desk) MissedComputer() (member.Device, bool) {
	if away := d.unreachableTellers(); len(away) == 1 && d.Misses() {
		return d.State.People.Devices.Get(away[0])
	}
	return member.Device{}, false
}

// moveSeatTasks asks only on the new computer, so that the user answers once.
func (d *Desk) moveSeatTasks() (list TaskList) {
	move := d.SeatMove()
	if move.To != d.Device {
		return list
	}
	task := Task{Device: move.From, Dismiss: dismissKey(TaskMoveSeat, move.From, move.To, d.State.Reseated)}
	switch {
	case move.Step == SeatBlocked && d.Restored():
		task.What = reason.New("task/move-seat-blocked", d.deviceName(move.From), d.ReplacementAdvice())
		task.Dismiss = record.ID{}
	case move.Step == SeatPass || move.Step == SeatBlocked:
		task.What = reason.New("task/move-seat", d.deviceName(move.From), d.deviceName(move.To), move.To)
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
func (d *Desk) signReplacementTasks() (list TaskList) {
	committed := d.State.Minuted.People
	if len(d.State.Pending) == 0 || !d.searchedForPeers() || d.Reachable() || !committed.Consents(d.Me.ID, d.Device) {
		return list
	}
	for _, teller := range d.unreachableTellers() {
		device, _ := d.State.People.Devices.Get(teller)
		owner, _ := d.State.People.Members.Get(device.Member)
		i := slices.IndexFunc(owner.Devices, func(key record.Key) bool {
			return !committed.Devices.Has(key) && d.addedItself(key)
		})
		if i >= 0 && owner.ID != d.Me.ID {
			list.add(Task{
				What: reason.New("task/sign-replacement", owner.ID, teller), People: []record.ID{owner.ID},
				Dismiss: dismissKey(TaskSignReplacement, teller, owner.Devices[i]),
			})
		}
	}
	return list
}
