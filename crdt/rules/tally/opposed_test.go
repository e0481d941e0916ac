package tally_test

import (
	"slices"
	"testing"

	"coop/crdt/rules/tally"
)

func TestEachWinnerNeedsEnoughSupport(t *testing.T) {
	votes := func(n int, marks ...int) tally.Vote { return tally.Vote{Marks: marks, Copies: n} }
	for name, c := range map[string]struct {
		kind                  tally.Type
		options, seats, least int
		votes                 []tally.Vote
		want                  []int
	}{
		"a tie with none":             {tally.TypeApprove, 2, 1, 0, []tally.Vote{votes(2, 0), votes(2)}, nil},
		"a plurality":                 {tally.TypeApprove, 3, 1, 0, []tally.Vote{votes(3, 0), votes(2, 1), votes(2, 2), votes(2)}, []int{0}},
		"one of a slate":              {tally.TypeApprove, 3, 3, 0, []tally.Vote{votes(4, 0, 1), votes(1, 0, 1, 2)}, []int{0, 1}},
		"half without a rival":        {tally.TypeApprove, 2, 2, 0, []tally.Vote{votes(1, 0), votes(1, 1)}, []int{0, 1}},
		"too few own votes":           {tally.TypeApprove, 2, 1, 3, []tally.Vote{votes(2, 0), {Marks: []int{0}, ByProxy: true}}, nil},
		"a later preference":          {tally.TypeElect, 2, 2, 0, []tally.Vote{votes(3, 0, 1), votes(2)}, []int{0, 1}},
		"a slate that nobody opposes": {tally.TypeElect, 2, 2, 0, []tally.Vote{votes(3, 0)}, []int{0, 1}},
		"an empty seat":               {tally.TypeElect, 2, 2, 0, []tally.Vote{votes(3, 0), votes(1, 1), votes(2)}, []int{0}},
	} {
		contest := tally.Contest{
			Type: c.kind, Options: make([]tally.Candidate, c.options), Seats: c.seats, Opposable: true, Least: c.least,
		}
		if o := contest.Count(c.votes); !slices.Equal(o.Winners, c.want) || o.Carried != (c.want != nil) {
			t.Errorf("%s: got the winners %v (carried: %v), want %v", name, o.Winners, o.Carried, c.want)
		}
	}
}

func TestMinorityKeepsItsShareOfTheSeats(t *testing.T) {
	pair := tally.Vote{Marks: []int{1}, Copies: 2}
	for name, c := range map[string]struct {
		electorate, others int
		want               []int
	}{
		"more than a third": {5, 3, []int{0, 1}},
		"less than a quota": {6, 3, []int{0}},
		"nobody else votes": {5, 0, nil},
	} {
		contest := tally.Contest{
			Type: tally.TypeElect, Options: make([]tally.Candidate, 3), Seats: 2, Opposable: true, Least: 3, Electorate: c.electorate,
		}
		votes := append(slices.Repeat([]tally.Vote{{Marks: []int{0}}}, c.others), pair)
		if o := contest.Count(votes); !slices.Equal(o.Winners, c.want) {
			t.Errorf("%s: got the winners %v, want %v", name, o.Winners, c.want)
		}
	}
}

// A changed program can tick a candidate and none on one secret ballot.
func TestTotalsWithBothTicksStayValid(t *testing.T) {
	c := tally.Contest{Type: tally.TypeApprove, Options: make([]tally.Candidate, 3), Top: 2, Opposable: true}
	for _, totals := range [][]int{{5, 0, 0, 2}, {3, 3, 3, 1}, {0, 0, 0, 5}} {
		o := c.CountTotals(5, [][]int{totals})
		if o.Cast != 5 || o.Totals[0] != int64(totals[0]) || o.None > totals[3] {
			t.Errorf("%v: %d valid ballots with the totals %v and %d for none", totals, o.Cast, o.Totals, o.None)
		}
	}
}
