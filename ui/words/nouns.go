package words

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Nouns are a co-op's own words for something: the singular, the plural and, for a unit, an optional abbreviation.
type Nouns struct{ One, Many, Short string }

// Calling returns a copy of l that uses a co-op's own nouns. The keys of own are unit codes and the concepts "Offer",
// "Need" and "Member". The nouns are used as they are in every language.
func (l *Language) Calling(own map[string]Nouns) *Language {
	if len(own) == 0 {
		return l
	}
	called := *l
	called.own, called.base = own, cmp.Or(l.base, l)
	return &called
}

// thing returns the co-op's own noun if english is a bare concept such as "offer", "Offer" or "Offers", and otherwise
// "".
func (l *Language) thing(english string) string {
	one := strings.TrimSuffix(english, "s")
	concept := Capitalize(one)
	if concept == "Request" { // the name of a need on screen
		concept = "Need"
	}
	own, ok := l.own[concept]
	switch {
	case !ok:
		return ""
	case one != english:
		return Capitalize(own.Many)
	case Capitalize(one) == one:
		return Capitalize(own.One)
	}
	return own.One
}

// Capitalize returns text with its first character in upper case.
func Capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if size == 0 {
		return ""
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

// Unit returns the name of a unit as it follows the decimal number n.
func (l *Language) Unit(n, unit string) string {
	own, ok := l.own[unit]
	_, said := l.Says["{0} "+unit]
	switch {
	case ok && l.isSingular(n):
		return own.One
	case ok:
		return own.Many
	case !said && !l.isSingular(n):
		unit = l.guessPlural(unit)
	}
	return strings.TrimSpace(l.Say("{0} "+unit, ""))
}

// Short is like [Language.Unit], but prefers the co-op's abbreviation.
func (l *Language) Short(n, unit string) string {
	if own := l.own[unit]; own.Short != "" {
		return own.Short
	}
	return l.Unit(n, unit)
}

// Units returns the name of a unit for a heading.
func (l *Language) Units(unit string) string {
	if own, ok := l.own[unit]; ok {
		return own.Many
	}
	if _, said := l.Says[unit]; said {
		return l.Sentence(unit)
	}
	if iso, ok := l.currencyOf(unit); ok && !l.keepsReleasedFormats() && strings.EqualFold(iso.Code, unit) {
		return iso.Code
	}
	return l.guessPlural(unit)
}

// Called returns every name that a user might type for a unit.
func (l *Language) Called(unit string) []string {
	own := l.own[unit]
	all := []string{own.One, own.Many, own.Short, l.Unit("1", unit), l.Unit("2", unit), l.Units(unit),
		l.Sentence("one " + unit)}
	return slices.DeleteFunc(all, func(noun string) bool { return noun == "" })
}

// OwnUnits returns the codes of the units for which the co-op has its own nouns.
func (l *Language) OwnUnits() []string {
	codes := slices.Sorted(maps.Keys(l.own))
	return slices.DeleteFunc(codes, func(code string) bool { return Capitalize(code) == code })
}

// guessPlural guesses the English plural of a unit. Currency codes and "euro" have none, and other languages are too
// irregular to guess.
func (l *Language) guessPlural(unit string) string {
	const shortest = 4 // shorter units, such as "eur" and "kg", are abbreviations
	if l.Tag != "en" || len(unit) < shortest || unit == "euro" {
		return unit
	}
	switch last := unit[len(unit)-1:]; {
	case !strings.Contains("abcdefghijklmnopqrtuvwxyz", last):
		return unit
	case last == "y" && !strings.Contains("aeiou", unit[len(unit)-2:len(unit)-1]):
		return unit[:len(unit)-1] + "ies"
	case last == "x", last == "z", strings.HasSuffix(unit, "ch"), strings.HasSuffix(unit, "sh"):
		return unit + "es"
	}
	return unit + "s"
}

// TaxName returns what a co-op calls its tax. The usual names for VAT are translated, and others stay as typed.
func (l *Language) TaxName(name string) string {
	for _, other := range Languages() {
		if other.Sentence("VAT") == name {
			return l.Say("VAT")
		}
	}
	return name
}
