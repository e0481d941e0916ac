package desk

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
)

// The tasks about acts that were rejected because of something that their author could not see.
const (
	TaskPayAgain     TaskKind = "pay-again"     // repeat a payment from a removed device
	TaskRequestAgain TaskKind = "request-again" // ask for such a payment, as its payee
	TaskRedo         TaskKind = "redo"          // repeat any other lost act
)

const (
	codeRemovedDevice = "device/revoked"
	codeOrderClosed   = "order/is-closed"
	codeOrderSettled  = "order/is-settled"
	codeNoOrder       = "order/none"

	// maxLostPerDevice bounds the acts that are loaded, since a stolen device can write many.
	maxLostPerDevice = 50
)

// lostCodes are the reasons for which any act counts as lost; a basket or a vote does for every reason. An order or a
// sale is missing if it was a duplicate.
var lostCodes = []string{codeRemovedDevice, codeOrderClosed, codeNoOrder, "sale/none"}

// lostAct is an act whose rejection is committed, so that repeating it is safe.
type lostAct struct {
	*record.Record // without a helper's wrapping

	ref       history.Ref
	by, owner record.ID // who signed it, and for whom
	why       reason.Reason
}

// lostActs returns each device's latest lost acts, in their order of arrival. The caller must not modify the result.
func (v *View) lostActs() []lostAct {
	problems, h := v.State.Committed.Problems, v.Coop.History()
	return Derive(v, "lost acts", problems.Identity(), func() (all []lostAct) {
		byDevice := map[record.Key][]history.Ref{}
		for id, p := range problems.All() {
			isLost := slices.Contains(lostCodes, p.Reason.Code) || missedSettlement(p) || isChoice(p.Kind)
			if !isLost || isAutomatic(p.Kind) {
				continue
			}
			if ref, held := h.Find(id); held {
				byDevice[p.Device] = append(byDevice[p.Device], ref)
			}
		}
		for _, refs := range byDevice {
			slices.Sort(refs)
			for _, ref := range refs[max(0, len(refs)-maxLostPerDevice):] {
				act, owner := coop.Unwrap(v.Load(ref))
				author, _ := v.State.People.Person(h.At(ref).Owner)
				p, _ := problems.Get(act.ID)
				all = append(all, lostAct{act, ref, author.ID, cmp.Or(owner, author.ID), p.Reason})
			}
		}
		slices.SortFunc(all, func(a, b lostAct) int { return cmp.Compare(a.ref, b.ref) })
		return all
	})
}

// isAutomatic reports whether nodes write a kind of record without being asked.
func isAutomatic(kind string) bool {
	return kind == coop.KindAck || kind == proposal.KindClose || coop.IsAutomatic(kind)
}

// recentlyLost returns the lost acts that are still worth a task.
func (v *View) recentlyLost() []lostAct {
	return slices.DeleteFunc(slices.Clone(v.lostActs()), func(l lostAct) bool {
		harmless := l.why.Code == codeOrderClosed && !savesBasket(l.Kind)
		return harmless || v.Now.Sub(time.UnixMilli(l.Time)) > reversalTasksFor
	})
}

// payment returns the payment that l would have made from its owner's account, if any.
func (l lostAct) payment() (p RevertedPayment, ok bool) {
	switch l.Kind {
	case ledger.KindTransfer:
		var b ledger.TransferBody
		ok = record.Unmarshal(l.Body, &b) == nil && b.Request == record.ID{} // a request is open again
		p = RevertedPayment{From: l.owner, To: b.To, Unit: b.Unit, Amount: b.Amount}
	case ledger.KindDated:
		b, _ := decodeFields[ledger.DatedBody](l.Record)
		p, ok = RevertedPayment{From: l.owner, To: b.To, Unit: b.Unit, Amount: b.Amount}, b.From == l.owner
	}
	return p, ok && p.Amount > 0 && p.Amount <= ledger.MaxAmount
}

