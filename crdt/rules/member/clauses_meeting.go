package member

import "coop/crdt/reason"

// Scrutineer is the role of those who count the votes in a meeting's room. Rules version 3 added it.
const Scrutineer = "scrutineer"

// The clauses that set the thresholds of a meeting. The others apply only if [MeetingDecides] is [ByVotesCast].
const (
	MeetingDecides     = "meeting-decides"
	MeetingQuorum      = "meeting-quorum"        // the percentage of the members that must be present or represented
	SecondQuorum       = "meeting-second-quorum" // the same for an item that is called again for lack of a quorum
	MeetingAbstentions = "meeting-abstentions"
)

// BoardDecides is the clause that lets a board's meeting decide [ByVotesCast] wherever it uses no power.
const BoardDecides = "board-decides"

// CastingVote is the clause that lets the chair of any meeting decide a tied motion, if its value is [ByChair].
const CastingVote = "casting-vote"

// Values of those clauses, and of each [MeetingMajority].
const (
	ByChair            = "chair"
	ByVotesCast        = "votes-cast"
	AbstentionsCounted = "counted"
	OverHalf           = "half"
	TwoThirds          = "two-thirds"
	ThreeQuarters      = "three-quarters"
)

// MeetingMajority returns the name of the clause that has a meeting's majority for a rule, such as "governance".
func MeetingMajority(rule string) string { return "meeting-" + rule }

// meetingClauses are the clauses that concern meetings.
var meetingClauses = append([]Clause{{
	Name: MeetingNotice, Kind: ClauseDays, Default: 14, Min: 1, Max: 90,
	Added: &Addition{Since: 2, Group: reason.New("meeting/bylaws"), Label: reason.New("meeting/notice-days")},
}}, thresholdClauses()...)

func thresholdClauses() []Clause {
	added := func(label *reason.Reason, choices ...Choice) *Addition {
		return &Addition{MeetingVotes.Since(), reason.New("meeting/bylaws"), label, choices}
	}
	choice := func(name string, label *reason.Reason, choices ...Choice) Clause {
		return Clause{Name: name, Kind: ClauseChoice, Added: added(label, choices...)}
	}
	half, thirds := Choice{OverHalf, reason.New("room/half")}, Choice{TwoThirds, reason.New("room/two-thirds")}
	quarters := Choice{ThreeQuarters, reason.New("room/three-quarters")}
	return []Clause{
		choice(MeetingDecides, reason.New("room/decides"),
			Choice{"usual", reason.New("room/as-usual")}, Choice{ByVotesCast, reason.New("room/by-votes-cast")}),
		{Name: MeetingQuorum, Kind: ClausePercent, Default: 25, Max: 100, Added: added(reason.New("room/quorum"))},
		{Name: SecondQuorum, Kind: ClausePercent, Default: 10, Max: 100, Added: added(reason.New("room/quorum-again"))},
		choice(MeetingMajority("ordinary"), reason.New("room/ordinary"), half, thirds, quarters),
		choice(MeetingMajority("governance"), reason.New("room/governance"), half, thirds, quarters),
		choice(MeetingMajority("constitutional"), reason.New("room/constitutional"), quarters, thirds, half),
		choice(MeetingAbstentions, reason.New("room/abstentions"),
			Choice{"ignored", reason.New("room/ignored")}, Choice{AbstentionsCounted, reason.New("room/as-against")}),
		{Name: BoardDecides, Kind: ClauseChoice, Added: &Addition{
			DeclaredResults.Since(), reason.New("meeting/bylaws"), reason.New("board/decides"),
			[]Choice{{"seats", reason.New("board/by-seats")}, {ByVotesCast, reason.New("board/by-votes-cast")}},
		}},
		{Name: CastingVote, Kind: ClauseChoice, Added: &Addition{
			DeclaredResults.Since(), reason.New("meeting/bylaws"), reason.New("room/on-tie"),
			[]Choice{{"none", reason.New("room/tie-fails")}, {ByChair, reason.New("room/tie-chair")}},
		}},
	}
}
