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

// tellerSubject is the [subject] of choosing and replacing tellers.
type tellerSubject struct{ noSubject }

func (tellerSubject) taskSources() []taskSource {
	return []taskSource{
		{TaskReversal, (*Desk).reversalTasks}, {TaskReplacedDevice, (*Desk).replacedDeviceTasks},
		{TaskMoreTellers, (*Desk).moreTellersTasks},
	}
}

// readNews tells the user that this device has become a teller.
func (tellerSubject) readNews(r *newsReader, n News, _ string, _ history.Ref) {
	if r.own == nil && slices.Contains(r.State.Minuted.People.Tellers, r.Device) &&
		n.ID == Derive(r.Desk, "seated by", r.Coop.Changed(), r.seatedBy) {
		r.notify(n, WhyYours, r.Me.ID, reason.New("news/teller"))
	}
}

// seatedBy returns the anchor of the epoch since which this device has been a teller, or zero if it always was one.
func (d *Desk) seatedBy() record.ID {
	epochs := d.Coop.Minutes().Epochs()
	for i := len(epochs) - 1; i > 0; i-- {
		if !slices.Contains(epochs[i-1].Tellers, d.Device) {
			return epochs[i].Anchor
		}
	}
	return record.ID{}
}

// moreTellers returns three tellers to propose in place of fewer, or nil if they would confirm more slowly: because
// their computers seldom meet, or because the always-on node confirms alone.
func (d *Desk) moreTellers() []record.Key {
	people := d.State.People
	if d.Sample || len(d.OftenMet) < tellersWanted || len(people.Tellers) >= tellersWanted ||
		(len(people.Tellers) == 1 && people.IsArchive(people.Tellers[0])) || d.tellerVoteOpen() {
		return nil
	}
	seats := d.Suggest(func(o member.Device) bool {
		return slices.Contains(d.OftenMet, o.Key) || slices.Contains(people.Tellers, o.Key)
	})
	if len(seats) < tellersWanted {
		return nil
	}
	return seats
}

// moreTellersTasks asks tellers and sponsors to propose [Desk.moreTellers].
func (d *Desk) moreTellersTasks() (list TaskList) {
	tellers := d.State.People.Tellers
	if d.Me.Status != member.StatusMember || (!d.Me.Holds(member.Sponsor) && !slices.Contains(tellers, d.Device)) {
		return list
	}
	if seats := d.moreTellers(); seats != nil {
		list.add(Task{
			What:    reason.New("task/more-tellers", seats, reason.New("tellers/propose", seats)),
			Dismiss: dismissKey(TaskMoreTellers, tellers),
		})
	}
	return list
}

// reversalTasks tells everyone of a reversal, and both parties of each payment that has not been confirmed again.
func (d *Desk) reversalTasks() (list TaskList) {
	for _, r := range d.recentReversals() {
		list.add(Task{What: r.Summary(), Dismiss: dismissKey(TaskReversal, r.Log)})
		r.Payments = slices.DeleteFunc(slices.Clone(r.Payments), func(p RevertedPayment) bool { return !d.isParty(p) })
		for i, fate := range d.PaymentFates(r) {
			p := r.Payments[i]
			if fate != FateConfirmed && fate != fateRepeated {
				list.add(Task{
					What: p.Describe(fate), Dismiss: dismissKey(TaskReversal, r.Log, p.ID, fate),
					Amounts: []reason.Amount{{N: p.Amount, Unit: p.Unit}},
				})
			}
		}
	}
	return list
}

// replacedDeviceTasks asks about the user's devices that were tellers before a replacement and have not been heard of
// since. Whoever finds one can still confirm on the old branch.
func (d *Desk) replacedDeviceTasks() (list TaskList) {
	h := d.Coop.History()
	replacement, ok := h.Find(d.State.Reseated)
	if !ok {
		return list
	}
	asked := d.removeDeviceTasks().Tasks
	replaced, _ := d.lastReplacement()
	for _, key := range replaced {
		mine := slices.Contains(d.Me.Devices, key) && d.State.People.Stands(key)
		if mine && !d.Holds(key, replacement) && !slices.Contains(d.State.People.Tellers, key) &&
			!slices.ContainsFunc(asked, func(t Task) bool { return t.Device == key }) {
			list.add(Task{
				What: reason.New("task/replaced-device", key), Device: key,
				Dismiss: dismissKey(TaskReplacedDevice, d.State.Reseated, key),
			})
		}
	}
	return list
}

// UnsyncedAfter is how long a teller may go without syncing before it warns that it may have been replaced.
const UnsyncedAfter = 7 * 24 * time.Hour

// Unsynced returns a warning if this device is a teller that the members may have replaced without its knowledge, or
// nil. What it confirms would then be reverted, or could undo the replacement.
func (d *Desk) Unsynced() *reason.Reason {
	if d.State == nil || d.Sample || d.Synced.IsZero() || d.Now.Sub(d.Synced) < UnsyncedAfter {
		return nil
	}
	people := d.State.Minuted.People
	signers := len(people.Voters())
	if slices.Contains(people.Voters(), d.Me.ID) && len(d.Me.Devices) == 1 {
		signers--
	}
	if !slices.Contains(people.Tellers, d.Device) || signers < member.ReseatNeeds(len(people.Voters())) {
		return nil
	}
	return reason.New("teller/unsynced", int(d.Now.Sub(d.Synced)/day))
}
