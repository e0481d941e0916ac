package search

import (
	"bytes"
	"slices"

	"coop/crdt/rules/listing"
)

// Matching returns the test of [listing.NewQuery], for entries whose text is from [listing.SearchText].
func Matching(words string) func(*Entry) bool {
	query := listing.NewQuery(words, "")
	return func(e *Entry) bool { return query.FindsIn(e.Text) }
}

// Containing returns a test for whether an entry's text has all parts exactly as they are given.
func Containing(parts ...string) func(*Entry) bool {
	var sought [][]byte
	for _, part := range parts {
		sought = append(sought, []byte(part))
	}
	return func(e *Entry) bool {
		return !slices.ContainsFunc(sought, func(part []byte) bool { return !bytes.Contains(e.Text, part) })
	}
}
