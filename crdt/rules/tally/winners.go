package tally

import (
	"cmp"
	"slices"
)

// rankOptions sorts options by compare and groups those that compare equal, in ascending order of index.
func rankOptions(options []int, compare func(a, b int) int) (ranking [][]int) {
	options = slices.Clone(options)
	slices.SortStableFunc(options, compare)
	for i, option := range options {
		if i == 0 || compare(options[i-1], option) != 0 {
			ranking = append(ranking, nil)
		}
		ranking[len(ranking)-1] = append(ranking[len(ranking)-1], option)
	}
	return ranking
}

// byTotal orders options by descending total.
func (o *Outcome) byTotal(a, b int) int { return cmp.Compare(o.Totals[b], o.Totals[a]) }

// awardByTotal ranks the options by compare and fills the seats. An option whose total is zero never wins.
func (c Contest) awardByTotal(o *Outcome, compare func(a, b int) int) {
	o.Ranking = rankOptions(c.standing(), compare)
	c.award(o, slices.DeleteFunc(slices.Clone(o.Ranking), func(equals []int) bool { return o.Totals[equals[0]] == 0 }))
}

// award fills the seats from the top of ranking. It breaks a tie only if the seats run out among equals.
func (c Contest) award(o *Outcome, ranking [][]int) {
	for _, equals := range ranking {
		free := c.seats() - len(o.Winners)
		if len(equals) > free {
			if free > 0 {
				c.breakTie(o, equals, free)
			}
			break
		}
		o.Winners = append(o.Winners, equals...)
	}
	o.Carried = o.Quorate() && len(o.Winners) > 0 && len(o.Tied) == 0
}

// breakTie gives the free seats to some of the tied options, if the clauses allow a lot and the seed is known.
func (c Contest) breakTie(o *Outcome, tied []int, free int) {
	byLot := c.Clauses.Tie != TieNone && c.Clauses.Tie != TieAgain
	if !byLot || c.Seed == nil {
		o.Tied, o.NeedsLot = tied, byLot
		return
	}
	lot := c.Seed.drawOptions(tied)
	o.Lots = append(o.Lots, lot)
	for _, t := range lot.Tickets[:free] {
		o.Winners = append(o.Winners, t.Option)
	}
}
