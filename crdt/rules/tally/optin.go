package tally

import (
	"bytes"
	"cmp"
	"slices"

	"coop/crdt/record"
)

// The marks of [TypeOptIn] and [TypeDraw].
const (
	MarkOut = iota
	MarkIn
)

var entryAnswers = []Answer{MarkOut: {"no", Neutral}, MarkIn: {"yes", InFavour}}

var optInSpec = typeSpec{
	name: TypeOptIn, shape: One, answers: entryAnswers, check: oneOf(entryAnswers), count: countOptIn,
}

// countOptIn gives the seats to those who opted in first.
func countOptIn(c Contest, votes []Vote, o *Outcome) {
	o.Totals = countAnswers(votes, len(entryAnswers))
	slices.SortFunc(votes, func(a, b Vote) int {
		return cmp.Or(cmp.Compare(a.Position, b.Position), compareIDs(a.Voter, b.Voter))
	})
	entrants := c.entrants(votes)
	o.choose(entrants, cmp.Or(max(0, c.Seats), len(entrants)))
}

// entrants returns the voters who opted in and are not excluded, in the order of votes.
func (c Contest) entrants(votes []Vote) (people []record.ID) {
	for _, v := range votes {
		if v.Marks[0] == MarkIn && !slices.Contains(c.Excluded, v.Voter) {
			people = append(people, v.Voter)
		}
	}
	return people
}

// choose gives the seats to the first of the entrants.
func (o *Outcome) choose(entrants []record.ID, seats int) {
	seats = min(seats, len(entrants))
	o.Chosen, o.Waiting = entrants[:seats:seats], entrants[seats:]
	o.Carried = o.Quorate() && seats > 0
}

func compareIDs(a, b record.ID) int { return bytes.Compare(a[:], b[:]) }
