package tally

import (
	"slices"

	"coop/crdt/record"
)

var drawSpec = typeSpec{
	name: TypeDraw, shape: One, answers: entryAnswers, quorum: 50, check: oneOf(entryAnswers), count: countDraw,
}

// countDraw gives the seats to the entrants with the least lots. It needs no lot if there is a seat for everyone.
func countDraw(c Contest, votes []Vote, o *Outcome) {
	if c.Top == 1 {
		votes = enterSilent(c.People, votes)
		o.Turnout.Reached = len(votes)
	}
	o.Totals = countAnswers(votes, len(entryAnswers))
	entrants := c.entrants(votes)
	slices.SortFunc(entrants, compareIDs)
	if len(entrants) > c.seats() {
		if c.Seed == nil {
			o.Waiting, o.NeedsLot = entrants, true
			return
		}
		o.Lots = []Lot{c.Seed.drawPeople(entrants)}
		for i, t := range o.Lots[0].Tickets {
			entrants[i] = t.Person
		}
	}
	o.choose(entrants, c.seats())
}

// enterSilent adds a ballot that opts in for each of the people who has not voted.
func enterSilent(people []record.ID, votes []Vote) []Vote {
	voted := make(map[record.ID]bool, len(votes))
	for _, v := range votes {
		voted[v.Voter] = true
	}
	in := []int{MarkIn}
	for _, person := range people {
		if !voted[person] {
			votes = append(votes, Vote{Voter: person, Marks: in})
		}
	}
	return votes
}
