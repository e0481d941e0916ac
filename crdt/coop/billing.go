package coop

import (
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
)

// billingRules is the [subject] for the invoices that Coop writes, and for tax.
type billingRules struct{ noRules }

func (billingRules) kinds() map[string]kind {
	const scans = 2 // for visiting a client's unbilled hours; a month's invoices must fit into [MaxProvisional]
	act := func(s *step, by member.Member, r *record.Record) error {
		return s.Invoices.ApplyBilling(s.invoiceEnv(), by, r)
	}
	return map[string]kind{
		invoice.KindIssue: {act: act, body: invoice.IssueBody{}, weight: scans},
		invoice.KindTerms: {act: act, body: invoice.Terms{}},
		invoice.KindSetup: {act: act, body: invoice.Setup{}},
		invoice.KindTax:   {act: act, body: invoice.Tax{}},
	}
}

func (billingRules) schemas() []document.Schema { return []document.Schema{invoice.DetailsSchema()} }
