package member

// booksClauses are the clauses that concern levies, periods and shares.
var booksClauses []Clause
