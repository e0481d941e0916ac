// Package tally counts votes.
//
// A [Method] maps a yes/no [Poll] to a [Result]. A [Contest] is a poll of any
// [Type], and maps its ballots to an [Outcome]. The state machine decides by
// these results and the user interfaces display them, so the two cannot disagree.
// Counting is a pure function: it reads no state and no clock, and the order of
// the ballots does not matter.
//
// Each method has its own file. Methods are part of the protocol (docs/protocol/decisions.md
// 13.6 and docs/protocol/counting.md), so the outcome of an existing method must
// never change.
package tally

import "coop/crdt/reason"

// Shape is the kind of input that a method asks of a voter. User interfaces
// have one ballot form per shape, not one per method.
type Shape string

// One is the shape of a ballot that marks exactly one option.
const One Shape = "one"

// Method is a way of counting votes.
type Method struct {
	Name       string // identifies the method in the API
	Shape      Shape
	UsesQuorum bool // whether the method reads [Poll.Quorum]

	// Share names the part of the electorate that must be in favour, such as
	// two thirds. It is nil if the method requires no fixed share.
	Share *reason.Reason
	// Summary tells voters what it takes to pass.
	Summary *reason.Reason

	count func(Poll) Result
}

// Count counts the ballots of p. The zero Method returns the zero Result.
func (m Method) Count(p Poll) Result {
	if m.count == nil {
		return Result{}
	}
	return m.count(p)
}

// Poll is the input of a count.
type Poll struct {
	Electorate  int   // the number of people against whom thresholds are measured
	Outstanding int   // how many of them have not voted and still may
	Quorum      int64 // the percentage of the electorate that must vote
	Ballots     []Ballot
}

// Ballot is a group of identical ballots.
type Ballot struct {
	// Marks holds the voters' input. For the shape [One] it is the index of the
	// chosen option. A ballot whose marks do not fit the method is not counted.
	Marks  []int
	Voters int // how many people cast this ballot
}

// Result is the state of a count. Cast, Outstanding and Ineligible add up to
// Electorate.
type Result struct {
	Options []Option // in the order in which a ballot form lists them

	Electorate  int // as in [Poll]
	Cast        int // how many people voted, including those who abstained
	Outstanding int // how many have not voted and still may
	Ineligible  int // how many have not voted and cannot, for example because they left

	Support Threshold // votes in favour
	Turnout Threshold // votes of any kind

	Carried  bool // whether it passes if nobody else votes
	Certain  bool // whether it passes however the outstanding voters vote
	Possible bool // whether it passes if all outstanding voters are in favour
}

// Passes reports whether the result is a final pass. Until voting is closed,
// that takes a result that the outstanding voters cannot overturn.
func (r Result) Passes(closed bool) bool { return r.Certain || (closed && r.Carried) }

// Option is one of the choices on a ballot, with its total.
type Option struct {
	Name  string
	Votes int
}

// Threshold compares a number of votes with the number required.
type Threshold struct {
	Needed  int // 0 if the method has no such requirement
	Reached int
}

// Missing returns how many more votes it takes to meet the threshold.
func (t Threshold) Missing() int { return max(0, t.Needed-t.Reached) }
