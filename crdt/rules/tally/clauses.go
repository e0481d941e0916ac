package tally

// Clauses holds the bylaws that apply to one poll. A type ignores the clauses that it has no use for.
type Clauses struct {
	Quorum       int64 // the percentage of the electorate that must vote
	Share        int64 // the percentage that must be in favour, for consensus and gradients
	OfElectorate bool  // whether Share refers to the electorate instead of the ballots that do not abstain
	Blocks       int   // how many objections, blocks or vetoes stop a motion; at least 1
	Silence      bool  // whether a consent poll needs no quorum
	NoTie        bool  // whether more than half must be in favour, in place of Share
	Early        Early
	Tie          Tie
}

// Early says when a motion ends before its close.
type Early int

// The values of [Clauses.Early].
const (
	AtClose      Early = iota // never
	WhenDecided               // once the outstanding voters cannot change the result
	WhenAllVoted              // once nobody is outstanding
)

// Tie says what happens when several options tie for the last seat. Elections and draws always use lots.
type Tie string

// The values of [Clauses.Tie].
const (
	TieNone  Tie = "none"  // the seat stays empty
	TieLot   Tie = "lot"   // a lot decides
	TieAgain Tie = "again" // the seat stays empty, and the caller opens a run-off among [Outcome.Tied]
)

// Defaults returns the clauses of t in a co-op that has set none.
func (t Type) Defaults() Clauses {
	c := Clauses{Quorum: t.spec().quorum, Share: t.spec().share, Blocks: 1, Tie: TieLot}
	if t == TypeSimple {
		c.Early = WhenDecided
	}
	return c
}

// endsEarly reports whether a motion with the outcome o ends without waiting for its close.
func (c Clauses) endsEarly(o *Outcome) bool {
	return (c.Early == WhenDecided && (o.Certain || !o.Possible)) || (c.Early == WhenAllVoted && o.Outstanding == 0)
}
