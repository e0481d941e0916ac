package market

import (
	"strings"
	"unicode"

	"github.com/agnivade/levenshtein"

	"coop/crdt/rules/listing"
	"coop/node/view"
)

// Speller suggests a spelling for a search that found nothing. For each search word it keeps the closest word in the
// texts passed to [Speller.Read].
type Speller struct {
	typed    []string        // the search words, without case and accents
	best     []string        // the closest word so far, initially the typed one
	distance []int           // its edit distance, initially one more than is allowed
	read     map[string]bool // words that were already compared
}

// maxSearchWords is the longest search that gets a suggestion, because each of its words is compared with every word
// read.
const maxSearchWords = 8

// NewSpeller returns a Near for a search.
func NewSpeller(search string) *Speller {
	n, words := &Speller{read: map[string]bool{}}, splitWords(search)
	if len(words) > maxSearchWords {
		return n
	}
	for _, word := range words {
		folded := listing.Fold(word)
		n.typed, n.best = append(n.typed, folded), append(n.best, word)
		n.distance = append(n.distance, view.MaxTypos(folded)+1)
	}
	return n
}

// Read compares the words of texts with the search. Words that it has seen before are skipped.
func (n *Speller) Read(texts ...string) {
	if len(n.typed) == 0 {
		return
	}
	for _, text := range texts {
		for _, word := range splitWords(text) {
			if n.read[word] {
				continue
			}
			n.read[word] = true
			n.compare(word, listing.Fold(word))
		}
	}
}

func (n *Speller) compare(word, folded string) {
	for i, typed := range n.typed {
		switch longer := len(folded) - len(typed); {
		case strings.Contains(folded, typed): // the search already matches this word
			n.best[i], n.distance[i] = typed, 0
		case max(longer, -longer) <= 3*n.distance[i]: // most letters take at most three bytes
			if off := levenshtein.ComputeDistance(folded, typed); off < n.distance[i] {
				n.best[i], n.distance[i] = word, off
			}
		}
	}
}

// Words returns the corrected search, or "" if no word has a closer match.
func (n *Speller) Words() string {
	for i, word := range n.best {
		if listing.Fold(word) != n.typed[i] {
			return strings.Join(n.best, " ")
		}
	}
	return ""
}

func splitWords(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
}
