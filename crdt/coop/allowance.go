package coop

import (
	"cmp"

	"coop/crdt/allowance"
	"coop/crdt/member"
	"coop/crdt/record"
)

// allowanceRules is the [subject] for officers' allowances.
type allowanceRules struct{ noRules }

func (allowanceRules) kinds() map[string]kind {
	const scans = 16 // the weight of an act that visits every person, and can make many payments
	return map[string]kind{
		allowance.KindReview: {act: (*step).reviewCosts, body: allowance.ReviewBody{}, weight: scans},
	}
}

func (s *step) reviewCosts(by member.Member, r *record.Record) error {
	var b allowance.ReviewBody
	if err := cmp.Or(s.Allowances.Review(s.People, s.Ledger, by, r), s.People.DecodeBody(r, &b)); err != nil {
		return err
	}
	for _, cost := range b.Costs {
		s.Invoices.BookApproved(s.invoiceEnv(), cost)
	}
	return nil
}

func (allowanceRules) superseded() []string { return []string{"allowance/reviewed"} }
