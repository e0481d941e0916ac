package tally

import "coop/crdt/reason"

// Bar is a majority that replaces the usual one, at a meeting or in a board. It has no quorum.
type Bar struct {
	_           struct{} `cbor:",toarray"`
	Num, Den    int      // the share of the votes cast that must be in favour; exactly half is never enough
	Abstentions bool     // whether abstentions are among the votes cast
	Least       int      // the fewest votes in favour, however the others vote
}

// Set reports whether b requires anything.
func (b Bar) Set() bool { return b != Bar{} }

// needed returns how many votes in favour meet b, given the votes that took a side and those that abstained.
func (b Bar) needed(cast, abstained int) int {
	if b.Den <= 0 {
		return max(1, b.Least)
	}
	if b.Abstentions {
		cast += abstained
	}
	return max(b.Least, cast/2+1, (cast*b.Num+b.Den-1)/b.Den)
}

// Method returns the method that passes a motion if it meets b.
func (b Bar) Method() Method {
	m := Method{Name: "votes-cast", Shape: One, count: b.count, Summary: reason.New("tally/of-cast", b.Num, b.Den)}
	if b.Den <= 0 {
		m.Name, m.Summary = "fixed-number", reason.New("tally/fixed-number", b.Least)
		return m
	}
	if 2*b.Num <= b.Den {
		m.Summary = reason.New("tally/most-cast")
	}
	if b.Abstentions {
		m.Summary = reason.New("tally/with-abstentions", m.Summary)
	}
	return m
}

func (b Bar) count(p Poll) Result {
	r := motion{}.count(p)
	yes := r.Options[Yes].Votes
	no := r.Options[No].Votes
	abstain := r.Options[Abstain].Votes
	ifAllVote := b.needed(yes+no+p.Outstanding, abstain)
	r.Support.Needed = b.needed(yes+no, abstain)
	r.Carried = yes >= r.Support.Needed
	r.Certain = yes >= ifAllVote
	r.Possible = yes+p.Outstanding >= ifAllVote
	return r
}
