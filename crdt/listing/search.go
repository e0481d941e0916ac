package listing

import (
	"bytes"
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"coop/crdt/record"
)

// Query is a search for listings. The zero Query matches every listing.
type Query struct {
	words    []queryWord
	category string
}

// queryWord is one word of a search.
type queryWord struct {
	folded  []byte
	spelled string   // see [spellOut]
	pieces  []string // the parts that all its spellings share, or nil if it has only one spelling
}

var (
	apostrophes = strings.NewReplacer("’", "'", "‘", "'", "ʼ", "'", "´", "'", "`", "'")
	umlauts     = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ø", "oe")
	// variable matches the parts of a folded word that can be spelled in another way.
	variable = regexp.MustCompile(`([aou])e|'`)
)

// spellOut is [Fold] with umlauts spelled with an e, and with plain apostrophes.
func spellOut(s string) string {
	return Fold(umlauts.Replace(apostrophes.Replace(strings.ToLower(norm.NFC.String(s)))))
}

// isIn reports whether w occurs in texts, given their folded form. Spelling them out is slow, so it is done only
// where the other letters fit.
func (w queryWord) isIn(folded []byte, texts []string) bool {
	if bytes.Contains(folded, w.folded) {
		return true
	}
	lacks := func(piece string) bool { return !bytes.Contains(folded, []byte(piece)) }
	if w.pieces == nil || slices.ContainsFunc(w.pieces, lacks) {
		return false
	}
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(spellOut(text), w.spelled) })
}

// NewQuery returns a query for listings that contain every word of words in their title, text,
// category, tags, place or code. If category is not empty, they must also be in that category.
// Words match as substrings, so "brot" finds "Vollkornbrot". Case and accents are ignored
// throughout, all apostrophes are alike, and "ae", "oe" and "ue" match umlauts.
func NewQuery(words, category string) Query {
	q := Query{category: Fold(clean(category))}
	for _, typed := range strings.Fields(apostrophes.Replace(words)) {
		folded, spelled := strings.Fields(Fold(typed)), strings.Fields(spellOut(typed))
		for i := range min(len(folded), len(spelled)) {
			w := queryWord{
				folded:  []byte(strings.TrimFunc(folded[i], unicode.IsPunct)),
				spelled: strings.TrimFunc(spelled[i], unicode.IsPunct),
			}
			if variable.MatchString(w.spelled) {
				w.pieces = strings.Split(variable.ReplaceAllString(w.spelled, "$1 "), " ")
			}
			if len(w.folded) > 0 {
				q.words = append(q.words, w)
			}
		}
	}
	return q
}

// Match reports whether q matches l. It costs about one pass over l's text.
func (q Query) Match(l Listing) bool {
	if q.category != "" && q.category != Fold(l.Category) {
		return false
	}
	return len(q.words) == 0 || q.Finds(append([]string{l.Title, l.Category, l.Place, l.Code, l.Text}, l.Tags...)...)
}

// Among returns the IDs of the listings in all that q matches. Cache misses cost more than the
// comparisons, so it prefetches listings in batches, which lets the processor overlap the misses.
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

// prefetch pulls the listings' strings into the CPU cache. It must not be inlined, or the compiler
// would drop the loads because the sum is unused.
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

// Finds reports whether every word of q occurs in at least one of texts.
func (q Query) Finds(texts ...string) bool {
	if len(q.words) == 0 {
		return true
	}
	all := make([]byte, 0, 1024) // stays on the stack unless it grows
	for _, text := range texts {
		all = append(appendFold(all, text), ' ') // no query word contains a space
	}
	return !slices.ContainsFunc(q.words, func(w queryWord) bool { return !w.isIn(all, texts) })
}

// letters maps letters that Unicode does not decompose to what people type in their place.
var letters = map[rune]string{
	'ß': "ss", 'ẞ': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ħ': "h", 'ı': "i",
	'ς': "σ",
}

// Fold removes case and accents from s, for comparing user input.
func Fold(s string) string { return string(appendFold(make([]byte, 0, 64), s)) }

// lower maps ASCII letters to lower case and every other byte to itself.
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
