package listing

import (
	"strings"

	"coop/crdt/amount"
)

// ParseTypedPrice parses a price that a member typed in a co-op with the given
// unit codes. Store the result's [Price.String].
//
// It accepts more than [ParsePrice], whose results are part of the replicated
// state and cannot change. If the co-op has a single unit, an amount without a
// unit is in that one. A duration such as "90 min" is converted to the co-op's
// unit of time if that is possible without rounding.
func ParseTypedPrice(text string, units []string) (Price, error) {
	r := Reader{Units: units}
	if len(units) == 1 {
		r.Unit = units[0]
	}
	head, _, _ := strings.Cut(text, "/")
	unit := amount.DurationUnit(head, units)
	if number, ok, err := amount.ReadDuration(head, unit, 2); ok && err == nil {
		text = number + " " + unit + text[len(head):]
	}
	return r.Price(text)
}

// exampleUnit returns the unit to use in the examples of error messages.
func (r Reader) exampleUnit() string {
	switch {
	case r.Unit != "":
		return r.Unit
	case len(r.Units) > 0:
		return r.Units[0]
	}
	return "euro"
}
