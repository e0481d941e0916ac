package tally

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Limits of a poll in a co-op. See also [Type.MaxOptions].
const (
	MinOptions = 2
	MaxTop     = 1000
)

// Contest is everything about a poll, apart from its ballots, that the count depends on.
type Contest struct {
	Type    Type
	Clauses Clauses
	Options []Candidate
	Seats   int // how many options or people win; 0 means one, or no limit for [TypeOptIn]

	// Top is the most options that one may approve (0 for any number), the highest score, or the number of dots. In
	// a draw, 1 enters all of People.
	Top int

	Electorate  int // the number of people against whom thresholds are measured
	Outstanding int // how many of them have not voted and still may

	// Majority is the share that the poll's effects require, such as [TwoThirds]. It decides a simple poll, and is an
	// additional requirement for the other motions and for each winner of [TypeApprove]. The zero value stands for
	// [SimpleMajority], which adds nothing to the other types.
	Majority Method

	People   []record.ID // the electorate of a draw whose Top is 1
	Excluded []record.ID // people whom an opt-in or a draw must not choose, for example because they left

	// Opposable makes an empty ballot of [TypeApprove] or [TypeElect] a vote for none of the candidates, which each
	// winner must beat.
	Opposable bool
	Blank     int // blank and spoiled papers in such an election, which count only towards its quorum

	// Least is how many ballots that were not cast by proxy must mark each winner of [TypeApprove] or of an opposable
	// [TypeElect]. In the latter, a seat's share of the electorate will do.
	Least int

	// Contested says whether the voters had to choose among the candidates. If it is nil, the options tell.
	Contested *bool

	Seed *Seed // decides lots; nil until it is known
}

// Candidate is one of the options of a [Contest].
type Candidate struct {
	Name      string
	Person    record.ID // the person whom the option stands for, or zero
	From      int64     // the start of a time slot, in Unix milliseconds
	Withdrawn bool      // whether the option cannot win; ballots that mark it stay valid

	// Needs is the number of own ballots without which a candidate who came late or withdrew early does not count as
	// having stood. See [Contest.Opposable].
	Needs int

	// Unoffered is the number of ballots that did not offer the candidate, and so do not oppose them. UnofferedNone
	// of those were for none.
	Unoffered, UnofferedNone int
}

// Vote is one voter's ballot.
type Vote struct {
	Voter    record.ID // read only by opt-ins and draws, in which each person may appear once
	Marks    []int     // see the constants of [Type]
	Position uint64    // the ballot's place in the log; read only by opt-ins
	Copies   int       // the number of identical ballots that this one stands for; 0 means one
	ByProxy  bool      // whether its voter's proxy cast it
}

func (v Vote) copies() int { return max(1, v.Copies) }

// Outcome is the result of counting a [Contest]. Options are identified by their index.
type Outcome struct {
	Electorate  int // as in [Contest]
	Outstanding int // as in [Contest]
	Cast        int // the number of valid ballots
	Invalid     int // the number of ballots that [Contest.CheckBallot] refuses; they count for nothing

	Turnout Threshold // participants, against the quorum
	Support Threshold // votes in favour of a motion, or approvals of the weakest winner
	Blocks  int       // objections, blocks or vetoes

	// Carried reports whether the poll has a positive result if it closes now: the motion passes, or the quorum is
	// met and there are winners with no tie left open.
	Carried   bool
	Certain   bool // whether a motion passes however the outstanding voters vote
	Possible  bool // whether a motion passes if all outstanding voters are in favour
	EndsEarly bool // whether [Clauses.Early] ends the motion now, with the result Carried
	Declared  bool // whether Carried, Winners and Tied were declared, and differ from the count

	// Totals is indexed by mark for a type without options. Otherwise it has, for each option, the approvals, points,
	// dots, people who can come, options beaten (rank) or first preferences (elect).
	Totals   []int64
	IfNeedBe []int64 // for each time slot, the part of its total that answered "if need be"

	Ranking [][]int // the options that are not withdrawn, best first, with equals together; nil for elect
	Winners []int   // the leading options, best first or in order of election; they win only if Carried
	Tied    []int   // the options in a tie that is not broken

	None     int   // the votes for none of the candidates; see [Contest.Opposable]
	Rejected []int // the candidates who cannot win for lack of support

	Chosen  []record.ID // the people whom an opt-in or a draw selects, in order
	Waiting []record.ID // the other entrants, in order; all entrants, by ID, while a draw needs its seed

	// NeedsLot reports that the count stopped at a lot because [Contest.Seed] is nil. Count again with the seed.
	NeedsLot bool
	Lots     []Lot // the lots that were drawn

	Quota  Votes   // the votes that elect a candidate
	Stages []Stage // the stages of an election

	Pairwise  [][]int // for rank, Pairwise[a][b] voters prefer a to b
	Strengths [][]int // for rank, the strength of the strongest path from a to b
}

