package service_test

import (
	"testing"

	"coop/node/service/market"
)

// TestOnlyClosestWordsAreSuggested checks that only the closest words are suggested for a search.
func TestOnlyClosestWordsAreSuggested(t *testing.T) {
	for search, want := range map[string]string{
		"bred":           "Bread",
		"BREAT":          "Bread",
		"creme brulle":   "creme brûlée",
		"zebra":          "",
		"bread":          "", // an exact match exists
		"read":           "", // matches inside a longer word
		"xy":             "",
		"":               "",
		"bicicle repair": "bicycle repair",
		"zebra bred":     "zebra Bread",
		"хлеп":           "Хлеб",
	} {
		n := market.NewSpeller(search)
		n.Read("Bread, fresh", "Crème brûlée")
		n.Read("bicycle repair", "Хлеб")
		if got := n.Words(); got != want {
			t.Errorf("%q is taken for %q, not %q", search, got, want)
		}
	}
}
