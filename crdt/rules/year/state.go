// Package year holds the rules for accounting days and financial years. See docs/protocol/year.md.
//
// At the end of each act, [Env.File] gives every new payment its [Date] and adds it to the totals of its month. It
// does so under all versions of the rules, so reports never read single payments. With [member.FinancialYears],
// auditors sign a digest of those totals, and a decision makes a year final.
//
// # Invariants
//
// A payment's date never changes, nor do the totals of a final year. A signature that stands is of the current totals.
package year

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

// State holds financial years at one position in the log.
type State struct {
	signatures  table.Table[signatureKey, Signature] // those that stand
	cancelled   table.Table[signatureKey, Signature] // each auditor's last one, unless they signed again
	adoptions   table.Table[Year, Adoption]
	signedByLog table.Table[period.PeriodNumber, bool] // at most one row; see [State.SignedByLog]

	filings    table.Table[record.ID, filing] // by payment, where it differs from [plainFiling]
	changes    table.Table[changeKey, int64]  // what each month added to a balance
	flows      table.Table[Flow, Total]
	strays     table.Table[strayKey, int64]     // numbers of payments; see [State.Strays]
	deliveries table.Table[record.ID, bank.Day] // by order, the day of its first delivery
	shifts     table.Table[record.ID, bank.Day] // by order; see [Env.ShiftDelivery]

	kept
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return append(s.Indexes(),
		table.Of(&s.signatures), table.Of(&s.cancelled), table.Of(&s.adoptions), table.Of(&s.signedByLog))
}

// Indexes lists those of [State.Tables] that are also kept under older rules, where only caches include them.
func (s *State) Indexes() []table.Any {
	return []table.Any{
		table.Of(&s.filings), table.Of(&s.changes), table.Of(&s.flows), table.Of(&s.strays), table.Of(&s.deliveries),
	}
}

// ShiftTables is like [State.Tables], for the table that rules version 5 added.
func (s *State) ShiftTables() []table.Any { return []table.Any{table.Of(&s.shifts)} }

// Env is the state on which the rules of this package work.
type Env struct {
	People *member.State
	Ledger *ledger.State
	Bank   *bank.State
	Books  *period.State
	Orders *order.State
	Years  *State

	Categories *category.State // needed only with [member.KeptYears]

	Act  record.ID // the record that is being applied; zero for a query
	Time int64     // Unix milliseconds of the record that is being applied

	Device record.Key // the device that signed that record; zero for a query, a trial or a forced change
}
