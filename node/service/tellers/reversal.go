package tellers

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/table"
	"coop/node/service/peers"
	"coop/node/view"
)

// maxReverted bounds each list of a [view.Reversal]. Items whose outcome has changed are kept first.
const maxReverted = 500

// Fate says what has become of an item of a [view.Reversal]. The values appear in the JSON API.
type Fate string

// The values of a [Fate].
const (
	FateConfirmed Fate = "confirmed" // it was confirmed again with the same outcome
	fatePending   Fate = "pending"   // it waits for the tellers, an answer or votes
	fateChanged   Fate = "changed"   // it took effect in another way
	FateLost      Fate = "lost"      // it has no effect any more
	fateRepeated  Fate = "repeated"  // it is lost, and an equal one was made since
)

// outcomeOf encodes how a proposal ended, who won, and which effects applied.
func outcomeOf(s *coop.Acts, p proposal.Proposal) []byte {
	applied := []bool{}
	for _, why := range p.Failed {
		applied = append(applied, why.Zero())
	}
	return record.Marshal([]any{p.Status, applied, append([]int{}, s.Proposals.PollOf(p.ID).Winners...)})
}

// NoteReversal returns the note to store for a reversal that has just happened, or false if it changed nothing that
// people had relied on. Its cost is linear in the co-op's payments and proposals.
func NoteReversal(v *view.View, lost *coop.Reversal) (view.Reversal, bool) {
	r := view.Reversal{Log: lost.Log, Time: v.Now.UnixMilli(), Records: v.State.Records, Count: len(lost.Acts)}
	_, undone := v.State.Problem(lost.Log.Follows)
	if undone && !slices.Equal(lost.Before.People.Tellers, v.State.Committed.People.Tellers) {
		r.Undone = lost.Before.People.Tellers
	}
	if r.Count == 0 {
		return r, len(r.Undone) > 0
	}
	r.Payments = revertedPayments(v, lost)
	r.Decisions = revertedDecisions(v, lost)
	r.Invoices = revertedInvoices(v, lost)
	others := slices.DeleteFunc(slices.Clone(lost.Acts), func(id record.ID) bool {
		return slices.ContainsFunc(r.Payments, func(p view.RevertedPayment) bool { return p.ID == id })
	})
	r.Others = firstReverted(others, v.State.Acts.Problems.Has)
	return r, true
}

// firstReverted returns up to maxReverted items, preferring the important ones.
func firstReverted[T any](items []T, important func(T) bool) []T {
	groups := map[bool][]T{}
	for _, item := range items {
		first := important(item)
		groups[first] = append(groups[first], item)
	}
	return append(groups[true], groups[false]...)[:min(len(items), maxReverted)]
}

func revertedPayments(v *view.View, lost *coop.Reversal) (all []view.RevertedPayment) {
	for id, p := range table.Scan(lost.Before.Ledger.Payments) {
		was := view.RevertedPayment{ID: id, From: p.From, To: p.To, Unit: p.Unit, Amount: p.Amount,
			Accepted: p.Status == ledger.StatusAccepted}
		if p.Asked || (!was.Accepted && p.Status != ledger.StatusPending) || was.HoldsIn(v.State.Committed) {
			continue
		}
		if _, signed := v.Coop.History().Find(id); !signed || v.InPast(id, lost.Log.Leader) {
			all = append(all, was)
		}
	}
	return firstReverted(all, func(p view.RevertedPayment) bool { return isParty(v, p) || !p.HoldsIn(&v.State.Acts) })
}

// isParty reports whether the user answers for the payer's or the payee's account.
func isParty(v *view.View, p view.RevertedPayment) bool {
	return slices.ContainsFunc([]record.ID{p.From, p.To}, func(id record.ID) bool {
		return id == v.Me.ID || (!v.State.People.Members.Has(id) && v.Me.Holds(member.Treasurer)) ||
			slices.ContainsFunc(v.HelpedWithoutDevice(), func(m member.Member) bool { return m.ID == id })
	})
}

func revertedDecisions(v *view.View, lost *coop.Reversal) (all []view.RevertedDecision) {
	for id, p := range table.Scan(lost.Before.Proposals.Proposals) {
		if p.Status == proposal.StatusOpen || !v.InPast(p.Decided, lost.Log.Leader) {
			continue
		}
		poll := lost.Before.Proposals.PollOf(id)
		was := view.RevertedDecision{ID: id, Status: p.Status, Outcome: outcomeOf(lost.Before, p), Type: poll.Type,
			Choices: poll.Choices, Seats: poll.Seats, Top: poll.Top, Role: poll.Role, Secret: poll.Procedure.Secret}
		was.Body = proposal.OpenBody{Doc: p.Doc, Version: p.Version, Title: p.Title, Rule: p.Rule, Effects: p.Effects}
		if !holdsIn(was, v.State.Committed) {
			all = append(all, was)
		}
	}
	return firstReverted(all, func(p view.RevertedDecision) bool { return !holdsIn(p, &v.State.Acts) })
}

func holdsIn(p view.RevertedDecision, s *coop.Acts) bool {
	now, ok := s.Proposals.Proposals.Get(p.ID)
	return ok && slices.Equal(outcomeOf(s, now), p.Outcome)
}

