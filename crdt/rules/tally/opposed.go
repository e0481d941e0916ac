package tally

import "slices"

// countOpposable counts an election in which an empty ballot is a vote for none of the candidates. Those who lack
// support are rejected first, and the count goes on as if they had withdrawn.
func (c Contest) countOpposable(votes []Vote, o *Outcome) {
	support := make([]int, len(c.Options))
	own := make([]int, len(c.Options))
	first := make([]int64, len(c.Options))
	for _, v := range votes {
		if len(v.Marks) == 0 {
			o.None += v.copies()
		}
		for _, option := range v.Marks {
			support[option] += v.copies()
			if !v.ByProxy {
				own[option] += v.copies()
			}
		}
		if i := slices.IndexFunc(v.Marks, func(option int) bool { return !c.Options[option].Withdrawn }); i >= 0 {
			first[v.Marks[i]] += int64(v.copies())
		}
	}
	c.Options = slices.Clone(c.Options)
	for option, candidate := range c.Options {
		if own[option] >= candidate.Needs || c.earnsSeat(votes, option) {
			c.Options[option].Needs = 0
		} else if !candidate.Withdrawn {
			c.Options[option].Withdrawn, o.Rejected = true, append(o.Rejected, option)
		}
	}
	unopposed := c.Unopposed()
	for _, option := range c.standing() {
		none, cast := o.None-c.Options[option].UnofferedNone, o.Cast-c.Options[option].Unoffered
		beaten := none > 0 && support[option] <= none
		if beaten || (own[option] < c.Least && !c.earnsSeat(votes, option)) || (unopposed && 2*support[option] < cast) {
			c.Options[option].Withdrawn, o.Rejected = true, append(o.Rejected, option)
		}
	}
	slices.Sort(o.Rejected)
	c.Type.spec().count(c, votes, o)
	if c.Type == TypeElect {
		o.Totals = first
	}
}

// earnsSeat reports whether a candidate in a ranked election for several seats has a seat's share of the whole
// electorate in own first choices. Such a minority need not have Least members, if that many people elect anyone.
func (c Contest) earnsSeat(votes []Vote, option int) bool {
	electing, first := 0, 0
	for _, v := range votes {
		if v.ByProxy || len(v.Marks) == 0 {
			continue
		}
		electing += v.copies()
		if v.Marks[0] == option {
			first += v.copies()
		}
	}
	return c.Type == TypeElect && electing >= c.Least && first*(c.seats()+1) > c.Electorate
}

// Unopposed reports whether all candidates could win, and each voter could approve them all. Leaving one out can then
// only mean no, so each needs half of the ballots. A withdrawn candidate counts unless they have [Candidate.Needs], so
// that a loser cannot raise the bar for votes that are already cast.
func (c Contest) Unopposed() bool {
	if c.Contested != nil {
		return c.Type == TypeApprove && !*c.Contested
	}
	n := 0
	for _, candidate := range c.Options {
		if !candidate.Withdrawn || candidate.Needs == 0 {
			n++
		}
	}
	return c.Type == TypeApprove && n <= c.seats() && (c.Top == 0 || c.Top >= n)
}

// SpreadApprovals returns approval ballots with the given totals, of which at least none are empty. It lowers that
// number if the others could not hold the totals.
func (c Contest) SpreadApprovals(voters int, totals []int, none int) []Vote {
	sum := 0
	for _, n := range totals {
		sum, none = sum+n, min(none, voters-n)
	}
	if c.Top > 0 {
		none = min(none, voters-(sum+c.Top-1)/c.Top)
	}
	switch {
	case none <= 0:
		return Spread(voters, [][]int{totals})
	case none == voters:
		return []Vote{{Copies: none}}
	}
	return append(Spread(voters-none, [][]int{totals}), Vote{Copies: none})
}
