package computer

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
)

// The tasks of changing computers.
const (
	TaskMoveSeat        view.TaskKind = "move-seat"        // move the teller role to the user's new computer
	TaskSignReplacement view.TaskKind = "sign-replacement" // help a teller who seems to have lost their computer
	TaskDeletePhrase    view.TaskKind = "delete-phrase"    // delete a recovery phrase that was typed into a command

	// TaskPhraseElsewhere reminds the user of a recovery phrase that another of their devices stores.
	TaskPhraseElsewhere view.TaskKind = "phrase-elsewhere"
)

// DeviceSubject is the [view.Subject] of adding and replacing the user's devices.
var DeviceSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskMoveSeat, Find: moveSeatTasks, BeforeUpgrade: true},
		{Kind: TaskSignReplacement, Find: signReplacementTasks, BeforeUpgrade: true},
		{Kind: TaskDeletePhrase, Find: deletePhraseTasks, BeforeUpgrade: true},
		{Kind: TaskPhraseElsewhere, Find: phraseElsewhereTasks, BeforeUpgrade: true},
	},
	Notify: notifyOfDevice,
}

// notifyOfDevice tells the user that a device was added to their account.
func notifyOfDevice(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != member.KindDeviceAdd || r.ActsForOther() || n.By != r.Me.ID {
		return
	}
	grant, err := member.ParseDeviceGrant(r.Load(ref).Body)
	if _, rejected := r.State.Problem(n.ID); err == nil && !rejected {
		r.Notify(n, view.WhyYours, r.Me.ID, reason.New("news/device-added", grant.Name))
	}
}

// HasTypedPhrase reports whether this device stores a recovery phrase that the user typed in, and so has elsewhere.
func HasTypedPhrase(v *view.View) bool { return v.Words && (v.Origin.PhraseOnLoan || v.AddedItself()) }

// NeedsPhrase reports whether this device may still need the recovery phrase. Until it is confirmed, only the root key
// can sign a replacement of the tellers. Records that are still arriving may be sealed to that key alone.
func NeedsPhrase(v *view.View) bool {
	return v.State == nil || !v.State.Committed.People.Devices.Has(v.Device) || v.IsReceiving()
}

func deletePhraseTasks(v *view.View) (list view.TaskList) {
	if HasTypedPhrase(v) && !v.Origin.PhraseOnLoan && !NeedsPhrase(v) {
		list.Add(view.Task{
			What: reason.New("task/delete-phrase"), Dismiss: view.DismissKey(TaskDeletePhrase, v.Device),
		})
	}
	return list
}

// PhraseKeeper returns the user's device that may have the only copy of their recovery phrase. That is this one if it
// stores a phrase that was not typed in. Otherwise it is the one that added this one, for which it must have stored the
// phrase. Nothing says whether the user has written that down since.
func PhraseKeeper(v *view.View) (device record.Key, ok bool) {
	if v.Words {
		return v.Device, !HasTypedPhrase(v)
	}
	h := v.Coop.History()
	ref, held := h.IntroducedBy(v.Device)
	if !held || h.At(ref).Kind != member.KindDeviceAdd {
		return device, false
	}
	device = h.At(ref).Device
	return device, !v.IsSelfAdded(device) // a phrase that was typed into it exists elsewhere
}

// phraseElsewhereTasks also reminds of a device that was removed, which goes on showing the phrase until its data is
// deleted.
func phraseElsewhereTasks(v *view.View) (list view.TaskList) {
	keeper, ok := PhraseKeeper(v)
	if !ok || keeper == v.Device {
		return list
	}
	what := reason.New("task/phrase-elsewhere", keeper)
	if !v.State.People.Stands(keeper) {
		what = reason.New("task/phrase-on-removed", keeper)
	}
	list.Add(view.Task{What: what, Dismiss: view.DismissKey(TaskPhraseElsewhere, v.Device)})
	return list
}

// moveSeatTasks asks only on the new computer, so that the user answers once.
func moveSeatTasks(v *view.View) (list view.TaskList) {
	move := tellers.NextSeatMove(v)
	if move.To != v.Device {
		return list
	}
	task := view.Task{Device: move.From, Dismiss: view.DismissKey(TaskMoveSeat, move.From, move.To, v.State.ForcedBy)}
	switch {
	case move.Step == tellers.SeatBlocked && v.Restored():
		task.What = reason.New("task/move-seat-blocked", peers.NameOfDevice(v, move.From), tellers.ReplacementAdvice(v))
		task.Dismiss = record.ID{}
	case move.Step == tellers.SeatPass || move.Step == tellers.SeatBlocked:
		task.What = reason.New("task/move-seat", peers.NameOfDevice(v, move.From),
			peers.NameOfDevice(v, move.To), move.To)
	case move.Step == tellers.SeatPropose && !move.UnderVote:
		task.What = reason.New("task/regain-seat", reason.New("tellers/propose", move.Tellers))
	default:
		return list
	}
	list.Add(task)
	return list
}

// signReplacementTasks prepares a voter for a request to replace the tellers. It goes by a new computer that cannot
// be confirmed, because its owner's older one is an unreachable teller.
func signReplacementTasks(v *view.View) (list view.TaskList) {
	committed := v.State.Committed.People
	if len(v.State.Pending) == 0 || !tellers.SearchedForPeers(v) || peers.TellersReachable(v) ||
		!committed.Consents(v.Me.ID, v.Device) {
		return list
	}
	for _, teller := range peers.UnreachableTellers(v) {
		device, _ := v.State.People.Devices.Get(teller)
		owner, _ := v.State.People.Members.Get(device.Member)
		i := slices.IndexFunc(owner.Devices, func(key record.Key) bool {
			return !committed.Devices.Has(key) && v.IsSelfAdded(key)
		})
		if i >= 0 && owner.ID != v.Me.ID {
			list.Add(view.Task{
				What: reason.New("task/sign-replacement", owner.ID, teller), People: []record.ID{owner.ID},
				Dismiss: view.DismissKey(TaskSignReplacement, teller, owner.Devices[i]),
			})
		}
	}
	return list
}