// revertedInvoices returns the invoices whose numbers are no longer committed.
func revertedInvoices(v *view.View, lost *coop.Reversal) (all []view.RevertedInvoice) {
	for inv := range lost.Before.Invoices.From(record.ID{}) {
		now, _ := v.State.Committed.Invoices.Invoices.Get(inv.ID)
		if inv.Number != "" && now.Number != inv.Number && lost.Before.Invoices.Bills.Has(inv.ID) &&
			len(all) < maxReverted {
			all = append(all, view.RevertedInvoice{ID: inv.ID, Client: inv.Supplier, Number: inv.Number})
		}
	}
	return all
}

// CurrentReversals returns the reversals that this node has seen, latest first, except those whose log has come back.
func CurrentReversals(v *view.View) (all []view.Reversal) {
	for _, r := range slices.Backward(v.Reversals) {
		if !v.Coop.Extends(r.Log) {
			all = append(all, r)
		}
	}
	return all
}

// RecentReversals returns those of [CurrentReversals] that are no older than [peers.ReversalTasksFor].
func RecentReversals(v *view.View) []view.Reversal {
	return slices.DeleteFunc(CurrentReversals(v), func(r view.Reversal) bool {
		return v.Now.Sub(time.UnixMilli(r.Time)) > peers.ReversalTasksFor
	})
}

// IsReordered reports whether the tellers have confirmed the new order of an item of r. Until then nobody should
// repeat it, because both could take effect.
func IsReordered(v *view.View, r view.Reversal, id record.ID) bool {
	if _, signed := v.Coop.History().Find(id); signed {
		return v.State.InLog(id)
	}
	return v.State.Provisional() == 0 || v.InPast(r.Log.Leader, v.State.Last)
}

// PaymentFates returns the fate of each of r's payments.
func PaymentFates(v *view.View, r view.Reversal) []Fate {
	fates, matched := make([]Fate, len(r.Payments)), map[record.ID]bool{}
	for i, p := range r.Payments {
		switch now, exists := v.State.Committed.Ledger.Payments.Get(p.ID); {
		case p.HoldsIn(v.State.Committed):
			fates[i] = FateConfirmed
		case !IsReordered(v, r, p.ID) || (exists && now.Status == ledger.StatusPending):
			fates[i] = fatePending
		case exists && now.Status == ledger.StatusAccepted:
			fates[i] = fateChanged
		case matchRepeat(v, r, p, matched):
			fates[i] = fateRepeated
		default:
			fates[i] = FateLost
		}
	}
	return fates
}

// matchRepeat reports whether p's payer has signed an equal payment that is not in the abandoned log, and not matched
// yet. It adds that payment to matched.
func matchRepeat(v *view.View, r view.Reversal, p view.RevertedPayment, matched map[record.ID]bool) bool {
	h := v.Coop.History()
	payer, _ := v.State.People.Members.Get(p.From)
	end, _ := h.Find(r.Log.Leader)
	for _, device := range payer.Devices {
		for _, ref := range h.Wrote(device, end+1, history.Ref(h.Len())) {
			o, ok := v.State.Ledger.Payments.Get(h.ID(ref))
			stands := o.Status == ledger.StatusPending || o.Status == ledger.StatusAccepted
			if ok && stands && p.Equals(o) && !matched[o.ID] {
				matched[o.ID] = true
				return true
			}
		}
	}
	return false
}

// DecisionFate returns the fate of one of r's decisions.
func DecisionFate(v *view.View, r view.Reversal, p view.RevertedDecision) Fate {
	switch now, exists := v.State.Committed.Proposals.Proposals.Get(p.ID); {
	case holdsIn(p, v.State.Committed):
		return FateConfirmed
	case !IsReordered(v, r, p.ID) || (exists && now.Status == proposal.StatusOpen):
		return fatePending
	case exists && now.Status == proposal.StatusPassed:
		return fateChanged
	}
	for id, o := range v.State.Proposals.Proposals.All() {
		stands := o.Status == proposal.StatusOpen || o.Status == proposal.StatusPassed
		if stands && o.Title == p.Body.Title && v.InPast(r.Log.Leader, id) {
			return fateRepeated
		}
	}
	return FateLost
}

// UndoneTellers returns the tellers that the latest reversal has removed by undoing their replacement. It is empty
// if there is none, or if it is old or the members have chosen tellers since.
func UndoneTellers(v *view.View) []record.Key {
	recent := RecentReversals(v)
	anchor, _ := v.Coop.History().Find(v.State.Epochs[len(v.State.Epochs)-1])
	if len(recent) == 0 || int(anchor) >= recent[0].Records {
		return nil
	}
	return recent[0].Undone
}

// DescribeRevertedPayment says what has become of the payment, unless it was confirmed again.
func DescribeRevertedPayment(p view.RevertedPayment, fate Fate) *reason.Reason {
	return reason.New("reversal/payment", p.From, p.To, reason.Amount{N: p.Amount, Unit: p.Unit}, fate.describe())
}

// DescribeRevertedDecision says what has become of the decision, unless it was confirmed again.
func DescribeRevertedDecision(p view.RevertedDecision, fate Fate) *reason.Reason {
	return reason.New("reversal/decision", p.Body.Title, fate.describe())
}

func (f Fate) describe() *reason.Reason {
	switch f {
	case fatePending:
		return reason.New("reversal/pending")
	case fateChanged:
		return reason.New("reversal/changed")
	case fateRepeated:
		return reason.New("reversal/repeated")
	}
	return reason.New("reversal/lost")
}
