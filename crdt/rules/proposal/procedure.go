package proposal

import (
	"reflect"

	"coop/crdt/record"
	"coop/crdt/rules/tally"
)

// Procedure holds what rules version 3 adds to a [Poll]. It is zero for a poll that was opened earlier, until that
// poll is changed. Its slices are shared and must not be modified.
type Procedure struct {
	_         struct{}  `cbor:",toarray"`
	Bar       tally.Bar // if it is set, it replaces the majority of the poll's rule and every quorum
	FullTerm  bool      // whether it can pass only at a close that waits for its deadline
	InRoom    bool      // whether Papers are counted in place of signed ballots
	Papers    []Paper
	StoodDown []int // the options whose candidate withdrew at a meeting

	RoomVoters int // the size of the electorate of Papers, with the members who have no device

	NoTie        bool     // see [tally.Clauses]
	WhenAllVoted bool     // whether tellers close it as soon as everyone has voted
	Changes      []Change // what its author has changed, oldest first
	Request      Change   // the change that waits for a second member, or zero
	Offset       int64    // its author's offset from UTC at its first option, in seconds; no rule reads it

	Secret bool // whether its ballots are secret; see [State.SecrecyOf]
}

// Method returns the majority that the poll needs, given the rule of its proposal. An ordinary poll among options
// goes to those with the most votes, whatever its bar.
func (poll Poll) Method(rule Rule) tally.Method {
	if poll.CastingVote() == "yes" {
		return poll.majority(rule).WithCastingVote()
	}
	return poll.majority(rule)
}

func (poll Poll) majority(rule Rule) tally.Method {
	if poll.Procedure.Bar.Set() && (poll.Type.Motion() || rule != Ordinary) {
		return poll.Procedure.Bar.Method()
	}
	return rule.Method()
}

// putProcedure stores the procedure of a poll. A zero one has no row, so the table is empty under earlier rules.
func (s *State) putProcedure(id record.ID, p Procedure) {
	if s.procedures.Has(id) || !reflect.ValueOf(p).IsZero() {
		s.procedures.Put(id, p)
	}
}
