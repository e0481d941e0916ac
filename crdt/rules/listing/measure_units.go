package listing

import (
	"slices"
	"strings"
)

// Measure is a unit of weight, volume or length by which listings are priced.
type Measure struct {
	Base  string // "g", "ml" or "m"
	Size  int64  // in thousandths of Base
	Small bool   // whether hardly anything is priced by a single one
}

var measures = []struct {
	Measure
	words []string
}{
	{Measure{"g", 1, true}, []string{"mg"}},
	{Measure{"g", 1000, true}, strings.Fields("g gr gram grams gramm gramme grammes gramo gramos grammi")},
	{Measure{"g", 28_350, true}, []string{"oz"}},
	{Measure{"g", 453_592, false}, strings.Fields("lb lbs")},
	{Measure{"g", 1_000_000, false}, strings.Fields("kg kilo kilogram kilogramm")},
	{Measure{"g", 1_000_000_000, false}, []string{"t"}},
	{Measure{"ml", 1000, true}, []string{"ml"}},
	{Measure{"ml", 10_000, true}, []string{"cl"}},
	{Measure{"ml", 100_000, true}, []string{"dl"}},
	{Measure{"ml", 1_000_000, false}, strings.Fields("l lt ltr liter litre litres litro")},
	{Measure{"m", 1000, false}, []string{"m"}},
}

// FindMeasure returns the unit that a lower-case word names.
func FindMeasure(word string) (Measure, bool) {
	for _, u := range measures {
		if slices.Contains(u.words, word) {
			return u.Measure, true
		}
	}
	return Measure{}, false
}
