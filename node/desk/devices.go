package desk

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/replica"
)

// The tasks of changing computers.
const (
	TaskMoveSeat        TaskKind = "move-seat"        // move the teller role to the user's new computer
	TaskSignReplacement TaskKind = "sign-replacement" // help a teller who seems to have lost their computer
	TaskDeletePhrase    TaskKind = "delete-phrase"    // delete a recovery phrase that was typed into a command
)

// DeviceSubject is the [Subject] of adding and replacing the user's devices.
var DeviceSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskMoveSeat, Find: (*View).moveSeatTasks, BeforeUpgrade: true},
		{Kind: TaskSignReplacement, Find: (*View).signReplacementTasks, BeforeUpgrade: true},
		{Kind: TaskDeletePhrase, Find: (*View).deletePhraseTasks, BeforeUpgrade: true},
	},
	Notify: notifyOfDevice,
}

// notifyOfDevice tells the user that a device was added to their account.
func notifyOfDevice(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != member.KindDeviceAdd || r.ActsForOther() || n.by != r.Me.ID {
		return
	}
	grant, err := member.ParseDeviceGrant(r.Load(ref).Body)
	if _, rejected := r.State.Problem(n.ID); err == nil && !rejected {
		r.notify(n, WhyYours, r.Me.ID, reason.New("news/device-added", grant.Name))
	}
}

// Restored reports whether this device was set up from the recovery phrase or a backup in place of another, which is
// probably lost. It is false for a device that the user chose to add.
func (v *View) Restored() bool { return v.AddedItself() && !v.Origin.Added }

// addedItself reports whether a device has signed the record that added it.
func (v *View) addedItself(device record.Key) bool {
	h := v.Coop.History()
	ref, held := h.IntroducedBy(device)
	return held && h.At(ref).Kind == member.KindDeviceAdd && h.At(ref).Device == device
}

// HasTypedPhrase reports whether this device stores a recovery phrase that the user typed in, and so has elsewhere.
func (v *View) HasTypedPhrase() bool { return v.Words && (v.Origin.PhraseOnLoan || v.AddedItself()) }

// NeedsPhrase reports whether this device may still need the recovery phrase. Until it is confirmed, only the root key
// can sign a replacement of the tellers. Records that are still arriving may be sealed to that key alone.
func (v *View) NeedsPhrase() bool {
	receiving := slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return p.Live && p.Left > 0 })
	return v.State == nil || !v.State.Committed.People.Devices.Has(v.Device) || receiving
}

func (v *View) deletePhraseTasks() (list TaskList) {
	if v.HasTypedPhrase() && !v.Origin.PhraseOnLoan && !v.NeedsPhrase() {
		list.add(Task{What: reason.New("task/delete-phrase"), Dismiss: dismissKey(TaskDeletePhrase, v.Device)})
	}
	return list
}

// nameOfDevice returns the name that a device's owner gave it.
func (v *View) nameOfDevice(key record.Key) string {
	device, _ := v.State.People.Devices.Get(key)
	return device.Name
}

// LastSeen says when a device was last heard from.
func (v *View) LastSeen(device record.Key) *reason.Reason {
	switch heard := v.HeardFrom(device); {
	case device == v.Device:
		return reason.New("seen/here")
	case v.Reached(device):
		return reason.New("seen/now")
	case heard.IsZero():
		return reason.New("seen/never")
	default:
		return reason.New("seen/at", heard)
	}
}
