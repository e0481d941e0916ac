package member

// shiftClauses are the clauses that concern work shifts.
var shiftClauses []Clause
