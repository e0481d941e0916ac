package desk

import (
	"cmp"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
)

// BudgetPurpose returns what a budget line is for: the text of the effect that created it, or else the title of
// its proposal.
func (v *View) BudgetPurpose(key ledger.BudgetKey) string {
	p, _ := v.State.Proposals.Proposals.Get(key.Proposal)
	return LinePurpose(p, key.Line)
}

// LinePurpose is like [View.BudgetPurpose] for the budget line n of a proposal.
func LinePurpose(p proposal.Proposal, n uint32) string {
	line := uint32(0)
	for i, e := range p.Effects {
		if e.Kind != proposal.EffectBudget || e.Struck() || (i < len(p.Failed) && !p.Failed[i].Zero()) {
			continue // only an effect that succeeded has a line
		}
		if line == n {
			return cmp.Or(e.Text, p.Title)
		}
		line++
	}
	return p.Title
}

// PaymentPurpose returns the purpose of the budget line from which the treasury made a payment, or "" for any other
// payment.
func (v *View) PaymentPurpose(p ledger.Payment) string {
	if key, ok := v.BudgetLineOf(p); ok {
		return v.BudgetPurpose(key)
	}
	return ""
}

// BudgetLineOf returns the budget line from which a payment was made.
func (v *View) BudgetLineOf(p ledger.Payment) (key ledger.BudgetKey, ok bool) {
	if p.From != v.State.People.Coop {
		return key, false
	}
	h := v.Coop.History()
	ref, held := h.Find(p.ID)
	if held && h.At(ref).Kind == ledger.KindDated && p.Reverses == (record.ID{}) {
		var body ledger.DatedBody
		err := record.UnmarshalFields(v.Load(ref).Body, &body, v.State.People.Rules)
		return ledger.BudgetKey{Proposal: p.For, Line: body.Budget - 1}, err == nil
	}
	if !held || h.At(ref).Kind != ledger.KindInstalment {
		return key, false
	}
	key.Proposal = p.For
	if !v.State.Ledger.Budgets.Has(ledger.BudgetKey{Proposal: p.For, Line: 1}) {
		return key, true // the only line, so the record need not be read from disk
	}
	var body ledger.InstalmentBody
	err := record.Unmarshal(v.Load(ref).Body, &body)
	key.Line = body.Line
	return key, err == nil
}

// instalmentDue reports whether the next payment of a budget line is due. After a complete instalment of a periodic
// line, the next one is due a period later.
func (v *View) instalmentDue(key ledger.BudgetKey, b ledger.Budget) bool {
	if b.Line.PeriodDays == 0 || b.Made == 0 || b.Begun() {
		return true
	}
	payee := ledger.AccountKey{Unit: b.Line.Unit, Owner: b.Line.Payee}
	periodStart := v.Now.Add(-time.Duration(b.Line.PeriodDays) * day).UnixMilli()
	for n := v.State.Ledger.Account(payee).Entries; n > 0; n-- {
		entry, _ := v.State.Ledger.Entries.Get(ledger.EntryKey{Account: payee, Number: n - 1})
		if entry.Change < 0 {
			continue
		}
		if p, _ := v.State.Ledger.Payments.Get(entry.Payment); p.For == key.Proposal {
			if from, ok := v.BudgetLineOf(p); ok && from == key {
				return p.Time <= periodStart
			}
		}
	}
	return true
}