// actsSince returns the accepted records that a person has signed after seeing l.
func (v *View) actsSince(l lostAct, person record.ID) (refs []history.Ref) {
	h := v.Coop.History()
	m, _ := v.State.People.Members.Get(person)
	for _, device := range m.Devices {
		for _, ref := range h.Wrote(device, l.ref+1, history.Ref(h.Len())) {
			if at := h.At(ref); !isAutomatic(at.Kind) && h.InPast(l.ref, ref) && !v.State.Acts.Problems.Has(at.ID) {
				refs = append(refs, ref)
			}
		}
	}
	return refs
}

// isRedone reports whether l's author has since signed the same act, saved the same basket, or voted again.
func (v *View) isRedone(l lostAct) bool {
	h := v.Coop.History()
	in, _ := order.NamedBy(l.Record)
	return slices.ContainsFunc(v.actsSince(l, l.by), func(ref history.Ref) bool {
		if h.At(ref).Kind != h.At(l.ref).Kind {
			return false
		}
		act, owner := coop.Unwrap(v.Load(ref))
		id, _ := order.NamedBy(act)
		sameBasket := savesBasket(l.Kind) && id == in
		samePoll := castsVote(l.Kind) && proposal.VotedOn(act) == proposal.VotedOn(l.Record)
		return act.Kind == l.Kind && cmp.Or(owner, l.by) == l.owner &&
			(bytes.Equal(act.Body, l.Body) || sameBasket || samePoll)
	})
}

// isPaidAgain reports whether either party has since sent or requested an equal payment that is not in matched, and
// adds it there.
func (v *View) isPaidAgain(l lostAct, p RevertedPayment, matched map[record.ID]bool) bool {
	for _, ref := range append(v.actsSince(l, p.To), v.actsSince(l, l.by)...) {
		o, _ := v.State.Ledger.Payments.Get(v.Coop.History().ID(ref))
		stands := o.Status == ledger.StatusPending || o.Status == ledger.StatusAccepted
		o.Asked = false
		if stands && p.equals(o) && !matched[o.ID] {
			matched[o.ID] = true
			return true
		}
	}
	return false
}

// lostPaymentTasks returns the source of [TaskPayAgain] or [TaskRequestAgain]. A thief may have made the payment, so
// nothing is repeated automatically.
func lostPaymentTasks(kind TaskKind) func(*View) TaskList {
	return func(v *View) (list TaskList) {
		matched := map[record.ID]bool{}
		for _, l := range v.recentlyLost() {
			p, pays := l.payment()
			sum := reason.Amount{N: p.Amount, Unit: p.Unit}
			mine, other, what := p.From == v.Me.ID && l.by == v.Me.ID, p.To, reason.New("task/pay-again", p.To, sum)
			if kind == TaskRequestAgain {
				mine, other, what = p.To == v.Me.ID, p.From, reason.New("task/request-again", p.From, sum)
			}
			if _, known := v.State.People.Unit(p.Unit); pays && known && mine && !v.isPaidAgain(l, p, matched) {
				list.add(Task{
					What: what, People: []record.ID{other}, Amounts: []reason.Amount{sum},
					Dismiss: dismissKey(kind, l.ID),
				})
			}
		}
		return list
	}
}

// redoTasks lists the user's lost acts, except for their own payments, and their votes that do not count.
func (v *View) redoTasks() (list TaskList) {
	var choices []lostAct
	for _, l := range v.recentlyLost() {
		key := dismissKey(TaskRedo, l.ID)
		_, pays := l.payment()
		if l.by != v.Me.ID || (pays && l.owner == l.by) {
			continue
		}
		isRefusedChoice := isChoice(l.Kind) && l.why.Code != codeRemovedDevice && l.why.Code != codeNoOrder
		switch {
		case !isRefusedChoice && slices.Contains(v.Dismissed, key), v.isRedone(l):
		case isRefusedChoice:
			choices = append(choices, l) // even if dismissed, because it hides the earlier ones
		case l.why.Code != codeOrderSettled:
			list.add(Task{What: reason.New("task/redo", v.Says(v.Load(l.ref)), l.why), Dismiss: key})
		default:
			if o, figures := v.lateFigures(l.Record); figures != nil {
				list.add(Task{What: reason.New("task/after-settling", o.Title, figures), About: o.ID, Dismiss: key})
			}
		}
	}
	v.addRefusedChoices(&list, choices)
	v.addOvertakenVotes(&list)
	return list
}
