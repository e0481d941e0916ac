package member

// pollClauses are the clauses that concern polls.
var pollClauses []Clause
