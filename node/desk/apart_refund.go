package desk

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
)

// lostRefund is a refund that was rejected with the copy of a slip that it named.
type lostRefund struct {
	coop.Problem
	slip ledger.DatedBody
}

func (d *Desk) lostRefunds() (all []lostRefund) {
	load := func(id record.ID) *record.Record {
		ref, _ := d.Coop.History().Find(id)
		act, _ := coop.Unwrap(d.Load(ref))
		return act
	}
	for id, p := range d.State.Acts.Problems.All() {
		if p.Reason.Code != "reversal/none" {
			continue
		}
		var transfer ledger.TransferBody
		var dated, slip ledger.DatedBody
		if act := load(id); act.Kind == ledger.KindDated {
			_ = d.State.People.DecodeBody(act, &dated) // the rules have read it
		} else if record.Unmarshal(act.Body, &transfer) == nil {
			dated.Reverses = transfer.Reverses
		}
		if copied, _ := d.State.Problem(dated.Reverses); copied.Reason.Code == "slip/entered-apart" &&
			d.State.People.DecodeBody(load(dated.Reverses), &slip) == nil {
			all = append(all, lostRefund{p, slip})
		}
	}
	return all
}

// lostRefundTasks asks about the copy that counts. The refund may have meant the slip itself, or only its duplicate.
func (d *Desk) lostRefundTasks() (tasks []Task) {
	for _, r := range Derive(d, "lost refunds", d.State.Acts.Problems.Identity(), d.lostRefunds) {
		p, counts := d.State.Ledger.CopyOf(r.slip)
		mine := d.PaysFor(p.From) || d.PaysFor(p.To) || d.State.People.Slots(r.Device).Member == d.Me.ID
		if counts && mine && !d.State.Ledger.Returned.Has(p.ID) {
			sum := reason.Amount{N: p.Amount, Unit: p.Unit}
			tasks = append(tasks, Task{
				What:  reason.New("task/refund-lost", p.From, p.To, sum, bank.Day(r.slip.Day).String()),
				About: p.ID, Dismiss: dismissKey(TaskEnteredApart, r.Record),
			})
		}
	}
	return tasks
}
