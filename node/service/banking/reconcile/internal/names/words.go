package names

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/lazy"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
)

// maxWords is how many words of a text are read.
const maxWords = 200

func wordSet(list string) func() map[string]bool {
	return lazy.Value(func() map[string]bool {
		set := map[string]bool{}
		for word := range strings.FieldsSeq(list) {
			set[withoutUmlauts(word)] = true
		}
		return set
	})
}

// legalForms are the words that a bank may add to the name of a business.
var legalForms = wordSet(`the ltd limited llc llp plc inc co corp cic gmbh mbh ag kg ohg gbr ug eg ev ek
	sl slu sa sau scoop sarl sas srl spa bv nv vof ab oy`)

func isGap(r rune) bool {
	if r < utf8.RuneSelf {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	}
	return !unicode.In(r, unicode.L, unicode.M, unicode.Nd)
}

// Spaced returns the folded words of a text, each between spaces.
func Spaced(s string) string {
	return " " + strings.Join(strings.FieldsFunc(text.Fold(s), isGap), " ") + " "
}

var (
	withinWords = strings.NewReplacer("'", "", "’", "", "ʼ", "", "`", "", "ı", "i")
	umlauts     = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u")
)

// withoutUmlauts makes MUELLER the same as Müller without its accent. Joe and Sue keep their last letter.
func withoutUmlauts(word string) string {
	last := len(word) - 1
	if start := word[:last]; strings.Contains(start, "ae") || strings.Contains(start, "oe") ||
		strings.Contains(start, "ue") {
		return umlauts.Replace(start) + word[last:]
	}
	return word
}

// split returns the words of a text without case, accents and apostrophes. Dots separate words, except in a legal form
// or an acronym.
func split(s string) (all []string) {
	separates := func(r rune) bool { return r != '.' && isGap(r) }
	for field := range strings.FieldsFuncSeq(text.Fold(listing.Fold(withinWords.Replace(s))), separates) {
		if len(all) >= maxWords {
			break
		}
		if field = strings.Trim(field, "."); strings.Contains(field, ".") {
			joined := strings.ReplaceAll(field, ".", "")
			if legalForms()[joined] || (len(joined) > 2 && len(field) == 2*len(joined)-1) {
				field = joined
			}
		}
		for word := range strings.SplitSeq(field, ".") {
			if word != "" {
				all = append(all, withoutUmlauts(word))
			}
		}
	}
	return all
}

// Words returns the words of a name in the form in which they are compared, without its legal form.
func Words(name string) []string {
	return slices.DeleteFunc(split(name), func(w string) bool { return legalForms()[w] })
}

var respelled = strings.NewReplacer("'", " ", "’", " ", "-", "")

// spellings returns the words of a name, and the other ways in which banks write it, such as D ARCY and NORTHMILL.
func spellings(name string, words []string) [][]string {
	all := [][]string{words}
	if strings.ContainsAny(name, "'’-") {
		all = append(all, Words(respelled.Replace(name)))
	}
	for _, words := range all {
		if len(words) > 1 {
			all = append(all, []string{strings.Join(words, "")})
		}
	}
	return all
}
