package tally

import "fmt"

// Votes is a number of votes in an election, in units of 0.00001 vote.
type Votes int64

// OneVote is the value of a ballot that has not been part of a surplus.
const OneVote Votes = 100_000

// String formats v, which must not be negative, with five decimals.
func (v Votes) String() string { return fmt.Sprintf("%d.%05d", int64(v/OneVote), int64(v%OneVote)) }

// Action is the kind of a [Stage].
type Action string

// The actions.
const (
	FirstPreferences Action = "first-preferences"
	Surplus          Action = "surplus"   // transfers the surplus of an elected candidate
	Exclusion        Action = "exclusion" // transfers all ballots of the lowest candidate
)

// Stage is one stage of an election. Votes and NonTransferable add up to the same number at every stage.
type Stage struct {
	Action Action
	From   int  // the candidate whose ballots were transferred, or -1 at the first stage
	ByLot  bool // whether a lot chose From

	Votes           []Votes // each candidate's total after the transfer
	NonTransferable Votes   // all value so far that had no further preference or was lost to rounding
	Elected         []int   // the candidates elected at this stage, with the most votes first
}
