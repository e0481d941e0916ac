package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Closers lists the teller devices that have stated that a deadline has passed, in log order. The
// rules read no clock, so a deadline takes effect once [Closers.Majority] holds.
type Closers []record.Key

// With returns a copy of c with device added. It fails unless device is a teller that is not in c.
func (c Closers) With(people *State, device record.Key) (Closers, error) {
	switch {
	case !slices.Contains(people.Tellers, device):
		return c, reason.New("close/not-teller")
	case slices.Contains(c, device):
		return c, reason.New("close/twice")
	}
	return append(slices.Clone(c), device), nil
}

// Majority reports whether c has more than half of the current tellers.
func (c Closers) Majority(people *State) bool {
	n := 0
	for _, device := range people.Tellers {
		if slices.Contains(c, device) {
			n++
		}
	}
	return 2*n > len(people.Tellers)
}
