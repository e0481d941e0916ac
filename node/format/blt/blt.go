// Package blt reads and writes BLT files, the common exchange format for ranked ballots:
//
//	3 1          the numbers of candidates and seats
//	-2           withdrawn candidates; optional
//	4 1 3 0      four ballots prefer candidate 1, then 3
//	2 3 1=2 0    two prefer 3, and rank 1 and 2 equally
//	0            the end of the ballots
//	"Apple"      one name for each candidate
//	"Pear"
//	"Plum"
//	"Fruit"      the title
//
// docs/protocol/counting.md lists the variations that [Parse] accepts.
package blt

import (
	"coop/crdt/reason"
	"coop/crdt/rules/tally"
)

// Limits of a file. They bound the time and memory of a count, and keep its arithmetic within 64 bits.
const (
	maxCandidates = 200
	maxBallots    = 100_000_000
	maxLineBytes  = 64 << 10
	maxDifferent  = 100_000   // different ballots
	maxMarks      = 2_000_000 // different ballots times candidates
)

// File is the content of a BLT file.
type File struct {
	Title      string
	Seats      int
	Candidates []tally.Candidate
	Ballots    []Ballot
	Seed       *tally.Seed // the seed that a comment in the file gives, or nil
}

// Ballot stands for all ballots of a file that are written alike.
type Ballot struct {
	Line   int // where the first of them is
	Copies int
	Ranks  [][]int // candidate indexes from 0, best first, with equals together; empty for a blank ballot
}

// Contest returns f as a poll of type t, which must be [tally.TypeElect] or [tally.TypeRank]. It has no quorum, and
// lots break its ties. An election cannot count equal ranks, so a ballot that has them is an error.
func (f File) Contest(t tally.Type) (tally.Contest, []tally.Vote, error) {
	c := tally.Contest{Type: t, Clauses: tally.Clauses{Tie: tally.TieLot}, Options: f.Candidates, Seats: f.Seats}
	votes := make([]tally.Vote, len(f.Ballots))
	for i, b := range f.Ballots {
		c.Electorate += b.Copies
		votes[i].Copies = b.Copies
		if t == tally.TypeRank {
			votes[i].Marks = b.rankByCandidate(len(f.Candidates))
			continue
		}
		for _, equals := range b.Ranks {
			if len(equals) > 1 {
				return tally.Contest{}, nil, atLine(b.Line, reason.New("blt/equal-ranks"))
			}
			votes[i].Marks = append(votes[i].Marks, equals[0])
		}
	}
	return c, votes, nil
}

func (b Ballot) rankByCandidate(candidates int) []int {
	marks := make([]int, candidates)
	for rank, equals := range b.Ranks {
		for _, candidate := range equals {
			marks[candidate] = rank + 1
		}
	}
	return marks
}

func atLine(line int, err error) error { return reason.New("blt/line", line, err) }
