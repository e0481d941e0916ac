package tellers

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/peers"
	"coop/node/view"
)

// The tasks about tellers.
const (
	TaskReversal       view.TaskKind = "reversal"        // review what has lost its confirmation
	TaskReplacedDevice view.TaskKind = "replaced-device" // remove or keep a device that was replaced as a teller
	TaskMoreTellers    view.TaskKind = "more-tellers"    // propose three tellers
)

// TellerSubject is the [view.Subject] of choosing and replacing tellers.
var TellerSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskReversal, Find: reversalTasks, BeforeUpgrade: true},
		{Kind: TaskReplacedDevice, Find: replacedDeviceTasks, BeforeUpgrade: true},
		{Kind: TaskMoreTellers, Find: moreTellersTasks, BeforeUpgrade: true},
	},
	Notify: notifyOfTeller,
}

// notifyOfTeller tells the user that this device has become a teller.
func notifyOfTeller(r *view.Notifier, n view.Notification, _ string, _ history.Ref) {
	if !r.ActsForOther() && slices.Contains(r.State.Committed.People.Tellers, r.Device) &&
		n.ID == view.Derive(r.View, "seated by", r.Coop.Changed(), func() record.ID { return seatedBy(r.View) }) {
		r.Notify(n, view.WhyYours, r.Me.ID, reason.New("news/teller"))
	}
}

// seatedBy returns the anchor of the epoch since which this device has been a teller, or zero if it always was one.
func seatedBy(v *view.View) record.ID {
	epochs := v.Coop.Log().Epochs()
	for i := len(epochs) - 1; i > 0; i-- {
		if !slices.Contains(epochs[i-1].Tellers, v.Device) {
			return epochs[i].Anchor
		}
	}
	return record.ID{}
}

// moreTellers returns three tellers to propose in place of fewer, or nil if they would confirm more slowly: because
// their computers seldom meet, or because the always-on node confirms alone.
func moreTellers(v *view.View) []record.Key {
	people := v.State.People
	if v.Sample || len(v.OftenMet) < Wanted || len(people.Tellers) >= Wanted ||
		(len(people.Tellers) == 1 && people.IsArchive(people.Tellers[0])) || tellerVoteOpen(v) {
		return nil
	}
	seats := Suggest(v, func(o member.Device) bool {
		return slices.Contains(v.OftenMet, o.Key) || slices.Contains(people.Tellers, o.Key)
	})
	if len(seats) < Wanted {
		return nil
	}
	return seats
}

// moreTellersTasks asks tellers and sponsors to propose [moreTellers].
func moreTellersTasks(v *view.View) (list view.TaskList) {
	tellers := v.State.People.Tellers
	if v.Me.Status != member.StatusMember || (!v.Me.Holds(member.Sponsor) && !slices.Contains(tellers, v.Device)) {
		return list
	}
	if seats := moreTellers(v); seats != nil {
		list.Add(view.Task{
			What:    reason.New("task/more-tellers", seats, reason.New("tellers/propose", seats)),
			Dismiss: view.DismissKey(TaskMoreTellers, tellers),
		})
	}
	return list
}

// reversalTasks tells everyone of a reversal, and both parties of each payment that has not been confirmed again.
func reversalTasks(v *view.View) (list view.TaskList) {
	for _, r := range RecentReversals(v) {
		list.Add(view.Task{What: r.Summary(), Dismiss: view.DismissKey(TaskReversal, r.Log)})
		r.Payments = slices.DeleteFunc(slices.Clone(r.Payments), func(p view.RevertedPayment) bool {
			return !isParty(v, p)
		})
		for i, fate := range PaymentFates(v, r) {
			p := r.Payments[i]
			if fate != FateConfirmed && fate != fateRepeated {
				list.Add(view.Task{
					What: DescribeRevertedPayment(p, fate), Dismiss: view.DismissKey(TaskReversal, r.Log, p.ID, fate),
					Amounts: []reason.Amount{{N: p.Amount, Unit: p.Unit}},
				})
			}
		}
	}
	return list
}

// replacedDeviceTasks asks about the user's devices that were tellers before a replacement and have not been heard of
// since. Whoever finds one can still confirm on the old branch.
func replacedDeviceTasks(v *view.View) (list view.TaskList) {
	h := v.Coop.History()
	replacement, ok := h.Find(v.State.ForcedBy)
	if !ok {
		return list
	}
	asked := peers.RemoveDeviceTasks(v).Tasks
	replaced, _ := lastReplacement(v)
	for _, key := range replaced {
		mine := slices.Contains(v.Me.Devices, key) && v.State.People.Stands(key)
		if mine && !peers.Holds(v, key, replacement) && !slices.Contains(v.State.People.Tellers, key) &&
			!slices.ContainsFunc(asked, func(t view.Task) bool { return t.Device == key }) {
			list.Add(view.Task{
				What: reason.New("task/replaced-device", key), Device: key,
				Dismiss: view.DismissKey(TaskReplacedDevice, v.State.ForcedBy, key),
			})
		}
	}
	return list
}
