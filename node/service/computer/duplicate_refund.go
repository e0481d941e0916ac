package computer

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// lostRefund is a refund that was rejected with the copy of a slip that it named.
type lostRefund struct {
	coop.Problem
	slip ledger.DatedBody
}

func lostRefunds(v *view.View) (all []lostRefund) {
	load := func(id record.ID) *record.Record {
		ref, _ := v.Coop.History().Find(id)
		act, _ := coop.Unwrap(v.Load(ref))
		return act
	}
	for id, p := range v.State.Acts.Problems.All() {
		if p.Reason.Code != "reversal/none" {
			continue
		}
		var transfer ledger.TransferBody
		var dated, slip ledger.DatedBody
		if act := load(id); act.Kind == ledger.KindDated {
			_ = v.State.People.DecodeBody(act, &dated) // the rules have read it
		} else if record.Unmarshal(act.Body, &transfer) == nil {
			dated.Reverses = transfer.Reverses
		}
		if copied, _ := v.State.Problem(dated.Reverses); copied.Reason.Code == "slip/entered-apart" &&
			v.State.People.DecodeBody(load(dated.Reverses), &slip) == nil {
			all = append(all, lostRefund{p, slip})
		}
	}
	return all
}

// lostRefundTasks asks about the copy that counts. The refund may have meant the slip itself, or only its duplicate.
func lostRefundTasks(v *view.View) (tasks []view.Task) {
	find := func() []lostRefund { return lostRefunds(v) }
	for _, r := range view.Derive(v, "lost refunds", v.State.Acts.Problems.Identity(), find) {
		p, counts := v.State.Ledger.CopyOf(r.slip)
		mine := v.PaysFor(p.From) || v.PaysFor(p.To) || v.State.People.Slots(r.Device).Member == v.Me.ID
		if counts && mine && !v.State.Ledger.Returned.Has(p.ID) {
			sum := reason.Amount{N: p.Amount, Unit: p.Unit}
			tasks = append(tasks, view.Task{
				What:  reason.New("task/refund-lost", p.From, p.To, sum, bank.Day(r.slip.Day).String()),
				About: p.ID, Dismiss: view.DismissKey(TaskEnteredApart, r.Record),
			})
		}
	}
	return tasks
}
