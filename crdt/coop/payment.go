package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// datedRules is the [subject] for payments that state their day.
type datedRules struct{ noRules }

func (datedRules) kinds() map[string]kind {
	return map[string]kind{ledger.KindDated: {act: (*step).applyDated, body: ledger.DatedBody{}}}
}

// applyDated applies a dated payment or request. It notes who made a request in someone else's name.
func (s *step) applyDated(by member.Member, r *record.Record) error {
	if err := s.checkDatedAuthor(by, r); err != nil {
		return err
	}
	if b := fieldsBody[ledger.DatedBody](r); b.Budget > 0 {
		line := ledger.BudgetKey{Proposal: b.For, Line: b.Budget - 1}
		if err := s.Proposals.CheckPayee(s.People, s.Ledger, line, b.To); err != nil {
			return err
		}
	}
	if err := s.applyLedger(by, r); err != nil {
		return err
	}
	if p, _ := s.Ledger.Payments.Get(r.ID); p.Asked && p.To != by.ID {
		s.People.Acted.Put(p.ID, by.ID)
	}
	return nil
}

func datedStake(_ *Acts, owner record.ID, r *record.Record) stake {
	if b := fieldsBody[ledger.DatedBody](r); b.From == owner {
		return stake{thing: r.ID, other: b.To}
	}
	return stake{thing: r.ID}
}

// sendsMoney reports whether a record is a payment from an account, in the name of its owner.
func (a *Acts) sendsMoney(r *record.Record, owner record.ID) bool {
	if r.Kind == ledger.KindDated {
		return a.People.Has(member.DatedPayments) && fieldsBody[ledger.DatedBody](r).From == owner
	}
	return r.Kind == ledger.KindTransfer
}

// unitSent returns the unit of a record for which [Acts.sendsMoney] holds.
func unitSent(r *record.Record) string {
	if r.Kind == ledger.KindDated {
		return fieldsBody[ledger.DatedBody](r).Unit
	}
	return arrayBody[ledger.TransferBody](r).Unit
}
