package desk

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// MarkPending returns a sentence, with a note if what it says still awaits the tellers' confirmation.
func MarkPending(what *reason.Reason, pending bool) *reason.Reason {
	if !pending {
		return what
	}
	return reason.New("news/pending", what)
}

// resultPending reports whether a proposal has ended only in the provisional state.
func (v *View) resultPending(id record.ID) bool {
	p, ok := v.State.Proposals.Proposals.Get(id)
	committed, _ := v.State.Committed.Proposals.Proposals.Get(id)
	return ok && p.Status != proposal.StatusOpen && p.Status != committed.Status
}

// TaskPending reports whether a task follows from a decision or a payment that is not confirmed yet.
func (v *View) TaskPending(t Task) bool {
	switch {
	case t.Budget != nil:
		return v.resultPending(t.Budget.Proposal)
	case t.Payment != nil:
		return !t.Payment.Asked && !v.State.InLog(t.Payment.ID)
	}
	return v.resultPending(t.subject())
}