// Count counts votes, whose order does not matter. A contest of unknown type has the zero Outcome.
func (c Contest) Count(votes []Vote) Outcome {
	spec := c.Type.spec()
	if spec.count == nil {
		return Outcome{}
	}
	o := Outcome{Electorate: c.Electorate, Outstanding: c.Outstanding}
	valid := make([]Vote, 0, len(votes))
	for _, v := range votes {
		if spec.check(c, v.Marks) != nil {
			o.Invalid += v.copies()
			continue
		}
		valid = append(valid, v)
		o.Cast += v.copies()
	}
	o.Turnout = Threshold{Needed: Turnout(c.Clauses.Quorum, c.Electorate), Reached: o.Cast + c.Blank}
	if c.Opposable {
		c.countOpposable(valid, &o)
	} else {
		spec.count(c, valid, &o)
	}
	o.EndsEarly = spec.motion && c.Clauses.endsEarly(&o)
	o.NeedsLot = o.NeedsLot && o.Quorate()
	return o
}

// Quorate reports whether enough people took part.
func (o Outcome) Quorate() bool { return o.Turnout.Missing() == 0 }

// Check returns an error if a co-op may not open c, because of its type, its number of options, Seats or Top.
// If all options are people, one is enough and they may be fewer than the seats, since nominees can be scarce.
// [Contest.Count] does not depend on these limits.
func (c Contest) Check() error {
	name := string(c.Type)
	n := len(c.Options)
	limit := c.Type.MaxOptions()
	minTop, maxTop := c.topRange()
	nominees := n > 0 && !slices.ContainsFunc(c.Options, func(o Candidate) bool { return o.Person == record.ID{} })
	switch {
	case !c.Type.Known():
		return unknownType(c.Type)
	case limit == 0 && n > 0:
		return reason.New("tally/no-options", name)
	case limit > 0 && ((n < MinOptions && !nominees) || n > limit):
		return reason.New("tally/option-count", name, MinOptions, limit, n)
	case c.Seats < 0:
		return reason.New("tally/negative-seats")
	case limit > 0 && c.Seats > n && !nominees:
		return reason.New("tally/seats", c.Seats, n)
	case c.Seats > 1 && (c.Type.Motion() || c.Type == TypeCheck):
		return reason.New("tally/no-seats", name)
	case maxTop == 0 && c.Top != 0:
		return reason.New("tally/no-top", name)
	case c.Top < minTop || c.Top > maxTop:
		return reason.New("tally/top", name, minTop, maxTop)
	}
	return nil
}

// topRange returns the least and the greatest value of Top that c's type allows.
func (c Contest) topRange() (least, greatest int) {
	switch c.Type {
	case TypeScore, TypeDot:
		return 1, MaxTop
	case TypeApprove:
		return 0, MaxTop
	case TypeDraw:
		return 0, 1
	}
	return 0, 0
}

func unknownType(t Type) error {
	var names []string
	for _, known := range Types() {
		names = append(names, string(known))
	}
	return reason.New("tally/type", string(t), names)
}

func (c Contest) seats() int { return max(1, c.Seats) }

// standing returns the options that are not withdrawn.
func (c Contest) standing() (options []int) {
	for i, option := range c.Options {
		if !option.Withdrawn {
			options = append(options, i)
		}
	}
	return options
}

// requiredSupport returns how many votes in favour c.Majority requires, given the ballots.
func (c Contest) requiredSupport(s stances) int {
	return c.Majority.Count(Poll{Electorate: c.Electorate, Ballots: []Ballot{
		{Marks: []int{Yes}, Voters: s.inFavour},
		{Marks: []int{No}, Voters: s.against + s.blocking},
		{Marks: []int{Abstain}, Voters: s.neutral},
	}}).Support.Needed
}
