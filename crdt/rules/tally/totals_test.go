package tally_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"coop/crdt/rules/tally"
)

func TestCountTotalsEqualsCount(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	types := slices.DeleteFunc(tally.Types(), func(t tally.Type) bool { return !t.MayBeSecret() })
	for i := range 1000 {
		kind := types[i%len(types)]
		c := tally.Contest{Type: kind, Clauses: kind.Defaults(), Electorate: 20, Majority: tally.TwoThirds()}
		if kind.MaxOptions() > 0 {
			c.Options, c.Seats, c.Top = make([]tally.Candidate, 2+random.IntN(6)), random.IntN(3), random.IntN(4)
		}
		var totals [][]int
		for _, q := range c.Questions() {
			totals = append(totals, make([]int, q.Boxes))
		}
		votes := make([]tally.Vote, 1+random.IntN(20))
		for v := range votes {
			for _, q := range c.Questions() {
				boxes := random.Perm(q.Boxes)[:q.Min+random.IntN(q.Max-q.Min+1)]
				votes[v].Marks = append(votes[v].Marks, slices.Sorted(slices.Values(boxes))...)
			}
			for q, row := range c.Ticks(votes[v].Marks) {
				for box, ticked := range row {
					totals[q][box] += ticked
				}
			}
		}
		if got, want := c.CountTotals(len(votes), totals), c.Count(votes); want.Invalid > 0 || !reflect.DeepEqual(got, want) {
			t.Fatalf("%s, %v:\ngot  %+v\nwant %+v", kind, votes, got, want)
		}
	}
}
