package text

import (
	"strings"
	"unicode/utf8"
)

// joints are what stands inside of words, numbers, dates and addresses. At their ends it
// belongs to the sentence.
const connectors = ".,:;'’-‐‑–/\\@_&=?#+~٫٬"

// signs belong to the number behind them.
const signs = "+-−±"

// Words cuts a text into what people change as a whole: words, numbers with all their
// signs, dates, addresses, emoji; and between them spaces, and each other character alone.
// Where a script writes no spaces it takes a dictionary to tell words apart, and all up to
// the next punctuation mark is one. Together they are the text.
func Words(s string) (words []string) {
	for s != "" {
		n := wordLen(s)
		words = append(words, s[:n])
		s = s[n:]
	}
	return words
}

// wordLen returns how many bytes the first word of a text has.
func wordLen(s string) int {
	first, n := utf8.DecodeRuneInString(s)
	switch {
	case inWord(first), strings.ContainsRune(signs, first) && digitAt(s[n:]):
		return n + restLen(s[n:])
	case first != '\n' && space(first):
		return len(s) - len(strings.TrimLeftFunc(s, func(r rune) bool { return r != '\n' && space(r) }))
	}
	for {
		r, size := utf8.DecodeRuneInString(s[n:])
		if size == 0 || !in(attachedSpans, r) {
			return n
		}
		n += size
	}
}

// restLen returns how far a word goes on. Joints belong to it if there is more of it behind them.
func restLen(s string) (n int) {
	for at, joint := 0, 0; at < len(s); {
		r, size := utf8.DecodeRuneInString(s[at:])
		at += size
		switch {
		case inWord(r):
			n, joint = at, 0
		case strings.ContainsRune(connectors, r) && joint < maxConnectors:
			joint++
		default:
			return n
		}
	}
	return n
}

// maxJoint is how many joints may stand together in a word: as many as in an address.
const maxConnectors = 3

func digitAt(s string) bool { return s != "" && s[0] >= '0' && s[0] <= '9' }

func inWord(r rune) bool {
	if r < 0x80 {
		return r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r == '$' || r == '%'
	}
	return in(wordSpans, r)
}
