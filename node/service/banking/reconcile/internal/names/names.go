// Package names compares what a bank writes with the names in the books. There is one comparison, whose result is a
// [Fit]. [Compare] applies it to two names, and an [Index] to a text and many names.
package names

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Fit says how much of a name a text has. The order of the words does not matter.
type Fit int

// The fits, weakest first.
const (
	Unrelated Fit = iota
	Initial       // only the initial of a name of one word, as "B JONES" for Ben
	Shared        // a word, as "JOSE LUIS GARCIA" for María José Núñez
	Partial       // several words together, or one word and nothing else, as "MARIA NUNEZ" or "NUNEZ"
	Lone          // a name of one word among other words, as "DAIRY INSURANCE" for Dairy
	Loose         // every word, but with initials, a cut end or middle names, as "M J NUNEZ"
	Whole         // every word together among other words, as "WAGES MARIA JOSE NUNEZ MAY"
	Same          // every word and nothing else, apart from a legal form
)

const (
	maxNameWords = 64 // of which a comparison keeps track
	maxSkipped   = 2  // words between those of a name
	shortestCut  = 3  // bytes that must remain of a word at the end of a text
)

// A run is a stretch of a text that has words of a name.
type run struct {
	exact       int // words that are written as in the name
	first, last int // their positions in the text
	inOrder     int // those of them that follow the same word as in the name
	full        int // those of them that are more than a letter
	short       int // words that are abbreviated
	skipped     int // other words in between
	foreign     int // those of them that are more than a letter
	fit         Fit
}

func (r run) grade(nameLen, textLen int) Fit {
	found := r.exact + r.short
	switch complete := found == nameLen; {
	case r.exact == nameLen && r.exact == textLen:
		return Same
	case r.exact == nameLen && nameLen == 1:
		return Lone
	case r.exact == nameLen && r.skipped == 0:
		return Whole
	case r.full == 0 && nameLen == 1:
		return Initial
	case r.full == 0:
		return Unrelated
	case complete && (r.foreign == 0 || r.short == 0):
		return Loose
	case r.skipped == 0 && (r.full > 1 || found > 2 || found == textLen):
		return Partial
	}
	return Shared
}

func (r run) compare(o run) int { return cmp.Or(cmp.Compare(r.fit, o.fit), r.exact-o.exact) }

func isInitial(word string) bool {
	r, size := utf8.DecodeRuneInString(word)
	return size == len(word) && unicode.IsLetter(r)
}

// findWord returns the index of the unused word of a name that a written word stands for, or -1.
func findWord(name []string, used uint64, written string, mayBeCut bool) (at int, exact bool) {
	at = -1
	for i, word := range name[:min(len(name), maxNameWords)] {
		switch {
		case used&(1<<i) != 0 || word[0] != written[0]:
		case word == written:
			return i, true
		case at >= 0:
		case strings.HasPrefix(word, written) && (isInitial(written) || mayBeCut),
			strings.HasPrefix(written, word) && isInitial(word):
			at = i
		}
	}
	return at, false
}

// bestRun returns the stretch of a text that fits a name best.
func bestRun(name, text []string) (best run) {
	for first := range text {
		r := run{}
		used := uint64(0)
		previous := -1
		for i := first; i < len(text) && r.skipped <= maxSkipped; i++ {
			word := text[i]
			mayBeCut := i == len(text)-1 && len(word) >= shortestCut && !hasDigit(word)
			at, exact := findWord(name, used, word, mayBeCut)
			if at < 0 && i == first {
				break
			}
			letters := 0
			if len(word) > 1 {
				letters = 1
			}
			switch {
			case at < 0:
				r.skipped, r.foreign = r.skipped+1, r.foreign+letters
				continue
			case exact:
				if r.exact == 0 {
					r.first = i
				} else if at == previous+1 {
					r.inOrder++
				}
				r.exact++
				r.full = r.full + letters
				r.last = i
			default:
				r.short++
			}
			used, previous, r.fit = used|1<<at, at, r.grade(len(name), len(text))
			if r.compare(best) > 0 {
				best = r
			}
		}
	}
	return best
}

func hasDigit(word string) bool { return strings.ContainsFunc(word, unicode.IsDigit) }

// Compare returns how well either of two texts has the other as a name.
func Compare(a, b string) (fit Fit) {
	first, second := Words(a), Words(b)
	if len(first) > 0 && slices.Equal(first, second) {
		return Same
	}
	for _, name := range spellings(a, first) {
		fit = max(fit, bestRun(name, second).fit)
	}
	for _, name := range spellings(b, second) {
		fit = max(fit, bestRun(name, first).fit)
	}
	return fit
}
