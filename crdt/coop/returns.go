package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
)

// returnRules is the [subject] for the tax returns that treasurers have filed.
type returnRules struct{ noRules }

func (returnRules) kinds() map[string]kind {
	const scans = 2 // for visiting the other returns
	act := func(s *step, by member.Member, r *record.Record) error {
		return s.Invoices.ApplyReturn(s.invoiceEnv(), by, r)
	}
	return map[string]kind{
		invoice.KindReturn:         {act: act, body: invoice.ReturnBody{}, weight: scans},
		invoice.KindWithdrawReturn: {act: act, body: invoice.WithdrawReturnBody{}},
	}
}

func (returnRules) superseded() []string { return []string{"tax/no-return"} }
