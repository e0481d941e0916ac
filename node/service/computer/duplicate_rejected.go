package computer

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/crdt/text"
	"coop/node/view"
)

// TaskEnterAgain asks treasurers about an entry, invoice, delivery or purchase that was rejected because of a
// concurrent change, such as the end of its author's role. The money or goods have probably moved anyway.
const TaskEnterAgain view.TaskKind = "enter-again"

const (
	maxOvertaken    = 50 // records that are loaded, and tasks that are listed
	maxOvertakenAge = 90 * 24 * time.Hour
)

// overtakenCodes are the reasons for such a rejection.
var overtakenCodes = []string{"helper/none", "bank/not-treasurer", "invoice/not-officer", "invoice/not-treasurer",
	"shelf/not-buyer", "shelf/other-measure", "shelf/measure-changed", "shelf/no-item"}

// overtakenRecords returns the latest records that were rejected with one of [overtakenCodes], in order.
func overtakenRecords(v *view.View) (all []*record.Record) {
	var refs []history.Ref
	for id, p := range v.State.Acts.Problems.All() {
		if ref, held := v.Coop.History().Find(id); held && slices.Contains(overtakenCodes, p.Reason.Code) {
			refs = append(refs, ref)
		}
	}
	slices.Sort(refs)
	for _, ref := range refs[max(0, len(refs)-maxOvertaken):] {
		all = append(all, v.Load(ref))
	}
	return all
}

func enterAgainTasks(v *view.View) (list view.TaskList) {
	find := func() []*record.Record { return overtakenRecords(v) }
	for _, r := range view.Derive(v, "overtaken records", v.State.Acts.Problems.Identity(), find) {
		author := v.State.People.Slots(r.Device).Member
		if (author != v.Me.ID && !v.Me.Holds(member.Treasurer)) || v.Now.Sub(time.UnixMilli(r.Time)) > maxOvertakenAge {
			continue
		}
		problem, _ := v.State.Problem(r.ID)
		act, owner := coop.Unwrap(r)
		for i, what := range itemize(v, act, cmp.Or(owner, author)) {
			if what != nil {
				list.AddUpTo(maxOvertaken, view.Task{What: reason.New("task/enter-again", author, what, problem.Reason),
					Dismiss: view.DismissKey(TaskEnterAgain, r.ID, i)})
			}
		}
	}
	return list
}

// itemize describes each line of a record well enough to enter it again. A bank line that the books have is nil.
func itemize(v *view.View, r *record.Record, owner record.ID) (all []*reason.Reason) {
	switch r.Kind {
	case bank.KindBook:
		b, _ := view.DecodeFields[bank.BookBody](r)
		account, known := v.State.Ledger.Owners.Get(b.Account)
		for _, l := range b.Lines {
			same := func(o bank.Line) bool { return len(o.Versions) > 0 && o.Versions[0].Other == l.Other }
			alike := v.State.Bank.Alike(bank.Key{Account: b.Account, Day: l.Day, Amount: l.Amount})
			if known && l.Other != (record.ID{}) && !slices.ContainsFunc(alike, same) {
				sum := reason.Amount{N: l.Amount, Unit: account.Unit}
				all = append(all, reason.New("again/entry", sum, b.Account, l.Other, l.Day.String()))
			} else {
				all = append(all, nil)
			}
		}
	case invoice.KindEnter:
		b, _ := view.DecodeFields[invoice.EnterBody](r)
		name := text.Line(b.Name)
		if name == "" {
			name = view.NameOf(v.State, b.Supplier)
		}
		what := reason.New("again/invoice", view.Excerpt(b.Number), view.Excerpt(name), b.Day.String())
		if b.Direct.Total != 0 {
			what = reason.New("again/total", what, reason.Amount{N: b.Direct.Total, Unit: b.Unit})
		}
		all = append(all, what)
	case shelf.KindStock:
		b, _ := view.DecodeFields[shelf.StockBody](r)
		for _, l := range b.Lines {
			if !l.Counted && l.Change > 0 {
				all = append(all, reason.New("again/delivery", describeGoods(l.Name, l.Change, l.Per)))
			}
		}
	case shelf.KindTake:
		b, _ := view.DecodeFields[shelf.TakeBody](r)
		for _, l := range b.Lines {
			if l.Per > 0 && l.Quantity > 0 && l.Price >= 0 {
				cost, _ := arith.MulDiv(l.Quantity, l.Price, l.Per, arith.HalfUp)
				what := reason.New("again/purchase", describeGoods(l.Code, l.Quantity, l.Per), owner)
				all = append(all, reason.New("again/total", what, reason.Amount{N: cost, Unit: l.Unit}))
			}
		}
	}
	return all
}

func describeGoods(name string, quantity, per int64) *reason.Reason {
	if per == order.Kilogram {
		return reason.New("again/grams", quantity, view.Excerpt(name))
	}
	return reason.New("again/pieces", quantity, view.Excerpt(name))
}
