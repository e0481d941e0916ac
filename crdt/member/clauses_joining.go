package member

// joiningClauses are the clauses that concern agreements, admission and suspension.
var joiningClauses []Clause
