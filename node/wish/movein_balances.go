package wish

import (
	"cmp"
	"fmt"
	"slices"

	"coop/crdt/books"
	"coop/crdt/coop"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/movein"
)

// carriedBalance is an adjustment in a proposal, seen from the account that is not the treasury.
type carriedBalance struct {
	proposal record.ID
	status   MoveStatus
	account  record.ID
	sum      reason.Amount
}

// balanceNote returns the note of the adjustment for an account. A later import recognizes the account by it, so its
// form must not change.
func balanceNote(source movein.Source, key string) string { return string(source) + " #" + key }

// carriedBalances returns the adjustments that have been applied or are being voted on, by note.
func carriedBalances(s *coop.State) map[string][]carriedBalance {
	all := map[string][]carriedBalance{}
	for id, p := range s.Proposals.Proposals.All() {
		for i, e := range p.Effects {
			applied := p.Status == proposal.StatusPassed && (i >= len(p.Failed) || p.Failed[i].Code == "")
			if e.Kind != proposal.EffectAdjust || !applied && p.Status != proposal.StatusOpen {
				continue
			}
			b := proposal.BodyOf[books.AdjustBody](e)
			c := carriedBalance{id, MoveProposed, b.To, reason.Amount{N: b.Amount, Unit: b.Unit}}
			if b.To == s.People.Coop {
				c.account, c.sum.N = b.From, -b.Amount
			}
			if applied {
				c.status = MoveKnown
			}
			all[b.Note] = append(all[b.Note], c)
		}
	}
	return all
}

// moveBalances proposes an adjustment between the treasury and each matched account that has had none.
func (w MoveIn) moveBalances(
	a *Author, source movein.Source, balances []movein.Balance, out *Move,
) (_ []Statement, err error) {
	holders, numbers := make([]movein.Holder, len(balances)), make([]int, len(balances))
	for i, b := range balances {
		holders[i], numbers[i] = b.Holder, b.Row
	}
	out.Rows, err = w.matchHolders(a.State, holders, numbers)
	carried, treasury := carriedBalances(a.State), a.State.People.Coop
	var effects []proposal.Effect
	for i, b := range balances {
		r, note := &out.Rows[i], balanceNote(source, b.Key)
		switch r.Amount = b.Amount; {
		case carried[note] != nil:
			out.noteCarried(r, carried[note])
		case b.Amount == 0 || r.Account == treasury:
			r.Status = MoveEmpty
		case r.Account == record.ID{}:
			r.Status = MoveUnmatched
		default:
			body := books.AdjustBody{From: treasury, To: r.Account, Unit: out.Unit, Amount: b.Amount, Note: note}
			if b.Amount < 0 {
				body.From, body.To, body.Amount = r.Account, treasury, -b.Amount
			}
			r.Status, effects = MoveNew, append(effects, proposal.NewEffect(proposal.EffectAdjust, body))
			out.Treasury -= b.Amount
		}
	}
	if err != nil {
		return nil, err
	}
	out.Proposals = (len(effects) + proposal.MaxEffects - 1) / proposal.MaxEffects
	return a.proposeInParts(cmp.Or(text.Line(w.Title), string(source)), effects)
}

// noteCarried completes a row whose balance is in earlier proposals, and warns if they disagree with it.
func (out *Move) noteCarried(r *MovedRow, earlier []carriedBalance) {
	first, sum := earlier[0], reason.Amount{N: r.Amount, Unit: out.Unit}
	r.Status, r.Account, r.Proposal = first.status, first.account, first.proposal
	switch {
	case len(earlier) > 1:
		out.LeftOut = append(out.LeftOut,
			reason.New("import/row", r.Row, reason.New("movein/twice", first.proposal, earlier[1].proposal)))
	case first.sum != sum:
		out.LeftOut = append(out.LeftOut, reason.New("import/row", r.Row, reason.New("movein/differs", first.sum, sum)))
	}
}

// proposeInParts opens as many proposals as the effects need, and numbers them if there are several.
func (a *Author) proposeInParts(title string, effects []proposal.Effect) (all []Statement, err error) {
	parts := slices.Collect(slices.Chunk(effects, proposal.MaxEffects))
	for i, part := range parts {
		t, err := OpenProposal{Title: title}.terms(a)
		if err != nil {
			return nil, err
		}
		if t.Effects, t.Rule = part, proposal.RuleFor(part); len(parts) > 1 {
			t.Title += fmt.Sprintf(" (%d/%d)", i+1, len(parts))
		}
		if err := cmp.Or(a.checkEffectsApply(part), a.setDeadline(&t, 0)); err != nil {
			return nil, err
		}
		opening, err := a.openWithText(t, "")
		if err != nil {
			return nil, err
		}
		all = append(all, opening...)
	}
	return all, nil
}
