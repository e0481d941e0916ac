package desk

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
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

// maxReverted bounds each list of a [Reversal]. Items whose outcome has changed are kept first.
const maxReverted = 500

// Reversal is a node's stored note of what it had shown as confirmed before a [coop.Reversal]. No record has this, and
// the state knows only the new outcomes.
type Reversal struct {
	_       struct{} `cbor:",toarray"`
	Log     coop.LogPosition
	Time    int64        // when this node learned of it, in Unix milliseconds
	Records int          // the number of records that it held then
	Count   int          // the number of operations that lost their confirmation
	Undone  []record.Key // the tellers of the abandoned log, if a replacement that led to it was undone

	Payments  []RevertedPayment
	Decisions []RevertedDecision
	Invoices  []RevertedInvoice
	Others    []record.ID // the remaining operations
}

// RevertedPayment is a payment as it was confirmed before a [Reversal].
type RevertedPayment struct {
	_            struct{} `cbor:",toarray"`
	ID, From, To record.ID
	Unit         string
	Amount       int64
	Accepted     bool // whether it was posted, and not only reserved
}

// RevertedDecision is a proposal as it was decided before a [Reversal], with what it takes to propose it again.
type RevertedDecision struct {
	_          struct{} `cbor:",toarray"`
	ID         record.ID
	Status     proposal.Status
	Outcome    []byte // see outcomeOf
	Body       proposal.OpenBody
	Type       tally.Type
	Choices    []proposal.Choice
	Seats, Top int
	Role       string
	Secret     bool
}

// Fate says what has become of an item of a [Reversal]. The values appear in the JSON API.
type Fate string

