package main

import "testing"

// TestScreenWordsAreDistinct checks that no subject's table hides a word of another.
func TestScreenWordsAreDistinct(t *testing.T) {
	seen := wordTable{}
	for _, table := range screenWords {
		for value, word := range table {
			if other, ok := seen[value]; ok {
				t.Errorf("two tables have %q, as %q and as %q", value, other, word)
			}
			seen[value] = word
		}
	}
}
