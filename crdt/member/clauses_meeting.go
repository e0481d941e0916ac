package member

// meetingClauses are the clauses that concern meetings.
var meetingClauses []Clause
