package listing

import (
	"bytes"
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"coop/crdt/lazy"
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
	spelled []byte // see [spellOut]; nil if it equals folded
}

var (
	apostrophes = strings.NewReplacer("’", "'", "‘", "'", "ʼ", "'", "´", "'", "`", "'")
	umlauts     = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ø", "oe")
)

// spellOut is [Fold] with umlauts spelled with an e, and with plain apostrophes.
func spellOut(s string) string {
	return string(appendDecomposed(nil, umlauts.Replace(apostrophes.Replace(strings.ToLower(norm.NFC.String(s))))))
}

// latinEnd is the first code point after Latin Extended-A. None below it combines with the one before.
const latinEnd = 0x180

// latinForm holds the results of [Fold] and [spellOut] for one letter.
type latinForm struct{ folded, spelled string }

// latinForms spares a search of European text the cost of normalizing it.
var latinForms = lazy.Value(func() []latinForm {
	all := make([]latinForm, latinEnd)
	for r := range rune(latinEnd) {
		all[r] = latinForm{string(appendDecomposed(nil, string(r))), spellOut(string(r))}
	}
	return all
})

// appendSpelledOut appends the result of [spellOut].
func appendSpelledOut(b []byte, s string) []byte {
	start, forms := len(b), latinForms()
	for _, r := range s {
		if r >= latinEnd {
			return append(b[:start], spellOut(s)...)
		}
		b = append(b, forms[r].spelled...)
	}
	return b
}

// hasOtherSpelling reports whether [spellOut] and [Fold] can differ for s. U+0308 is the combining diaeresis.
func hasOtherSpelling(s string) bool {
	for _, r := range s {
		if r == '`' || (r >= utf8.RuneSelf && strings.ContainsRune("äöüøÄÖÜØ\u0308’‘ʼ´", r)) {
			return true
		}
	}
	return false
}

// appendSearchText appends the form of texts in which queries look for their words: each text folded, followed by
// those of its words that have another spelling, spelled out.
func appendSearchText(b []byte, texts []string) []byte {
	for _, text := range texts {
		b = append(appendFold(b, text), ' ') // no query word contains a space
		if !hasOtherSpelling(text) {
			continue
		}
		for word := range strings.FieldsSeq(text) {
			if hasOtherSpelling(word) {
				b = append(appendSpelledOut(b, word), ' ')
			}
		}
	}
	return b
}

// isIn reports whether every word of q occurs in the result of [appendSearchText].
func (q Query) isIn(text []byte) bool {
	for _, w := range q.words {
		if !bytes.Contains(text, w.folded) && (w.spelled == nil || !bytes.Contains(text, w.spelled)) {
			return false
		}
	}
	return true
}

// hasCategory reports whether q admits listings of a category.
func (q Query) hasCategory(category string) bool {
	return q.category == "" || q.category == Fold(category)
}

// searched returns the fields in which a query looks for its words.
func (l *Listing) searched() []string {
	return append([]string{l.Title, l.Category, l.Place, l.Code, l.Text}, l.Tags...)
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
			w := queryWord{folded: []byte(strings.TrimFunc(folded[i], unicode.IsPunct))}
			if other := strings.TrimFunc(spelled[i], unicode.IsPunct); other != string(w.folded) && other != "" {
				w.spelled = []byte(other)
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
	return q.hasCategory(l.Category) && (len(q.words) == 0 || q.Finds(l.searched()...))
}

// Among returns the IDs of the listings in all that q matches. [Index.Search] is much faster.
func (q Query) Among(all iter.Seq2[record.ID, Listing]) map[record.ID]bool {
	found := map[record.ID]bool{}
	for _, l := range all {
		if q.Match(l) {
			found[l.ID] = true
		}
	}
	return found
}

// Finds reports whether every word of q occurs in at least one of texts.
func (q Query) Finds(texts ...string) bool {
	return len(q.words) == 0 || q.isIn(appendSearchText(make([]byte, 0, 1024), texts))
}

// SearchText returns texts in the form that [Query.FindsIn] reads, for a caller that searches them many times.
func SearchText(texts ...string) []byte { return appendSearchText(nil, texts) }

// FindsIn is like [Query.Finds], for a result of [SearchText].
func (q Query) FindsIn(text []byte) bool { return q.isIn(text) }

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
		all[c] = byte(c)
		if 'A' <= c && c <= 'Z' {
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
			return appendLatin(b[:len(b)-len(s)+i], s[i:])
		}
		plain[i] = lower[c]
	}
	return b
}

// appendLatin is [appendDecomposed], but faster for as long as s has Latin letters.
func appendLatin(b []byte, s string) []byte {
	for i, r := range s {
		switch {
		case r < utf8.RuneSelf:
			b = append(b, lower[r])
		case r < latinEnd:
			b = append(b, latinForms()[r].folded...)
		default:
			return appendDecomposed(b, s[i:])
		}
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
		} else if !isAccent(r) {
			b = utf8.AppendRune(b, r)
		}
	}
	return b
}

// isAccent reports whether r is a mark that people often leave out. The vowel, nasal and tone signs of scripts such as
// Devanagari and Thai make another word, and so do the voicing marks of kana.
func isAccent(r rune) bool {
	const voiced, semiVoiced = 0x3099, 0x309a
	return unicode.Is(unicode.Mn, r) && r != voiced && r != semiVoiced &&
		unicode.In(r, unicode.Inherited, unicode.Cyrillic, unicode.Hebrew, unicode.Arabic, unicode.Syriac)
}
