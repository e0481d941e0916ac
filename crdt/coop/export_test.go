package coop

import "coop/crdt/record"

// IsContent exports isContent for tests that write records of any kind.
var IsContent = isContent

// Takeable is Takes for a whole record.
func (c *Coop) Takeable(r *record.Record) bool { return c.Takes(ClaimOf(r)) }

// Weights returns the extra weight of each kind.
func Weights() map[string]int {
	all := map[string]int{}
	for name, k := range kinds {
		all[name] = k.weight
	}
	return all
}

// IsBound reports whether a kind of consent carries what its signer was shown.
func IsBound(kind string) bool { return bindings[kind] != nil }
