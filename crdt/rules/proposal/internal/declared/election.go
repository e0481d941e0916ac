package declared

import (
	"slices"

	"coop/crdt/rules/tally"
)

// Offer is the choice that one ballot of an election gave its voter.
type Offer struct {
	_       struct{} `cbor:",toarray"`
	Options []int    // everyone on it, including the withdrawn, so that a withdrawal escapes no opposition
	Rivals  int      // how many of them could win
}

// Ballot describes a group of identical ballots for [Item.Weigh].
type Ballot struct {
	Offer
	None   bool // whether they mark nobody
	Copies int
}

// Weigh returns the contest in which an election's ballots mean what they meant to their voters. The election is
// contested if most of them forced a choice. A ballot does not oppose someone whom it did not offer, provided that
// the ballots which did make a quorum.
func (i Item) Weigh(c tally.Contest, ballots []Ballot) tally.Contest {
	if !c.Opposable || len(ballots) == 0 {
		return c
	}
	cast, forced := 0, 0
	for _, b := range ballots {
		cast += b.Copies
		if b.Rivals > max(1, c.Seats) || (c.Top > 0 && b.Rivals > c.Top) {
			forced += b.Copies
		}
	}
	c.Contested, c.Options = new(2*forced > cast), slices.Clone(c.Options)
	for option, candidate := range c.Options {
		for _, b := range ballots {
			if slices.Contains(b.Options, option) {
				continue
			}
			candidate.Unoffered += b.Copies
			if b.None {
				candidate.UnofferedNone += b.Copies
			}
		}
		if cast-candidate.Unoffered >= i.Quorum {
			c.Options[option] = candidate
		}
	}
	return c
}
