package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/wage"
)

// wageRules is the [subject] for workers' pay.
type wageRules struct{ noRules }

func (wageRules) kinds() map[string]kind {
	const scans = 16 // the weight of an act that visits every person
	act := func(s *step, by member.Member, r *record.Record) error {
		env := wage.Env{People: s.People, Ledger: s.Ledger, Bank: &s.Bank, Unpaid: &s.Hours.Unpaid}
		return s.Wages.Apply(env, by, r)
	}
	return map[string]kind{
		wage.KindEnter:  {act: act, body: wage.EnterBody{}, weight: scans},
		wage.KindReview: {act: act, body: wage.ReviewBody{}, weight: scans},
	}
}

func (wageRules) review(s *step) { s.Wages.OpenAccounts(s.People, s.Ledger) }

func (wageRules) superseded() []string { return []string{"wage/not-waiting"} }
