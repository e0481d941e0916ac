// Package arith is the exact integer arithmetic of the rules: checked sums and products, and the
// proportional split of a total. Intermediate products have 128 bits, so only a result that does
// not fit an int64 is an overflow.
package arith

import (
	"math"
	"math/bits"
)

// Million is 100% as a rate in millionths.
const Million = 1_000_000

// Rounding says what to do with the remainder of a division.
type Rounding uint8

// The ways to round.
const (
	Down Rounding = iota
	HalfUp
	Up
)

// MulDiv returns a×b/c. It returns false if a or b is negative, c is not positive, or the result
// overflows.
func MulDiv(a, b, c int64, round Rounding) (int64, bool) {
	if a < 0 || b < 0 || c <= 0 {
		return 0, false
	}
	high, low := bits.Mul64(uint64(a), uint64(b))
	if high >= uint64(c) {
		return 0, false
	}
	quotient, remainder := bits.Div64(high, low, uint64(c))
	if quotient > math.MaxInt64 {
		return 0, false
	}
	if (round == Up && remainder > 0) || (round == HalfUp && remainder >= uint64(c)-remainder) {
		return Add(int64(quotient), 1)
	}
	return int64(quotient), true
}

// Add returns a+b, or false if the sum overflows.
func Add(a, b int64) (int64, bool) {
	if sum := a + b; (sum > a) == (b > 0) {
		return sum, true
	}
	return 0, false
}
