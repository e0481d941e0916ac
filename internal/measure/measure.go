// Package measure knows the units of weight, volume and length by which listings are priced.
package measure

import (
	"slices"
	"strings"
)

// Unit is a unit of weight, volume or length.
type Unit struct {
	Base  string // "g", "ml" or "m"
	Size  int64  // in thousandths of Base
	Small bool   // whether hardly anything is priced by a single one
}

var units = []struct {
	Unit
	words []string
}{
	{Unit{"g", 1, true}, []string{"mg"}},
	{Unit{"g", 1000, true}, strings.Fields("g gr gram grams gramm gramme grammes gramo gramos grammi")},
	{Unit{"g", 28_350, true}, []string{"oz"}},
	{Unit{"g", 453_592, false}, strings.Fields("lb lbs")},
	{Unit{"g", 1_000_000, false}, strings.Fields("kg kilo kilogram kilogramm")},
	{Unit{"g", 1_000_000_000, false}, []string{"t"}},
	{Unit{"ml", 1000, true}, []string{"ml"}},
	{Unit{"ml", 10_000, true}, []string{"cl"}},
	{Unit{"ml", 100_000, true}, []string{"dl"}},
	{Unit{"ml", 1_000_000, false}, strings.Fields("l lt ltr liter litre litres litro")},
	{Unit{"m", 1000, false}, []string{"m"}},
}

// Find returns the unit that a lower-case word names.
func Find(word string) (Unit, bool) {
	for _, u := range units {
		if slices.Contains(u.words, word) {
			return u.Unit, true
		}
	}
	return Unit{}, false
}
