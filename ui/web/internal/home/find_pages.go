package home

import (
	"cmp"
	"html"
	"html/template"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/rules/listing"
	"coop/ui/web/internal/kit"
)

// destination is a page or an action that the search finds by its label, or by other words that people use for it.
type destination struct {
	address      string
	label, words template.HTML
}

const (
	maxPagesFound = 6
	// minStemLen is the number of letters from which a word also matches inside another, as in a plural or a compound.
	minStemLen = 4
)

// FindPages returns the pages and actions that match a search, best first. It includes those of hidden parts.
func (f homeHelpers) FindPages(search string) (rows []kit.Row) {
	asked := splitWords(search)
	type match struct {
		destination
		score int
	}
	var found []match
	for _, d := range f.destinations() {
		if score := d.score(asked); score > 0 {
			found = append(found, match{d, score})
		}
	}
	slices.SortStableFunc(found, func(a, b match) int { return cmp.Compare(b.score, a.score) })
	for _, m := range found[:min(len(found), maxPagesFound)] {
		rows = append(rows, kit.Row{Path: m.address, Label: m.label})
	}
	return rows
}

// destinations returns everything that the user may open: the actions first, and then the entries of all menus.
func (f homeHelpers) destinations() []destination {
	all := slices.DeleteFunc(slices.Concat(f.actions(), f.otherPages(), f.settings()), func(d destination) bool {
		route, _, _ := strings.Cut(strings.ReplaceAll(d.address, "#", "?"), "?")
		return !f.MayOpen(route)
	})
	words := menuWords(f.Translator)
	for _, l := range f.MenuLinks() {
		all = append(all, destination{l.Path, l.Label, words[l.Path]})
	}
	return all
}

// score rates how well d matches the words of a search, or returns 0. Every word must match, except that a short one
// such as "my" or "a" is ignored beside a word that does.
func (d destination) score(asked []string) (sum int) {
	label := splitWords(html.UnescapeString(string(d.label)))
	others := splitWords(html.UnescapeString(string(d.words)))
	if slices.Equal(label, asked) && len(asked) > 0 {
		sum++
	}
	for _, word := range asked {
		isShort := utf8.RuneCountInString(word) < minStemLen
		resembles := func(known string) bool { return resemble(word, known) }
		switch {
		case len(word) <= 2 && len(asked) > 1: // it would match in many labels
		case slices.Contains(label, word), slices.Contains(others, word):
			sum += 3
		case isShort && len(asked) > 1:
		case slices.ContainsFunc(label, resembles):
			sum += 2
		case slices.ContainsFunc(others, resembles):
			sum++
		default:
			return 0
		}
	}
	return sum
}

// resemble reports whether a typed word is the beginning of a known one, or one of them contains the other.
func resemble(typed, known string) bool {
	isStem := func(word string) bool { return utf8.RuneCountInString(word) >= minStemLen }
	return (len(typed) > 1 && strings.HasPrefix(known, typed)) ||
		(isStem(typed) && strings.Contains(known, typed)) ||
		(isStem(known) && strings.HasPrefix(typed, known))
}

// splitWords returns the words of a text without case, accents and soft hyphens.
func splitWords(s string) []string {
	folded := listing.Fold(strings.ReplaceAll(s, "\u00ad", ""))
	return strings.FieldsFunc(folded, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}
