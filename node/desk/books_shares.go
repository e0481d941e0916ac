package desk

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/period"
)

// TaskConfirmShares asks a second officer to confirm a [period.Instruction].
const TaskConfirmShares TaskKind = "confirm-shares"

// DescribeInstruction says what i would do.
func DescribeInstruction(i period.Instruction) *reason.Reason {
	switch {
	case i.Count == 0:
		return reason.New("share/withdraws", i.Holder)
	case i.To != record.ID{}:
		return reason.New("share/transfers", i.Holder, i.Count, string(i.Code), i.To)
	case i.Gift:
		return reason.New("share/donates", i.Holder, i.Count, string(i.Code))
	}
	return reason.New("share/returns", i.Holder, i.Count, string(i.Code))
}

func (v *View) instructionTasks() (list TaskList) {
	for _, i := range v.State.Books.Instructions.All() {
		if v.State.BooksEnv().MayConfirm(v.Me, i) {
			what := reason.New("task/confirm-shares", DescribeInstruction(i))
			list.add(Task{What: what, People: []record.ID{i.Holder}})
		}
	}
	return list
}

// readTransfer reports shares that the user received by a record. An officer's first signature moves none.
func (r *notifier) readTransfer(n Notification, b period.TransferBody) {
	for m := range r.State.Books.MovementsOf(period.HoldingKey{Code: b.Code, Holder: r.Me.ID}) {
		if m.Act == n.ID && m.Change > 0 {
			r.notify(n, WhyAccount, m.Other, reason.New("news/shares", m.Other, m.Change))
		}
	}
}
