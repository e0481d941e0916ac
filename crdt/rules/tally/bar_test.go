package tally_test

import (
	"testing"

	"coop/crdt/rules/tally"
)

func TestThresholdDecidesMotion(t *testing.T) {
	half, most := tally.Bar{Num: 1, Den: 2}, tally.Bar{Num: 3, Den: 4}
	for _, c := range []struct {
		bar                           tally.Bar
		yes, no, abstain, outstanding int
		carried, certain, possible    bool
	}{
		{half, 0, 0, 3, 0, false, false, false},
		{half, 2, 2, 0, 1, false, false, true},
		{half, 3, 2, 9, 1, true, false, true},
		{most, 3, 1, 5, 0, true, true, true},
		{most, 5, 2, 0, 0, false, false, false},
		{tally.Bar{Num: 3, Den: 4, Abstentions: true}, 3, 1, 1, 0, false, false, false},
		{tally.Bar{Least: 3}, 2, 0, 0, 0, false, false, false},
		{tally.Bar{Least: 3}, 3, 0, 0, 2, true, true, true},
	} {
		r := c.bar.Method().Count(tally.Poll{Electorate: 100, Quorum: 50, Outstanding: c.outstanding, Ballots: []tally.Ballot{
			{Marks: []int{tally.Yes}, Voters: c.yes}, {Marks: []int{tally.No}, Voters: c.no},
			{Marks: []int{tally.Abstain}, Voters: c.abstain},
		}})
		if r.Carried != c.carried || r.Certain != c.certain || r.Possible != c.possible {
			t.Errorf("%+v: got %+v", c, r)
		}
	}
}
