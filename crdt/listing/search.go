package listing

import (
	"bytes"
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"coop/crdt/record"
)

// Query is what a person looks for. The zero Query finds every listing.
type Query struct {
	words    []string
	category string
}

// NewQuery returns the query for listings that have every word of words
// somewhere in title, text, category, tags, place or code, and that are of the given
// category, if it is not empty. A word may stand inside a longer one (brot finds
// Vollkornbrot). Case and accents make no difference, in the category neither.
func NewQuery(words, category string) Query {
	q := Query{category: Fold(clean(category))}
	for _, w := range strings.Fields(Fold(words)) {
		if w = strings.TrimFunc(w, unicode.IsPunct); w != "" {
			q.words = append(q.words, w)
		}
	}
	return q
}

// Match reports whether q finds l. It costs about as much as reading l's text once.
func (q Query) Match(l Listing) bool {
	if q.category != "" && q.category != Fold(l.Category) {
		return false
	}
	return len(q.words) == 0 || q.Finds(append([]string{l.Title, l.Category, l.Place, l.Code, l.Text}, l.Tags...)...)
}

// Among returns those of some listings that q finds. To wait for memory costs more than to compare, and a processor
// waits for many places at once if nothing comes between: so the texts of some listings are touched before any is read.
func (q Query) Among(all iter.Seq2[record.ID, Listing]) map[record.ID]bool {
	found, some := map[record.ID]bool{}, make([]Listing, 0, 32)
	read := func() {
		prefetch(some)
		for i := range some {
			if q.Match(some[i]) {
				found[some[i].ID] = true
			}
		}
		some = some[:0]
	}
	for _, l := range all {
		if some = append(some, l); len(some) == cap(some) {
			read()
		}
	}
	read()
	return found
}

// touch is not inlined, or the compiler would see that nobody wants its sum.
//
//go:noinline
func prefetch(some []Listing) (sum byte) {
	for i := range some {
		for _, s := range [...]string{some[i].Title, some[i].Category, some[i].Place, some[i].Text} {
			if s != "" {
				sum += s[0] + s[len(s)/2] + s[len(s)-1]
			}
		}
	}
	return sum
}

// Finds reports whether every word of q stands somewhere in texts.
func (q Query) Finds(texts ...string) bool {
	if len(q.words) == 0 {
		return true
	}
	all := make([]byte, 0, 1024) // on the stack, as long as it fits
	for _, text := range texts {
		all = append(appendFold(all, text), ' ') // which no word has
	}
	return !slices.ContainsFunc(q.words, func(w string) bool { return !bytes.Contains(all, []byte(w)) })
}

// letters are folded to what people type who do not have them on their keyboard
// and Unicode does not take apart.
var letters = map[rune]string{
	'ß': "ss", 'ẞ': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ħ': "h", 'ı': "i",
	'ς': "σ",
}

// Fold returns s without case and accents, for comparing what people type.
func Fold(s string) string { return string(appendFold(make([]byte, 0, 64), s)) }

// lower has the ASCII letters in lower case, and all other bytes as they are.
var lower = func() (all [256]byte) {
	for c := range all {
		if all[c] = byte(c); 'A' <= c && c <= 'Z' {
			all[c] += 'a' - 'A'
		}
	}
	return all
}()

func appendFold(b []byte, s string) []byte {
	b = append(b, s...)
	plain := b[len(b)-len(s):]
	for i, c := range plain {
		if c >= utf8.RuneSelf {
			return appendDecomposed(b[:len(b)-len(s)+i], s[i:])
		}
		plain[i] = lower[c]
	}
	return b
}

func appendDecomposed(b []byte, s string) []byte {
	for _, r := range norm.NFKD.String(s) {
		r = unicode.ToLower(r)
		if r < utf8.RuneSelf {
			b = append(b, byte(r))
		} else if other, ok := letters[r]; ok {
			b = append(b, other...)
		} else if !unicode.Is(unicode.Mn, r) {
			b = utf8.AppendRune(b, r)
		}
	}
	return b
}
