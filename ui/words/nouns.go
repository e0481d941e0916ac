package words

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Nouns are what a co-op calls something: one of it, several, and a unit in short, behind a number.
type Nouns struct{ One, Many, Short string }

// Calling returns the language as a co-op speaks it that has nouns of its own: by the code of a unit, and for
// what it has, "Offer", "Need" and "Member". All languages take them as they are.
func (l *Language) Calling(own map[string]Nouns) *Language {
	if len(own) == 0 {
		return l
	}
	called := *l
	called.own, called.base = own, cmp.Or(l.base, l)
	return &called
}

// thing returns the co-op's own noun where a sentence is nothing but a noun: "offer", "Offer" or "Offers"; ""
// where it has none.
func (l *Language) thing(english string) string {
	one := strings.TrimSuffix(english, "s")
	own, ok := l.own[capital(one)]
	switch {
	case !ok:
		return ""
	case one != english:
		return capital(own.Many)
	case capital(one) == one:
		return capital(own.One)
	}
	return own.One
}

func capital(noun string) string {
	first, size := utf8.DecodeRuneInString(noun)
	return string(unicode.ToUpper(first)) + noun[size:]
}

// Unit is what a unit is called behind a number.
func (l *Language) Unit(n, unit string) string {
	own, ok := l.own[unit]
	_, said := l.Says["{0} "+unit]
	switch {
	case ok && l.isSingular(n):
		return own.One
	case ok:
		return own.Many
	case !said && !l.isSingular(n):
		unit = l.several(unit)
	}
	return strings.TrimSpace(l.Say("{0} "+unit, ""))
}

// Short is what a unit is called where there is little room.
func (l *Language) Short(n, unit string) string {
	if own := l.own[unit]; own.Short != "" {
		return own.Short
	}
	return l.Unit(n, unit)
}

// Units is what a unit is called that stands above numbers.
func (l *Language) Units(unit string) string {
	if own, ok := l.own[unit]; ok {
		return own.Many
	}
	if _, said := l.Says[unit]; said {
		return l.Sentence(unit)
	}
	return l.several(unit)
}

// Called returns all that a unit is called, as people type it.
func (l *Language) Called(unit string) []string {
	own := l.own[unit]
	all := []string{own.One, own.Many, own.Short, l.Unit("1", unit), l.Unit("2", unit), l.Units(unit),
		l.Sentence("one " + unit)}
	return slices.DeleteFunc(all, func(noun string) bool { return noun == "" })
}

// OwnUnits are the codes of the units that a co-op has nouns for.
func (l *Language) OwnUnits() []string {
	codes := slices.Sorted(maps.Keys(l.own))
	return slices.DeleteFunc(codes, func(code string) bool { return capital(code) == code })
}

// several is what English calls several of a unit whose co-op does not say. Codes of money, and euro, have no
// plural; other languages have too many to guess.
func (l *Language) several(unit string) string {
	const shortest = 4 // letters of a word: "eur" and "kg" are none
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
