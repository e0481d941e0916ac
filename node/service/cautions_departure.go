package service

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
)

// departureCautions says which dues the effect e of p would change, and what it would cancel.
func departureCautions(v *view.View, p proposal.Proposal, e proposal.Effect) (all []*reason.Reason) {
	s := v.State
	m, _ := s.People.Members.Get(e.Member)
	if s.Proposals.Proposals.Has(p.ID) && m.Stirred > p.Since {
		return []*reason.Reason{reason.New("caution/still-member", m.ID)}
	}
	if e.Amount != 0 {
		all = departureDuesCautions(v, m.ID, e.Amount)
	}
	if e.Kind != proposal.EffectEndMembership {
		return all
	}
	for _, pending := range s.Ledger.Pending(m.ID) {
		if pending.To == m.ID && !pending.Asked && s.Ledger.StatedDay(pending) == 0 {
			sum := reason.Amount{N: pending.Amount, Unit: pending.Unit}
			all = append(all, reason.New("caution/departure-payment", pending.From, m.ID, sum))
		}
	}
	for c := range s.Funds.OpenClaims() {
		if c.Payee == m.ID {
			all = append(all, reason.New("caution/departure-claim", m.ID, reason.Amount{N: c.Amount, Unit: c.Unit}))
		}
	}
	return all
}

// departureDuesCautions says which dues a departure as of a day would return, and which it would charge again.
func departureDuesCautions(v *view.View, person record.ID, day int64) (all []*reason.Reason) {
	books := v.State.BooksEnv()
	returned := map[string]int64{}
	for _, charge := range books.DuesSince(person, day) {
		returned[charge.Unit] += books.DuesCorrection(charge).Amount
	}
	for _, unit := range view.Units(v.State) {
		if sum := (reason.Amount{N: returned[unit], Unit: unit}); sum.N > 0 {
			all = append(all, reason.New("caution/dues-return", person, sum, bank.Day(day).String()))
		}
		if sum := (reason.Amount{N: books.DuesReturnedThrough(person, unit, day), Unit: unit}); sum.N > 0 {
			all = append(all, reason.New("caution/dues-again", person, sum, bank.Day(day).String()))
		}
	}
	return all
}

// doubleCorrectionCautions names another open proposal that corrects one of the same payments as p.
func doubleCorrectionCautions(v *view.View, p proposal.Proposal) []*reason.Reason {
	for _, e := range p.Effects {
		payment := decide.CorrectedBy(e)
		if payment == (record.ID{}) {
			continue
		}
		if other := people.CorrectionUnderVote(v, payment, p.ID); other != nil {
			return []*reason.Reason{reason.New("caution/corrected-twice", other.Title)}
		}
	}
	return nil
}
