package tally

import "coop/crdt/reason"

// AbsoluteMajority returns the method that passes a motion once more than half
// of the electorate has voted yes.
func AbsoluteMajority() Method {
	return shareMethod("absolute-majority", reason.New("tally/more-than-half"), func(n int) int { return n/2 + 1 })
}
