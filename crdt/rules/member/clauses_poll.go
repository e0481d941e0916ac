package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/tally"
)

// The clauses that apply to polls of every type.
const (
	GraceDays = "grace-days" // how long tellers wait after a deadline for votes in sync files
	AmendDays = "amend-days" // how long tellers leave a motion open after an amendment
	ProxyMax  = "proxy-max"  // how many proxies one member may hold; 0 turns proxies off

	// MeetingNotice is how long tellers leave a meeting's polls open after it was called.
	MeetingNotice = "notice-days"

	// AllVoted says what tellers do once everyone has voted on a poll. CloseAtOnce is its default.
	AllVoted, CloseAtOnce = "all-voted", "close"
)

// The clauses that are set for each type of poll, besides [Quorum]. See [PollClause].
const (
	PollShare   = "share"   // the percentage that must be in favour
	PollOf      = "of"      // what that percentage refers to
	PollBlocks  = "blocks"  // how many objections stop a motion
	PollEarly   = "early"   // when a motion ends before its deadline; see [tally.Early]
	PollExtend  = "extend"  // the days that are added, once, if the quorum is missed
	PollTie     = "tie"     // what happens at a tie; see [tally.Tie]
	PollSilence = "silence" // 1 if silence counts as consent
)

// OfElectorate is the value of a [PollOf] clause that measures the share against all voters.
const OfElectorate = "electorate"

// PollClause returns the name of a clause for one type of poll, such as "rank-quorum".
func PollClause(pollType, name string) string { return pollType + "-" + name }

// pollClauses are the clauses that concern polls.
var pollClauses = slices.Concat(commonPollClauses(), secretClauses, typeClauses())

func commonPollClauses() []Clause {
	added := func(label *reason.Reason) *Addition {
		return &Addition{Since: 2, Group: reason.New("bylaws/voting"), Label: label}
	}
	return []Clause{
		{Name: GraceDays, Kind: ClauseDays, Max: 30, Added: added(reason.New("bylaw/grace-days"))},
		{Name: AmendDays, Kind: ClauseDays, Default: 3, Min: 1, Max: 30, Added: added(reason.New("bylaw/amend-days"))},
		{Name: ProxyMax, Kind: ClauseNumber, Max: 100, Added: added(reason.New("bylaw/proxy-max"))},
		{Name: AllVoted, Kind: ClauseChoice, Added: &Addition{
			Since: ManagedPolls.Since(), Group: reason.New("bylaws/voting"), Label: reason.New("bylaw/all-voted"),
			Choices: []Choice{
				{CloseAtOnce, reason.New("bylaw/all-voted-close")}, {"wait", reason.New("bylaw/all-voted-wait")},
			},
		}},
	}
}

func typeClauses() (all []Clause) {
	for _, t := range tally.Types() {
		all = append(all, clausesOfType(t)...)
	}
	return all
}

// clausesOfType returns the clauses that a type of poll has a use for.
func clausesOfType(t tally.Type) (all []Clause) {
	defaults, simple := t.Defaults(), t == tally.TypeSimple
	add := func(applies bool, c Clause, label *reason.Reason, choices ...Choice) {
		if applies {
			c.Name = PollClause(string(t), c.Name)
			c.Added = &Addition{Since: 2, Group: PollTypeName(t), Label: label, Choices: choices}
			all = append(all, c)
		}
	}
	name := PollTypeName(t)
	add(!simple, Clause{Name: Quorum, Kind: ClausePercent, Default: defaults.Quorum, Max: 100},
		reason.New("bylaw/poll-quorum", name))
	add(defaults.Share > 0, Clause{Name: PollShare, Kind: ClausePercent, Default: defaults.Share, Min: 1, Max: 100},
		reason.New("bylaw/poll-share", name))
	add(defaults.Share > 0, Clause{Name: PollOf, Kind: ClauseChoice}, reason.New("bylaw/poll-of", name),
		Choice{"ballots", reason.New("bylaw/of-ballots")}, Choice{OfElectorate, reason.New("bylaw/of-electorate")})
	add(t.Motion() && !simple, Clause{Name: PollBlocks, Kind: ClauseNumber, Default: 1, Min: 1, Max: 1000},
		reason.New("bylaw/poll-blocks", name))
	add(t == tally.TypeConsent, Clause{Name: PollSilence, Kind: ClauseNumber, Max: 1},
		reason.New("bylaw/poll-silence", name))
	add(t.Motion(), Clause{Name: PollEarly, Kind: ClauseNumber, Default: int64(defaults.Early), Max: 2},
		reason.New("bylaw/poll-early", name))
	add(!simple, Clause{Name: PollExtend, Kind: ClauseDays, Max: 365}, reason.New("bylaw/poll-extend", name))
	add(t.MaxOptions() > 0 && t != tally.TypeElect, Clause{Name: PollTie, Kind: ClauseChoice},
		reason.New("bylaw/poll-tie", name), Choice{string(tally.TieLot), reason.New("bylaw/tie-lot")},
		Choice{string(tally.TieAgain), reason.New("bylaw/tie-again")},
		Choice{string(tally.TieNone), reason.New("bylaw/tie-none")})
	return all
}

// PollTypeName returns the name of a type of poll for people. Its hint says what the type is for.
func PollTypeName(t tally.Type) *reason.Reason {
	return map[tally.Type]*reason.Reason{
		tally.TypeSimple: reason.New("poll-type/simple"), tally.TypeConsent: reason.New("poll-type/consent"),
		tally.TypeConsensus: reason.New("poll-type/consensus"), tally.TypeGradients: reason.New("poll-type/gradients"),
		tally.TypeApprove: reason.New("poll-type/approve"), tally.TypeScore: reason.New("poll-type/score"),
		tally.TypeDot: reason.New("poll-type/dot"), tally.TypeRank: reason.New("poll-type/rank"),
		tally.TypeElect: reason.New("poll-type/elect"), tally.TypeTime: reason.New("poll-type/time"),
		tally.TypeCheck: reason.New("poll-type/check"), tally.TypeOptIn: reason.New("poll-type/optin"),
		tally.TypeDraw: reason.New("poll-type/draw"),
	}[t]
}
