package shared

import (
	"regexp"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/rules/listing"
	"coop/ui/web/internal/kit"
)

// Prices are stored in a form that is the same in every language: an amount with a unit code, "gift", "swap for eggs",
// or free text. See package listing. This file translates between that form and the price field.

const swapFor = "swap for "

// startsWithDigit matches a price that is an amount.
var startsWithDigit = regexp.MustCompile(`^\d`)

// PriceInput returns a stored price as the value of the price field. [StoredPrice] is its inverse.
func PriceInput(v kit.Translator, kept string) string {
	thing, swap := strings.CutPrefix(kept, swapFor)
	switch {
	case swap:
		return v.Language.Say("swap for {0}", thing)
	case kept == "swap" || kept == "gift":
		return v.Language.Sentence(kept)
	case !startsWithDigit.MatchString(kept):
		return kept
	}
	if m := amountAndUnit.FindStringSubmatch(kept); m != nil {
		kept = strings.Replace(kept, m[2], v.Language.Short(m[1], m[2]), 1)
	}
	for _, unit := range namedUnits(v) {
		kept = replaceWord(kept, unit, v.Language.Short("1", unit)) // "3.50 euro/hour"
	}
	return decimalNumber.ReplaceAllStringFunc(kept, v.Language.Number)
}

// amountAndUnit matches an amount or a range with its unit. The last number decides whether the unit is plural.
var amountAndUnit = regexp.MustCompile(`^(?:[\d.]+-)?([\d.]+) ([a-z][a-z0-9-]*)`)

// decimalNumber matches a number with a decimal point.
var decimalNumber = regexp.MustCompile(`\d+\.\d+`)

// StoredPrice converts a typed price to the stored form.
func StoredPrice(v kit.Translator, typed string) string {
	for _, word := range []string{"swap", "gift"} {
		if strings.EqualFold(typed, v.Language.Sentence(word)) {
			return word
		}
	}
	own := v.Language.Say("swap for {0}", "")
	if len(typed) > len(own) && strings.EqualFold(typed[:len(own)], own) {
		return swapFor + typed[len(own):]
	}
	if !startsWithDigit.MatchString(typed) {
		return typed
	}
	for _, unit := range namedUnits(v) {
		for _, noun := range v.Language.Called(unit) {
			typed = replaceWord(typed, noun, unit)
		}
	}
	return typed
}

// namedUnits returns the codes of the units that have names in this translator.
func namedUnits(v kit.Translator) []string { return append(v.Language.OwnUnits(), translatedUnits...) }

// replaceWord replaces each whole-word occurrence of word with other, ignoring case.
func replaceWord(text, word, other string) string {
	if word == other {
		return text
	}
	return regexp.MustCompile(`(?i)(^|[^\p{L}])`+regexp.QuoteMeta(word)+`($|[^\p{L}])`).
		ReplaceAllString(text, "${1}"+other+"${2}")
}

// PresetAmount returns an amount of the API as a form's field starts with it, in a way that is clear in any language.
func PresetAmount(n string) string {
	if whole, decimals, _ := strings.Cut(n, "."); strings.Trim(decimals, "0") == "" {
		return whole
	}
	return amount.Plain(n)
}

// displayPrice formats the stored price of a listing for display. Form fields use [PriceInput].
func displayPrice(v kit.Translator, stored string) string {
	p, err := listing.ParsePrice(stored, "")
	switch {
	case err != nil || p.Kind == listing.PriceText:
		return stored
	case p.Kind == listing.PriceAmount || p.Kind == listing.PriceRange:
		return v.Language.FormatPrice(p.From, p.To, p.Unit, p.Per)
	}
	return PriceInput(v, stored)
}

// translatedUnits lists the units whose names are translated. Other units have the nouns that their co-op gave them.
var translatedUnits = []string{"hour", "euro"}
