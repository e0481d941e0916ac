package desk

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// The tasks about tellers.
const (
	TaskReversal       TaskKind = "reversal"        // review what has lost its confirmation
	TaskReplacedDevice TaskKind = "replaced-device" // remove or keep a device that was replaced as a teller
	TaskMoreTellers    TaskKind = "more-tellers"    // propose three tellers
)

// TellerSubject is the [Subject] of choosing and replacing tellers.
var TellerSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskReversal, Find: (*View).reversalTasks, BeforeUpgrade: true},
		{Kind: TaskReplacedDevice, Find: (*View).replacedDeviceTasks, BeforeUpgrade: true},
		{Kind: TaskMoreTellers, Find: (*View).moreTellersTasks, BeforeUpgrade: true},
	},
	Notify: notifyOfTeller,
}

// notifyOfTeller tells the user that this device has become a teller.
func notifyOfTeller(r *notifier, n Notification, _ string, _ history.Ref) {
	if !r.ActsForOther() && slices.Contains(r.State.Committed.People.Tellers, r.Device) &&
		n.ID == Derive(r.View, "seated by", r.Coop.Changed(), r.seatedBy) {
		r.notify(n, WhyYours, r.Me.ID, reason.New("news/teller"))
	}
}

// seatedBy returns the anchor of the epoch since which this device has been a teller, or zero if it always was one.
func (v *View) seatedBy() record.ID {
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
func (v *View) moreTellers() []record.Key {
	people := v.State.People
	if v.Sample || len(v.OftenMet) < tellersWanted || len(people.Tellers) >= tellersWanted ||
		(len(people.Tellers) == 1 && people.IsArchive(people.Tellers[0])) || v.tellerVoteOpen() {
		return nil
	}
	seats := v.Suggest(func(o member.Device) bool {
		return slices.Contains(v.OftenMet, o.Key) || slices.Contains(people.Tellers, o.Key)
	})
	if len(seats) < tellersWanted {
		return nil
	}
	return seats
}

// moreTellersTasks asks tellers and sponsors to propose [View.moreTellers].
func (v *View) moreTellersTasks() (list TaskList) {
	tellers := v.State.People.Tellers
	if v.Me.Status != member.StatusMember || (!v.Me.Holds(member.Sponsor) && !slices.Contains(tellers, v.Device)) {
		return list
	}
	if seats := v.moreTellers(); seats != nil {
		list.add(Task{
			What:    reason.New("task/more-tellers", seats, reason.New("tellers/propose", seats)),
			Dismiss: dismissKey(TaskMoreTellers, tellers),
		})
	}
	return list
}

// reversalTasks tells everyone of a reversal, and both parties of each payment that has not been confirmed again.
func (v *View) reversalTasks() (list TaskList) {
	for _, r := range v.recentReversals() {
		list.add(Task{What: r.Summary(), Dismiss: dismissKey(TaskReversal, r.Log)})
		r.Payments = slices.DeleteFunc(slices.Clone(r.Payments), func(p RevertedPayment) bool { return !v.isParty(p) })
		for i, fate := range v.PaymentFates(r) {
			p := r.Payments[i]
			if fate != FateConfirmed && fate != fateRepeated {
				list.add(Task{
					What: p.DescribeRevertedPayment(fate), Dismiss: dismissKey(TaskReversal, r.Log, p.ID, fate),
					Amounts: []reason.Amount{{N: p.Amount, Unit: p.Unit}},
				})
			}
		}
	}
	return list
}

// replacedDeviceTasks asks about the user's devices that were tellers before a replacement and have not been heard of
// since. Whoever finds one can still confirm on the old branch.
func (v *View) replacedDeviceTasks() (list TaskList) {
	h := v.Coop.History()
	replacement, ok := h.Find(v.State.ForcedBy)
	if !ok {
		return list
	}
	asked := v.removeDeviceTasks().Tasks
	replaced, _ := v.lastReplacement()
	for _, key := range replaced {
		mine := slices.Contains(v.Me.Devices, key) && v.State.People.Stands(key)
		if mine && !v.Holds(key, replacement) && !slices.Contains(v.State.People.Tellers, key) &&
			!slices.ContainsFunc(asked, func(t Task) bool { return t.Device == key }) {
			list.add(Task{
				What: reason.New("task/replaced-device", key), Device: key,
				Dismiss: dismissKey(TaskReplacedDevice, v.State.ForcedBy, key),
			})
		}
	}
	return list
}

// UnsyncedAfter is how long a teller may go without syncing before it warns that it may have been replaced.
const UnsyncedAfter = 7 * 24 * time.Hour

// Unsynced returns a warning if this device is a teller that the members may have replaced without its knowledge, or
// nil. What it confirms would then be reverted, or could undo the replacement.
func (v *View) Unsynced() *reason.Reason {
	if v.State == nil || v.Sample || v.Synced.IsZero() || v.Now.Sub(v.Synced) < UnsyncedAfter {
		return nil
	}
	people := v.State.Committed.People
	signers := len(people.Voters())
	if slices.Contains(people.Voters(), v.Me.ID) && len(v.Me.Devices) == 1 {
		signers--
	}
	if !slices.Contains(people.Tellers, v.Device) || signers < member.ForcedChangeNeeds(len(people.Voters())) {
		return nil
	}
	return reason.New("teller/unsynced", int(v.Now.Sub(v.Synced)/day))
}
