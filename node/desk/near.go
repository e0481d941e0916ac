package desk

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/agnivade/levenshtein"

	"coop/crdt/listing"
)

// Near finds what somebody may have meant by the words of a search that found nothing: for each of them the word that
// is most like it, of all that are read.
type Near struct {
	typed    []string // without case and accents
	best     []string // as it was read, or as it was typed
	distance []int    // by how many letters the best one differs, or one more than may be
	read     map[string]bool
}

// nearMost is how many words a search has at most for which others are looked for: each is compared with each that is
// read.
const maxSearchWords = 8

// NewNear returns what nothing was read for yet.
func NewNear(search string) *Near {
	n, words := &Near{read: map[string]bool{}}, splitWords(search)
	if len(words) > maxSearchWords {
		return n
	}
	for _, word := range words {
		folded := listing.Fold(word)
		n.typed, n.best, n.distance = append(n.typed, folded), append(n.best, word), append(n.distance, maxTypos(folded)+1)
	}
	return n
}

// Read takes the words of texts into account. It costs little where it has read them before.
func (n *Near) Read(texts ...string) {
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

func (n *Near) compare(word, folded string) {
	for i, typed := range n.typed {
		switch longer := len(folded) - len(typed); {
		case strings.Contains(folded, typed): // a search finds it there
			n.best[i], n.distance[i] = typed, 0
		case max(longer, -longer) <= 3*n.distance[i]: // a letter has up to three bytes, where most do
			if off := levenshtein.ComputeDistance(folded, typed); off < n.distance[i] {
				n.best[i], n.distance[i] = word, off
			}
		}
	}
}

// Words returns the search with the nearest words; "" where none is nearer than what was typed.
func (n *Near) Words() string {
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

// mistyped is how many letters may be wrong in a word for it to be taken for another.
func maxTypos(word string) int { return min(utf8.RuneCountInString(word)/3, 2) }
