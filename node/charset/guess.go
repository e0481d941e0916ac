package charset

import (
	"bytes"
	"math"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/lazy"
)

// maxEvidence is the number of bytes, in words with a byte outside ASCII, on which a guess is based.
const maxEvidence = 16 << 10

// guess returns the code page in which data reads most like ordinary text.
func guess(data []byte) (codec, Confidence) {
	var evidence []byte
	seen := map[string]bool{}
	for _, word := range splitWords(data) {
		if !seen[string(word)] && len(evidence) < maxEvidence {
			seen[string(word)] = true
			evidence = append(append(evidence, word[:min(len(word), 256)]...), ' ')
		}
	}
	best := pages[0]
	lowest := math.MaxInt
	confidence := Unsure
	for i, p := range pages {
		text, err := p.encoding.NewDecoder().String(string(evidence))
		if err != nil || p.alphabets == nil || strings.ContainsFunc(text, isLost) {
			continue
		}
		odd := countOddities(text)
		if cost := 2*odd + countForeign(text, p.alphabets); cost < lowest {
			best = p
			lowest = cost
			confidence = Unsure
			if i == 0 && odd == 0 && countForeign(text, []string{strings.Join(western, "")}) == 0 {
				confidence = Likely
			}
		}
	}
	return best.codec, confidence
}

// splitWords returns the first words of data that contain a byte outside ASCII.
func splitWords(data []byte) (words [][]byte) {
	start, high := 0, false
	for i, b := range append(bytes.Clone(data), ' ') {
		switch {
		case b >= utf8.RuneSelf:
			high = true
		case !unicode.IsLetter(rune(b)):
			if high && len(words) < maxEvidence {
				words = append(words, data[start:i])
			}
			start, high = i+1, false
		}
	}
	return words
}

// Symbols that ordinary text has: within a word, at its start, at its end, and on their own.
const (
	innerSymbols    = "’´–—·\u00a0\u00ad×®°"
	leadingSymbols  = innerSymbols + "€£„“‘«»¿¡µ½¼¾•§"
	trailingSymbols = innerSymbols + "€£“”‘«»²³™©ºª…"
	loneSymbols     = leadingSymbols + trailingSymbols + "¥¢±÷‰№"
)

// The bytes for í, ñ and ó on a Macintosh are an apostrophe and dashes on Windows. These join letters only in an
// elision, a contraction, a range, or between whole words.
var (
	joined    = lazy.Regexp(`\pL[’–—]\pL`)
	usualJoin = lazy.Regexp(`(^\PL*\pL|qu|ll|un)’|’(s|t|d|m|n|ll|re|ve|S)\b|[–—]\p{Lu}|\pL{3}[–—]\pL{3}`)
)

// countOddities counts the places where text looks like a wrong guess: a symbol or a capital inside a word, two
// scripts in one word, or a run of accented letters.
func countOddities(text string) (n int) {
	for word := range strings.FieldsSeq(text) {
		if joined().MatchString(word) && !usualJoin().MatchString(word) {
			n++
		}
	}
	runes := []rune("  " + text + " ")
	for i, r := range runes {
		if r < utf8.RuneSelf {
			continue
		}
		before, after := runes[i-1], runes[i+1]
		var odd bool
		switch {
		case !isLetter(r):
			odd = !strings.ContainsRune(symbolsBetween(before, after), r)
		case isLetter(before) && isLatin(before) != isLatin(r), isLetter(after) && isLatin(after) != isLatin(r):
			odd = true
		case unicode.IsUpper(r):
			odd = unicode.IsLower(before) || (isLetter(before) && unicode.IsLower(after) && after != 'ß')
		}
		if odd || (isAccented(r) && isAccented(before) && isAccented(runes[i-2])) {
			n++
		}
	}
	return n
}

// symbolsBetween returns the symbols that are usual between two characters.
func symbolsBetween(before, after rune) string {
	switch {
	case isLetter(before) && isLetter(after):
		return innerSymbols
	case isLetter(before):
		return trailingSymbols
	case isLetter(after):
		return leadingSymbols
	}
	return loneSymbols
}

// isLetter is [unicode.IsLetter] without the letters that are used as signs.
func isLetter(r rune) bool   { return unicode.IsLetter(r) && !strings.ContainsRune("µºªˆƒ", r) }
func isLatin(r rune) bool    { return unicode.Is(unicode.Latin, r) }
func isAccented(r rune) bool { return r >= utf8.RuneSelf && isLetter(r) && isLatin(r) }

// countForeign counts the letters of text that the best-fitting alphabet lacks.
func countForeign(text string, alphabets []string) int {
	fewest := math.MaxInt
	for _, alphabet := range alphabets {
		n := 0
		for _, r := range text {
			// Ø is also the sign for a diameter.
			if r >= utf8.RuneSelf && r != 'Ø' && isLetter(r) && !strings.ContainsRune(alphabet, unicode.ToLower(r)) {
				n++
			}
		}
		fewest = min(fewest, n)
	}
	return fewest
}
