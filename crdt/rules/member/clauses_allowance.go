package member

import "coop/crdt/reason"

// SpendingAllowance is the clause that says how much one buyer's invoices and refunds may cost the
// co-op's funds before a second signer has reviewed them.
const SpendingAllowance = "spending-allowance"

// allowanceClauses are the clauses of [Allowances].
var allowanceClauses = []Clause{{Name: SpendingAllowance, Kind: ClausePerUnit, Default: 50, Max: 1_000_000,
	Added: &Addition{
		Since: Allowances.Since(), Group: reason.New("bylaw/group-expenses"),
		Label: reason.New("bylaw/spending-allowance"),
	},
}}

// SpendingAllowance returns that clause in minor units, or 0 if the unit is unknown.
func (s *State) SpendingAllowance(unit string) int64 { return s.perUnit(SpendingAllowance, unit) }