// The fates.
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
func (v *View) NoteReversal(lost *coop.Reversal) (Reversal, bool) {
	r := Reversal{Log: lost.Log, Time: v.Now.UnixMilli(), Records: v.State.Records, Count: len(lost.Acts)}
	_, undone := v.State.Problem(lost.Log.Follows)
	if undone && !slices.Equal(lost.Before.People.Tellers, v.State.Committed.People.Tellers) {
		r.Undone = lost.Before.People.Tellers
	}
	if r.Count == 0 {
		return r, len(r.Undone) > 0
	}
	r.Payments, r.Decisions, r.Invoices = v.revertedPayments(lost), v.revertedDecisions(lost), v.revertedInvoices(lost)
	others := slices.DeleteFunc(slices.Clone(lost.Acts), func(id record.ID) bool {
		return slices.ContainsFunc(r.Payments, func(p RevertedPayment) bool { return p.ID == id })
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

func (v *View) revertedPayments(lost *coop.Reversal) (all []RevertedPayment) {
	for id, p := range table.Scan(lost.Before.Ledger.Payments) {
		was := RevertedPayment{ID: id, From: p.From, To: p.To, Unit: p.Unit, Amount: p.Amount,
			Accepted: p.Status == ledger.StatusAccepted}
		if p.Asked || (!was.Accepted && p.Status != ledger.StatusPending) || was.holdsIn(v.State.Committed) {
			continue
		}
		if _, signed := v.Coop.History().Find(id); !signed || v.inPast(id, lost.Log.Leader) {
			all = append(all, was)
		}
	}
	return firstReverted(all, func(p RevertedPayment) bool { return v.isParty(p) || !p.holdsIn(&v.State.Acts) })
}

// holdsIn reports whether a state has the payment, and has not gone back on posting it.
func (p RevertedPayment) holdsIn(s *coop.Acts) bool {
	now, ok := s.Ledger.Payments.Get(p.ID)
	return ok && p.equals(now) && (!p.Accepted || now.Status == ledger.StatusAccepted)
}

func (p RevertedPayment) equals(o ledger.Payment) bool {
	return !o.Asked && o.From == p.From && o.To == p.To && o.Unit == p.Unit && o.Amount == p.Amount
}

// isParty reports whether the user answers for the payer's or the payee's account.
func (v *View) isParty(p RevertedPayment) bool {
	return slices.ContainsFunc([]record.ID{p.From, p.To}, func(id record.ID) bool {
		return id == v.Me.ID || (!v.State.People.Members.Has(id) && v.Me.Holds(member.Treasurer)) ||
			slices.ContainsFunc(v.HelpedWithoutDevice(), func(m member.Member) bool { return m.ID == id })
	})
}

func (v *View) revertedDecisions(lost *coop.Reversal) (all []RevertedDecision) {
	for id, p := range table.Scan(lost.Before.Proposals.Proposals) {
		if p.Status == proposal.StatusOpen || !v.inPast(p.Decided, lost.Log.Leader) {
			continue
		}
		poll := lost.Before.Proposals.PollOf(id)
		was := RevertedDecision{ID: id, Status: p.Status, Outcome: outcomeOf(lost.Before, p), Type: poll.Type,
			Choices: poll.Choices, Seats: poll.Seats, Top: poll.Top, Role: poll.Role, Secret: poll.Procedure.Secret}
		was.Body = proposal.OpenBody{Doc: p.Doc, Version: p.Version, Title: p.Title, Rule: p.Rule, Effects: p.Effects}
		if !was.holdsIn(v.State.Committed) {
			all = append(all, was)
		}
	}
	return firstReverted(all, func(p RevertedDecision) bool { return !p.holdsIn(&v.State.Acts) })
}

func (p RevertedDecision) holdsIn(s *coop.Acts) bool {
	now, ok := s.Proposals.Proposals.Get(p.ID)
	return ok && slices.Equal(outcomeOf(s, now), p.Outcome)
}

// CurrentReversals returns the reversals that this node has seen, latest first, except those whose log has come back.
func (v *View) CurrentReversals() (all []Reversal) {
	for _, r := range slices.Backward(v.Reversals) {
		if !v.Coop.Extends(r.Log) {
			all = append(all, r)
		}
	}
	return all
}

// isReordered reports whether the tellers have confirmed the new order of an item of r. Until then nobody should
// repeat it, because both could take effect.
func (v *View) isReordered(r Reversal, id record.ID) bool {
	if _, signed := v.Coop.History().Find(id); signed {
		return v.State.InLog(id)
	}
	return v.State.Provisional() == 0 || v.inPast(r.Log.Leader, v.State.Last)
}

// PaymentFates returns the fate of each of r's payments.
func (v *View) PaymentFates(r Reversal) []Fate {
	fates, matched := make([]Fate, len(r.Payments)), map[record.ID]bool{}
	for i, p := range r.Payments {
		switch now, exists := v.State.Committed.Ledger.Payments.Get(p.ID); {
		case p.holdsIn(v.State.Committed):
			fates[i] = FateConfirmed
		case !v.isReordered(r, p.ID) || (exists && now.Status == ledger.StatusPending):
			fates[i] = fatePending
		case exists && now.Status == ledger.StatusAccepted:
			fates[i] = fateChanged
		case v.matchRepeat(r, p, matched):
			fates[i] = fateRepeated
		default:
			fates[i] = FateLost
		}
	}
	return fates
}

// matchRepeat reports whether p's payer has signed an equal payment that is not in the abandoned log, and not matched
// yet. It adds that payment to matched.
func (v *View) matchRepeat(r Reversal, p RevertedPayment, matched map[record.ID]bool) bool {
	h := v.Coop.History()
	payer, _ := v.State.People.Members.Get(p.From)
	end, _ := h.Find(r.Log.Leader)
	for _, device := range payer.Devices {
		for _, ref := range h.Wrote(device, end+1, history.Ref(h.Len())) {
			o, ok := v.State.Ledger.Payments.Get(h.ID(ref))
			stands := o.Status == ledger.StatusPending || o.Status == ledger.StatusAccepted
			if ok && stands && p.equals(o) && !matched[o.ID] {
				matched[o.ID] = true
				return true
			}
		}
	}
	return false
}

// DecisionFate returns the fate of one of r's decisions.
func (v *View) DecisionFate(r Reversal, p RevertedDecision) Fate {
	switch now, exists := v.State.Committed.Proposals.Proposals.Get(p.ID); {
	case p.holdsIn(v.State.Committed):
		return FateConfirmed
	case !v.isReordered(r, p.ID) || (exists && now.Status == proposal.StatusOpen):
		return fatePending
	case exists && now.Status == proposal.StatusPassed:
		return fateChanged
	}
	for id, o := range v.State.Proposals.Proposals.All() {
		stands := o.Status == proposal.StatusOpen || o.Status == proposal.StatusPassed
		if stands && o.Title == p.Body.Title && v.inPast(r.Log.Leader, id) {
			return fateRepeated
		}
	}
	return FateLost
}

// UndoneTellers returns the tellers that the latest reversal has removed by undoing their replacement. It is empty
// if there is none, or if it is old or the members have chosen tellers since.
func (v *View) UndoneTellers() []record.Key {
	recent := v.recentReversals()
	anchor, _ := v.Coop.History().Find(v.State.Epochs[len(v.State.Epochs)-1])
	if len(recent) == 0 || int(anchor) >= recent[0].Records {
		return nil
	}
	return recent[0].Undone
}

// reversalTasksFor is how long a reversal stays among the user's tasks unless they dismiss it.
const reversalTasksFor = 90 * day

func (v *View) recentReversals() []Reversal {
	return slices.DeleteFunc(v.CurrentReversals(), func(r Reversal) bool {
		return v.Now.Sub(time.UnixMilli(r.Time)) > reversalTasksFor
	})
}

// Summary says in one sentence what happened.
func (r Reversal) Summary() *reason.Reason {
	if len(r.Undone) > 0 {
		return reason.New("reversal/undone", r.Undone, r.Count)
	}
	return reason.New("reversal/reordered", r.Count)
}

// DescribeRevertedPayment says what has become of the payment, unless it was confirmed again.
func (p RevertedPayment) DescribeRevertedPayment(fate Fate) *reason.Reason {
	return reason.New("reversal/payment", p.From, p.To, reason.Amount{N: p.Amount, Unit: p.Unit}, fate.describe())
}

// DescribeRevertedDecision says what has become of the decision, unless it was confirmed again.
func (p RevertedDecision) DescribeRevertedDecision(fate Fate) *reason.Reason {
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
