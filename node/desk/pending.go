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
func (d *Desk) resultPending(id record.ID) bool {
	p, ok := d.State.Proposals.Proposals.Get(id)
	committed, _ := d.State.Minuted.Proposals.Proposals.Get(id)
	return ok && p.Status != proposal.StatusOpen && p.Status != committed.Status
}

// TaskPending reports whether a task follows from a decision or a payment that is not confirmed yet.
func (d *Desk) TaskPending(t Task) bool {
	switch {
	case t.Budget != nil:
		return d.resultPending(t.Budget.Proposal)
	case t.Payment != nil:
		return !t.Payment.Asked && !d.State.InMinutes(t.Payment.ID)
	}
	return d.resultPending(t.subject())
}
