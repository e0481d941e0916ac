package view

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/agnivade/levenshtein"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
)

var namePunctuation = strings.NewReplacer("'", "", "’", "", "-", " ", ",", " ", ".", " ")

// NameWords splits a name into words, without case, accents and punctuation.
func NameWords(name string) []string {
	return strings.Fields(namePunctuation.Replace(listing.Fold(name)))
}

// NameMatches reports whether typed words are the starts or misspellings of the words of a name.
func NameMatches(words []string, name string) bool {
	known := NameWords(name)
	known = append(known, strings.Join(known, ""))
	unknown := func(typed string) bool {
		return !slices.ContainsFunc(known, func(word string) bool {
			return strings.HasPrefix(word, typed) || levenshtein.ComputeDistance(word, typed) <= MaxTypos(typed)
		})
	}
	return len(words) > 0 && (!slices.ContainsFunc(words, unknown) || !unknown(strings.Join(words, "")))
}

// MaxTypos returns the largest edit distance at which word is taken for a misspelling.
func MaxTypos(word string) int { return min(utf8.RuneCountInString(word)/3, 2) }

// PlainName returns a name without what people write differently: case, accents, spaces and punctuation.
func PlainName(name string) string {
	return strings.Join(NameWords(otherApostrophes.Replace(name)), "")
}

var otherApostrophes = strings.NewReplacer("‘", "", "ʼ", "", "ʻ", "", "`", "", "´", "")

var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "Ae", "Ö", "Oe", "Ü", "Ue", "ß", "ss")

// Respelled returns the only person whose name, or a former one, has the same [PlainName] as typed. That may
// have the surname first, and umlauts written as two letters.
func Respelled(s *coop.State, typed string) (found record.ID, ok bool) {
	plain, n := PlainName(typed), 0
	surname, given, _ := strings.Cut(typed, ",")
	forms := []string{plain, PlainName(given + " " + surname)}
	if words := strings.Fields(typed); given == "" && len(words) <= 6 {
		for i := range words {
			forms = append(forms, PlainName(strings.Join(slices.Concat(words[i:], words[:i]), " ")))
		}
	}
	fits := func(name string) bool {
		return slices.Contains(forms, PlainName(name)) || slices.Contains(forms, PlainName(umlauts.Replace(name)))
	}
	for id, m := range s.People.Members.All() {
		if m.Gone() && s.People.Linked(id) { // they go on under their earlier entry
			continue
		}
		if plain != "" && slices.ContainsFunc(m.Names(), fits) {
			found, n = id, n+1
		}
	}
	return found, n == 1
}

// NearlySame reports whether two results of [PlainName] are equal or, if they are long, differ by one letter.
// Numbered names, such as those of flats, are meant to be alike.
func NearlySame(a, b string) bool {
	const minLen = 8
	if a == b || min(len(a), len(b)) < minLen || max(len(a)-len(b), len(b)-len(a)) > 1 {
		return a == b
	}
	sharesEnd := a[:3] == b[:3] || a[len(a)-3:] == b[len(b)-3:] // spares most comparisons
	return sharesEnd && !strings.ContainsAny(a+b, "0123456789") && levenshtein.ComputeDistance(a, b) == 1
}
