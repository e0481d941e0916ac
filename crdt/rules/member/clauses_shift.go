package member

import "coop/crdt/reason"

// ShiftPoints is the clause with the points that each member should earn in a period, or 0 for no target.
const ShiftPoints = "shift-points"

// shiftClauses are the clauses that concern work shifts.
var shiftClauses = []Clause{{Name: ShiftPoints, Kind: ClauseNumber, Max: 100_000, Added: &Addition{
	Since: 2, Group: reason.New("shift/bylaws"), Label: reason.New("shift/target"),
}}}
