package member

// orderClauses are the clauses that concern suppliers and collective orders.
var orderClauses []Clause
