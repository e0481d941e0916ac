package peers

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
	"coop/node/view"
)

// Reason codes with which acts are lost.
const (
	CodeRemovedDevice = "device/revoked"
	CodeOrderClosed   = "order/is-closed"
	CodeOrderSettled  = "order/is-settled"
	CodeNoOrder       = "order/none"
)

// maxLostPerDevice bounds the acts that are loaded, since a stolen device can write many.
const maxLostPerDevice = 50

// lostCodes are the reasons for which any act counts as lost; a basket or a vote does for every reason. An order or a
// sale is missing if it was a duplicate.
var lostCodes = []string{CodeRemovedDevice, CodeOrderClosed, CodeNoOrder, "sale/none"}

// LostAct is an act whose rejection is committed, so that repeating it is safe.
type LostAct struct {
	*record.Record // without a helper's wrapping

	Ref       history.Ref
	By, Owner record.ID // who signed it, and for whom
	Why       reason.Reason
}

// Payment returns the payment that l would have made from its owner's account, if any.
func (l LostAct) Payment() (p view.RevertedPayment, ok bool) {
	switch l.Kind {
	case ledger.KindTransfer:
		var b ledger.TransferBody
		ok = record.Unmarshal(l.Body, &b) == nil && b.Request == record.ID{} // a request is open again
		p = view.RevertedPayment{From: l.Owner, To: b.To, Unit: b.Unit, Amount: b.Amount}
	case ledger.KindDated:
		b, _ := view.DecodeFields[ledger.DatedBody](l.Record)
		p, ok = view.RevertedPayment{From: l.Owner, To: b.To, Unit: b.Unit, Amount: b.Amount}, b.From == l.Owner
	}
	return p, ok && p.Amount > 0 && p.Amount <= ledger.MaxAmount
}

// LostActs returns each device's latest lost acts, in their order of arrival. The caller must not modify the result.
func LostActs(v *view.View) []LostAct {
	problems, h := v.State.Committed.Problems, v.Coop.History()
	return view.Derive(v, "lost acts", problems.Identity(), func() (all []LostAct) {
		byDevice := map[record.Key][]history.Ref{}
		for id, p := range problems.All() {
			isLost := slices.Contains(lostCodes, p.Reason.Code) || MissedSettlement(p) || IsChoice(p.Kind)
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
				all = append(all, LostAct{act, ref, author.ID, cmp.Or(owner, author.ID), p.Reason})
			}
		}
		slices.SortFunc(all, func(a, b LostAct) int { return cmp.Compare(a.Ref, b.Ref) })
		return all
	})
}

// SavesBasket reports whether a kind of record saves a basket.
func SavesBasket(kind string) bool { return kind == order.KindLines || kind == order.KindBasket }

// CastsVote reports whether a kind of record casts a vote.
func CastsVote(kind string) bool {
	return kind == proposal.KindCast || kind == proposal.KindBallot || kind == proposal.KindSecretBallot
}

// IsChoice reports whether a kind of record saves a basket or casts a vote. Members make those away from the others,
// often on a phone, and have stopped looking by the time that they are refused or replaced.
func IsChoice(kind string) bool { return SavesBasket(kind) || CastsVote(kind) }

// MissedSettlement reports whether a buyer's correction arrived after its order was settled.
func MissedSettlement(p coop.Problem) bool {
	return p.Reason.Code == CodeOrderSettled &&
		(p.Kind == order.KindDeliver || p.Kind == order.KindHandOut || p.Kind == order.KindEnter)
}

// ReversalTasksFor is how long a reversal stays among the user's tasks unless they dismiss it.
const ReversalTasksFor = 90 * view.Day

// RecentlyLost returns the lost acts that are still worth a task.
func RecentlyLost(v *view.View) []LostAct {
	return slices.DeleteFunc(slices.Clone(LostActs(v)), func(l LostAct) bool {
		harmless := l.Why.Code == CodeOrderClosed && !SavesBasket(l.Kind)
		return harmless || v.Now.Sub(time.UnixMilli(l.Time)) > ReversalTasksFor
	})
}

// ActsSince returns the accepted records that a person has signed after seeing l.
func ActsSince(v *view.View, l LostAct, person record.ID) (refs []history.Ref) {
	h := v.Coop.History()
	m, _ := v.State.People.Members.Get(person)
	for _, device := range m.Devices {
		for _, ref := range h.Wrote(device, l.Ref+1, history.Ref(h.Len())) {
			if at := h.At(ref); !isAutomatic(at.Kind) && h.InPast(l.Ref, ref) && !v.State.Acts.Problems.Has(at.ID) {
				refs = append(refs, ref)
			}
		}
	}
	return refs
}

// IsRedone reports whether l's author has since signed the same act, saved the same basket, or voted again.
func IsRedone(v *view.View, l LostAct) bool {
	h := v.Coop.History()
	in, _ := order.NamedBy(l.Record)
	return slices.ContainsFunc(ActsSince(v, l, l.By), func(ref history.Ref) bool {
		if h.At(ref).Kind != h.At(l.Ref).Kind {
			return false
		}
		act, owner := coop.Unwrap(v.Load(ref))
		id, _ := order.NamedBy(act)
		sameBasket := SavesBasket(l.Kind) && id == in
		samePoll := CastsVote(l.Kind) && proposal.VotedOn(act) == proposal.VotedOn(l.Record)
		return act.Kind == l.Kind && cmp.Or(owner, l.By) == l.Owner &&
			(bytes.Equal(act.Body, l.Body) || sameBasket || samePoll)
	})
}
