package tally

import (
	"slices"

	"coop/crdt/reason"
)

// The marks on a motion, which is a question answered by yes, no or abstain.
// They are also the indexes of [Result.Options].
const (
	Yes = iota
	No
	Abstain
)

// motion describes what a yes/no vote takes to pass.
type motion struct {
	support int  // the least number of yes votes
	turnout int  // the least number of votes
	beatsNo bool // whether yes votes must outnumber no votes
}

func (m motion) passes(yes, no, abstain int) bool {
	return yes >= m.support && yes+no+abstain >= m.turnout && (!m.beatsNo || yes > no)
}

func (m motion) count(p Poll) Result {
	options := []Option{Yes: {Name: "yes"}, No: {Name: "no"}, Abstain: {Name: "abstain"}}
	for _, b := range p.Ballots {
		if len(b.Marks) == 1 && b.Marks[0] >= 0 && b.Marks[0] < len(options) {
			options[b.Marks[0]].Votes += b.Voters
		}
	}
	yes := options[Yes].Votes
	no := options[No].Votes
	abstain := options[Abstain].Votes
	cast, carried := yes+no+abstain, m.passes(yes, no, abstain)
	return Result{
		Options:     options,
		Electorate:  p.Electorate,
		Cast:        cast,
		Outstanding: p.Outstanding,
		Ineligible:  p.Electorate - cast - p.Outstanding,
		Support:     Threshold{Needed: m.support, Reached: yes},
		Turnout:     Threshold{Needed: m.turnout, Reached: cast},
		Carried:     carried,
		// The worst cases are that everyone else stays away or votes no.
		Certain:  carried && m.passes(yes, no+p.Outstanding, abstain),
		Possible: m.passes(yes+p.Outstanding, no, abstain),
	}
}

// shareMethod returns a method that passes a motion once needed(n) people of an
// electorate of n have voted yes. The argument share names that part of n.
func shareMethod(name string, share *reason.Reason, needed func(n int) int) Method {
	return Method{
		Name:    name,
		Shape:   One,
		Share:   share,
		Summary: reason.New("tally/share", share),
		count:   func(p Poll) Result { return motion{support: needed(p.Electorate)}.count(p) },
	}
}

// WithCastingVote returns m with one more vote in favour if yes and no are tied. It is in no total and no quorum.
func (m Method) WithCastingVote() Method {
	plain := m
	m.count = func(p Poll) Result {
		r := plain.Count(p)
		yes := r.Support.Reached
		p.Ballots = append(slices.Clip(p.Ballots), Ballot{Marks: []int{Yes}, Voters: 1})
		if yes > 0 && yes == r.Options[No].Votes && r.Turnout.Missing() == 0 && plain.Count(p).Carried {
			r.Carried = true
			r.Certain = p.Outstanding == 0
			r.Possible = true
			r.Support.Needed = min(r.Support.Needed, yes)
		}
		return r
	}
	return m
}
