package parse

import (
	"coop/crdt/amount"
	"coop/crdt/reason"
)

// NearestTime returns the decimal number that is closest to a time such as "20 min", which a unit with the given
// decimals cannot hold exactly. ok is false for any other input.
func NearestTime(typed, unit string, decimals int) (nearest string, ok bool) {
	if _, _, err := amount.ReadDuration(typed, unit, decimals); reason.Is(err, "amount/endless") {
		return reason.Of(err).Args[1].String(), true
	}
	return "", false
}
