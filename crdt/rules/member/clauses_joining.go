package member

import "coop/crdt/reason"

// The names of the clauses about membership, which rules version 2 added.
const (
	JoinQuestions      = "join-questions" // what guests are asked; no rule reads it
	EndorsementsNeeded = "endorsements"   // how many members can promote a guest; 0 leaves that to decisions
	HearingDays        = "hearing-days"   // how long tellers leave a proposal to suspend someone open
)

// joiningClauses are the clauses that concern agreements, admission and suspension.
var joiningClauses = []Clause{
	{Name: JoinQuestions, Kind: ClauseText, Max: MaxTextLen, Added: joiningClause(reason.New("bylaw/join-questions"))},
	{Name: EndorsementsNeeded, Kind: ClauseNumber, Max: 100, Added: joiningClause(reason.New("bylaw/endorsements"))},
	{Name: HearingDays, Kind: ClauseDays, Default: 14, Min: 1, Max: 90,
		Added: joiningClause(reason.New("bylaw/hearing-days"))},
}

func joiningClause(label *reason.Reason) *Addition {
	return &Addition{Since: 2, Group: reason.New("bylaw/group-membership"), Label: label}
}
