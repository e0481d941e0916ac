package tally_test

import (
	"reflect"
	"testing"

	"coop/crdt/rules/tally"
)

func ballots(yes, no, abstain int) []tally.Ballot {
	return []tally.Ballot{
		{Marks: []int{tally.Abstain}, Voters: abstain},
		{Marks: []int{tally.Yes}, Voters: yes},
		{Marks: []int{tally.No}, Voters: no},
	}
}

// splits calls f with every way in which at most n people can vote.
func splits(n int, f func(yes, no, abstain int)) {
	for yes := range n + 1 {
		for no := range n - yes + 1 {
			for abstain := range n - yes - no + 1 {
				f(yes, no, abstain)
			}
		}
	}
}

// TestMethodsMatchDefinitions compares each method with its definition in every state
// of a small poll. It finds Certain and Possible by trying every way in which
// the outstanding voters could vote.
func TestMethodsMatchDefinitions(t *testing.T) {
	const quorum = 40
	for _, c := range []struct {
		method  tally.Method
		carries func(n, yes, no, abstain int) bool
	}{
		{tally.SimpleMajority(), func(n, yes, no, abstain int) bool {
			return yes > no && 100*(yes+no+abstain) >= quorum*n
		}},
		{tally.AbsoluteMajority(), func(n, yes, _, _ int) bool { return 2*yes > n }},
		{tally.TwoThirds(), func(n, yes, _, _ int) bool { return 3*yes >= 2*n }},
	} {
		for n := 1; n <= 9; n++ {
			splits(n, func(yes, no, abstain int) {
				for outstanding := range n - yes - no - abstain + 1 {
					carried, certain, possible := c.carries(n, yes, no, abstain), true, false
					splits(outstanding, func(y, o, a int) {
						passes := c.carries(n, yes+y, no+o, abstain+a)
						certain, possible = certain && passes, possible || passes
					})
					p := tally.Poll{Electorate: n, Outstanding: outstanding, Quorum: quorum, Ballots: ballots(yes, no, abstain)}
					r := c.method.Count(p)
					if r.Carried != carried || r.Certain != certain || r.Possible != possible ||
						r.Passes(true) != carried || r.Passes(false) != certain {
						t.Fatalf("%s of %+v = %+v; want carried %v, certain %v, possible %v",
							c.method.Name, p, r, carried, certain, possible)
					}
				}
			})
		}
	}
}

// TestResultIgnoresMalformedBallots checks every field of one result, and that malformed ballots are ignored.
func TestResultIgnoresMalformedBallots(t *testing.T) {
	cast := append(ballots(2, 1, 1), tally.Ballot{Voters: 1}, tally.Ballot{Marks: []int{3}, Voters: 1},
		tally.Ballot{Marks: []int{-1}, Voters: 1}, tally.Ballot{Marks: []int{0, 1}, Voters: 1})
	got := tally.AbsoluteMajority().Count(tally.Poll{Electorate: 9, Outstanding: 3, Ballots: cast})
	want := tally.Result{
		Options:    []tally.Option{{Name: "yes", Votes: 2}, {Name: "no", Votes: 1}, {Name: "abstain", Votes: 1}},
		Electorate: 9, Cast: 4, Outstanding: 3, Ineligible: 2, Possible: true,
		Support: tally.Threshold{Needed: 5, Reached: 2}, Turnout: tally.Threshold{Reached: 4},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if got.Support.Missing() != 3 || got.Turnout.Missing() != 0 {
		t.Errorf("missing %d yes votes and %d votes, want 3 and 0", got.Support.Missing(), got.Turnout.Missing())
	}
}
