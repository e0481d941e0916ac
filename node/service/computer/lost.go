package computer

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/service/orders"
	"coop/node/service/peers"
	"coop/node/view"
)

// The tasks about acts that were rejected because of something that their author could not see.
const (
	TaskPayAgain     view.TaskKind = "pay-again"     // repeat a payment from a removed device
	TaskRequestAgain view.TaskKind = "request-again" // ask for such a payment, as its payee
	TaskRedo         view.TaskKind = "redo"          // repeat any other lost act
)

// RecoverySubject is the [view.Subject] of lost and replaced devices, and of what they had signed.
var RecoverySubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: peers.TaskRemoveDevice, Find: peers.RemoveDeviceTasks, BeforeUpgrade: true},
		{Kind: TaskPayAgain, Find: lostPaymentTasks(TaskPayAgain)},
		{Kind: TaskRequestAgain, Find: lostPaymentTasks(TaskRequestAgain)},
		{Kind: TaskRedo, Find: redoTasks},
	},
	DescribeRecord: describeDevices,
}

// isPaidAgain reports whether either party has since sent or requested an equal payment that is not in matched, and
// adds it there.
func isPaidAgain(v *view.View, l peers.LostAct, p view.RevertedPayment, matched map[record.ID]bool) bool {
	for _, ref := range append(peers.ActsSince(v, l, p.To), peers.ActsSince(v, l, l.By)...) {
		o, _ := v.State.Ledger.Payments.Get(v.Coop.History().ID(ref))
		stands := o.Status == ledger.StatusPending || o.Status == ledger.StatusAccepted
		o.Asked = false
		if stands && p.Equals(o) && !matched[o.ID] {
			matched[o.ID] = true
			return true
		}
	}
	return false
}

// lostPaymentTasks returns the finder of [TaskPayAgain] or [TaskRequestAgain]. A thief may have made the payment, so
// nothing is repeated automatically.
func lostPaymentTasks(kind view.TaskKind) func(*view.View) view.TaskList {
	return func(v *view.View) (list view.TaskList) {
		matched := map[record.ID]bool{}
		for _, l := range peers.RecentlyLost(v) {
			p, pays := l.Payment()
			sum := reason.Amount{N: p.Amount, Unit: p.Unit}
			mine := p.From == v.Me.ID && l.By == v.Me.ID
			other := p.To
			what := reason.New("task/pay-again", p.To, sum)
			if kind == TaskRequestAgain {
				mine = p.To == v.Me.ID
				other = p.From
				what = reason.New("task/request-again", p.From, sum)
			}
			if _, known := v.State.People.Unit(p.Unit); pays && known && mine && !isPaidAgain(v, l, p, matched) {
				list.Add(view.Task{
					What: what, People: []record.ID{other}, Amounts: []reason.Amount{sum},
					Dismiss: view.DismissKey(kind, l.ID),
				})
			}
		}
		return list
	}
}

// redoTasks lists the user's lost acts, except for their own payments, and their votes that do not count.
func redoTasks(v *view.View) (list view.TaskList) {
	var choices []peers.LostAct
	for _, l := range peers.RecentlyLost(v) {
		key := view.DismissKey(TaskRedo, l.ID)
		_, pays := l.Payment()
		if l.By != v.Me.ID || (pays && l.Owner == l.By) {
			continue
		}
		isRefusedChoice := peers.IsChoice(l.Kind) && l.Why.Code != peers.CodeRemovedDevice &&
			l.Why.Code != peers.CodeNoOrder
		switch {
		case !isRefusedChoice && slices.Contains(v.Dismissed, key), peers.IsRedone(v, l), orderHasEnded(v, l):
		case isRefusedChoice:
			choices = append(choices, l) // even if dismissed, because it hides the earlier ones
		case l.Why.Code != peers.CodeOrderSettled:
			list.Add(view.Task{What: reason.New("task/redo", v.Says(v.Load(l.Ref)), l.Why), Dismiss: key})
		default:
			if o, figures := orders.LateFigures(v, l.Record); figures != nil {
				list.Add(view.Task{
					What: reason.New("task/after-settling", o.Title, figures), About: o.ID, Dismiss: key,
				})
			}
		}
	}
	addRefusedChoices(v, &list, choices)
	addOvertakenVotes(v, &list)
	return list
}

func describeDevices(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case member.KindDeviceAdd:
		if grant, err := member.ParseDeviceGrant(r.Body); err == nil {
			return reason.New("record/adds-device", grant.Name)
		}
	case member.KindRevoke:
		if key, err := member.ParseRevoked(r); err == nil {
			return reason.New("record/takes-device-out", key)
		}
	case member.KindSeatPass:
		from, to, revoke, err := member.ParseSeatPass(r)
		switch {
		case err != nil:
		case revoke:
			return reason.New("record/passes-seat-out", from, to)
		default:
			return reason.New("record/passes-seat", from, to)
		}
	case member.KindForcedChange:
		if seats, err := member.ParseForcedChange(r.Body); err == nil {
			return reason.New("record/reseats", seats.Tellers, len(seats.Sigs))
		}
	}
	return nil
}
