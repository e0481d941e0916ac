package tally

import "coop/crdt/reason"

// TwoThirds returns the method that passes a motion once at least two thirds of
// the electorate have voted yes.
func TwoThirds() Method {
	return shareMethod("two-thirds", reason.New("tally/two-thirds"), func(n int) int { return (2*n + 2) / 3 })
}
