package member

import "coop/crdt/reason"

// The names of the clauses about expense claims, which rules version 2 added.
const (
	ExpenseVotes  = "expense-votes"  // how many people must approve a claim
	ExpenseMax    = "expense-max"    // the largest claim; more needs a budget decision
	TreasuryLimit = "treasury-limit" // how far below zero claims may take the treasury
)

// fundClauses are the clauses that concern expense claims.
var fundClauses = []Clause{
	{Name: ExpenseVotes, Kind: ClauseNumber, Default: 2, Min: 1, Max: 10,
		Added: expenseClause(reason.New("bylaw/expense-votes"))},
	{Name: ExpenseMax, Kind: ClausePerUnit, Default: 100, Max: 1_000_000,
		Added: expenseClause(reason.New("bylaw/expense-max"))},
	{Name: TreasuryLimit, Kind: ClausePerUnit, Default: 100, Max: 1_000_000,
		Added: expenseClause(reason.New("bylaw/treasury-limit"))},
}

func expenseClause(label *reason.Reason) *Addition {
	return &Addition{Since: 2, Group: reason.New("bylaw/group-expenses"), Label: label}
}

// ExpenseMax returns the largest expense claim in minor units, or 0 if the unit is unknown.
func (s *State) ExpenseMax(unit string) int64 { return s.perUnit(ExpenseMax, unit) }

// TreasuryLimit returns how many minor units below zero expense claims may take the treasury.
func (s *State) TreasuryLimit(unit string) int64 { return s.perUnit(TreasuryLimit, unit) }
