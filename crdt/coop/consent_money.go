package coop

import (
	"coop/crdt/internal/consent"
	"coop/crdt/reason"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/network"
)

// The terms of money leave out notes and receipts, so that a better description voids no approval.

func costTerms(a *Acts, b allowance.ReviewBody) (terms []consent.Term) {
	for _, id := range b.Costs {
		c, ok := a.Allowances.Costs.Get(id)
		if !ok || b.Decline || len(b.Costs) > allowance.MaxOpen {
			return nil
		}
		v, _ := a.Invoices.Invoices.Get(c.Cause)
		amount := reason.Amount{N: c.Amount, Unit: c.Unit}
		facts := []any{c.By, c.With, c.Fund, c.To, v.Day, v.Direct.Category}
		if taxes := a.Invoices.TaxesOf(v); len(taxes) > 0 {
			facts = append(facts, taxes)
		}
		terms = append(terms, consent.NewTerm(c.Cause, amount, facts...))
	}
	return terms
}

func hoursTerms(a *Acts, b hours.ReviewBody) (terms []consent.Term) {
	for _, seen := range b.Entries {
		e, ok := a.Hours.Entries.Get(seen.Entry)
		if !ok || b.Decline || len(b.Entries) > hours.MaxLines {
			return nil
		}
		facts := []any{e.Worker, e.Day}
		if p := a.Hours.PurposeOf(e); p != (hours.Purpose{}) {
			facts = append(facts, p)
		}
		terms = append(terms, consent.NewTerm(e.Worker, reason.Amount{N: e.Minutes}, facts...))
	}
	return terms
}

// correctionTerms has what a correction replaces. Its own record fixes the rest, as it does for an entry.
func correctionTerms(a *Acts, b bank.AnswerBody) []consent.Term {
	c, ok := a.Bank.Corrections.Get(b.ID)
	if !ok || !b.Agree {
		return nil
	}
	if x, ok := a.Bank.TargetImport(a.Ledger, c.Change.Target); ok {
		count, sum := a.Bank.ImportedSum(x.ID)
		account, _ := a.Ledger.Owners.Get(x.Account)
		return []consent.Term{consent.NewTerm(c.ID, reason.Amount{N: sum, Unit: account.Unit}, x.Account, count)}
	}
	p, _ := a.Ledger.Payments.Get(c.Change.Target)
	return []consent.Term{consent.NewTerm(c.ID, reason.Amount{N: p.Amount, Unit: p.Unit}, p.From, p.To, c.WasOther)}
}

// journalTerms has the levies, which the entry's record does not fix.
func journalTerms(a *Acts, b fund.AnswerBody) (terms []consent.Term) {
	j, _ := a.Funds.Journals.Get(b.ID)
	for i := 0; b.Yes && i < len(j.Legs); i++ {
		l := j.Legs[i]
		terms = append(terms, consent.NewTerm(j.ID, reason.Amount{N: l.Amount + j.Charges[i].Total(), Unit: l.Unit}))
	}
	return terms
}

// outsideAccountTerms has the account that would pay a delegate's request, and the unit of its amount.
func outsideAccountTerms(a *Acts, b network.RequestBody) []consent.Term {
	link, linked := a.Network.Link()
	if !linked {
		return nil
	}
	amount := reason.Amount{N: b.Amount, Unit: link.Terms.Unit}
	return []consent.Term{consent.NewTerm(link.Decision, amount, link.Account)}
}
