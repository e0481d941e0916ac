package books

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/period"
	"coop/node/view"
)

// TaskConfirmShares asks a second officer to confirm a [period.Instruction].
const TaskConfirmShares view.TaskKind = "confirm-shares"

// FindShareClass returns the class of shares with a code. If typed is empty, the co-op must have only one.
func FindShareClass(s *coop.State, typed string) (found period.ShareClass, err error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	var codes []string
	for code, c := range s.Books.Classes.All() {
		if string(code) == typed || (typed == "" && s.Books.Classes.Len() == 1) {
			return c, nil
		}
		codes = append(codes, string(code))
	}
	if codes == nil {
		return found, reason.New("share/none")
	}
	return found, reason.New("share/which", codes)
}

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

func instructionTasks(v *view.View) (list view.TaskList) {
	for _, i := range v.State.Books.Instructions.All() {
		if v.State.BooksEnv().MayConfirm(v.Me, i) {
			what := reason.New("task/confirm-shares", DescribeInstruction(i))
			list.Add(view.Task{What: what, People: []record.ID{i.Holder}})
		}
	}
	return list
}

// readTransfer reports shares that the user received by a record. An officer's first signature moves none.
func readTransfer(r *view.Notifier, n view.Notification, b period.TransferBody) {
	for m := range r.State.Books.MovementsOf(period.HoldingKey{Code: b.Code, Holder: r.Me.ID}) {
		if m.Act == n.ID && m.Change > 0 {
			r.Notify(n, view.WhyAccount, m.Other, reason.New("news/shares", m.Other, m.Change))
		}
	}
}
