package tally

// The marks of [TypeSimple] and [TypeCheck]. They differ from [Yes] and [No], which a [Method] counts.
const (
	MarkNo = iota
	MarkYes
	MarkAbstain
)

var simpleAnswers = []Answer{MarkNo: {"no", Against}, MarkYes: {"yes", InFavour}, MarkAbstain: {"abstain", Neutral}}

var simpleSpec = typeSpec{
	name: TypeSimple, shape: One, motion: true, answers: simpleAnswers, quorum: 30,
	check: oneOf(simpleAnswers), count: countSimple,
}

// countSimple counts a yes/no vote by c.Majority.
func countSimple(c Contest, votes []Vote, o *Outcome) {
	method := c.Majority
	if method.count == nil {
		method = SimpleMajority()
	}
	o.Totals = countAnswers(votes, len(simpleAnswers))
	r := method.Count(Poll{
		Electorate: c.Electorate, Outstanding: c.Outstanding, Quorum: c.Clauses.Quorum,
		Ballots: []Ballot{
			{Marks: []int{Yes}, Voters: int(o.Totals[MarkYes])},
			{Marks: []int{No}, Voters: int(o.Totals[MarkNo])},
			{Marks: []int{Abstain}, Voters: int(o.Totals[MarkAbstain])},
		},
	})
	o.Turnout, o.Support = r.Turnout, r.Support
	o.Carried = r.Carried
	o.Certain = r.Certain
	o.Possible = r.Possible
}
