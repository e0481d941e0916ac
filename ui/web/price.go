package web

import (
	"regexp"
	"strings"
)

// Prices are kept in words that all share, see package listing: an amount with its unit, "gift", "swap for eggs",
// or free text. Who reads and types another language has other words for these.

const swapFor = "swap for "

// begun is what begins as an amount.
var begun = regexp.MustCompile(`^\d`)

// price is the price of an offer or need as a page shows it.
func (v voice) price(kept string) string {
	thing, swap := strings.CutPrefix(kept, swapFor)
	switch {
	case swap:
		return v.language.Say("swap for {0}", thing)
	case kept == "swap" || kept == "gift":
		return v.language.Sentence(kept)
	case !begun.MatchString(kept):
		return kept
	}
	if m := counted.FindStringSubmatch(kept); m != nil {
		kept = strings.Replace(kept, m[2], v.language.Short(m[1], m[2]), 1)
	}
	for _, unit := range v.units() {
		kept = replaceWord(kept, unit, v.language.Short("1", unit)) // "3.50 euro/hour"
	}
	return decimals.ReplaceAllStringFunc(kept, v.language.Number)
}

// priceExamples returns two prices in the co-op's units, as they can be typed.
func (v voice) priceExamples(units []string) [2]string {
	first, last := units[0], units[len(units)-1]
	examples := [2]string{v.price("2 " + first), v.price("3.50 " + last + "/kg")}
	switch {
	case last == "hour":
		examples[1] = "90 min"
	case len(units) == 1: // the only unit need not be typed
		examples[0] = v.input("2.50")
	}
	return examples
}

// counted is a price with its unit, which is called by the last number before it.
var counted = regexp.MustCompile(`^(?:[\d.]+-)?([\d.]+) ([a-z][a-z0-9-]*)`)

// decimals is a number of a price that has some.
var decimals = regexp.MustCompile(`\d+\.\d+`)

// priceKept is a price that somebody typed, in the words in which it is kept.
func (v voice) priceKept(typed string) string {
	for _, word := range []string{"swap", "gift"} {
		if strings.EqualFold(typed, v.language.Sentence(word)) {
			return word
		}
	}
	own := v.language.Say("swap for {0}", "")
	if len(typed) > len(own) && strings.EqualFold(typed[:len(own)], own) {
		return swapFor + typed[len(own):]
	}
	if !begun.MatchString(typed) {
		return typed
	}
	for _, unit := range v.units() {
		for _, noun := range v.language.Called(unit) {
			typed = replaceWord(typed, noun, unit)
		}
	}
	return typed
}

// units are those that this voice has nouns for.
func (v voice) units() []string { return append(v.language.OwnUnits(), units...) }

// replaceWord puts a word where another stands, in capitals or not.
func replaceWord(text, word, other string) string {
	if word == other {
		return text
	}
	return regexp.MustCompile(`(?i)(^|[^\p{L}])`+regexp.QuoteMeta(word)+`($|[^\p{L}])`).
		ReplaceAllString(text, "${1}"+other+"${2}")
}
