package member

// fundClauses are the clauses that concern funds, expense claims and budget rounds.
var fundClauses []Clause
