package member

import "coop/crdt/reason"

// meetingClauses are the clauses that concern meetings.
var meetingClauses = []Clause{{Name: MeetingNotice, Kind: ClauseDays, Default: 14, Min: 1, Max: 90, Added: &Addition{
	Since: 2, Group: reason.New("meeting/bylaws"), Label: reason.New("meeting/notice-days"),
}}}
