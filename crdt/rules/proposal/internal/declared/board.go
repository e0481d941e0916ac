package declared

import (
	"slices"

	"coop/crdt/record"
)

// Board is the state that rules version 6 keeps for a board's item, so that its officers' signatures mean what they
// saw. Its slices are shared and must not be modified.
type Board struct {
	_       struct{} `cbor:",toarray"`
	Applies bool     // whether the item was opened under those rules

	Answers  []Answer    // its candidates' own withdrawals and returns, oldest first
	Left     []record.ID // the directors who left the co-op while it awaited its meeting
	Complete bool        // whether an officer has seen a ballot of every director, and those carry it
	Restored bool        // whether its end or an amendment was undone, which takes only one signature

	Filled    uint64      // the position in the log at which it filled a post, or 0
	Elections []record.ID // the elections whose winners then voted before taking their seats
}

// Answer is a candidate's own withdrawal or return.
type Answer struct {
	_        struct{} `cbor:",toarray"`
	Record   record.ID
	Option   int
	Declines bool
}

// maxAnswers is how many answers are kept for one candidate.
const maxAnswers = 8

// Note adds an answer. Beyond the limit it replaces the candidate's latest, so that they cannot erase an earlier one.
func (b *Board) Note(a Answer) {
	kept := 0
	b.Answers = append(slices.DeleteFunc(slices.Clone(b.Answers), func(o Answer) bool {
		if o.Option != a.Option {
			return false
		}
		kept++
		return kept >= maxAnswers
	}), a)
}

// Declined returns the candidates who had declined according to the records that were seen.
func (b Board) Declined(seen func(record.ID) bool) (options []int) {
	for _, a := range b.Answers {
		if !seen(a.Record) {
			continue
		}
		options = slices.DeleteFunc(options, func(o int) bool { return o == a.Option })
		if a.Declines {
			options = append(options, a.Option)
		}
	}
	return options
}
