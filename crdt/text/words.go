package text

import (
	"strings"
	"unicode/utf8"
)

// connectors are punctuation that can occur inside a word, number, date or address. At the end of a
// word they belong to the sentence instead.
const connectors = ".,:;'’-‐‑–/\\@_&=?#+~٫٬"

// signs are part of the number that follows them.
const signs = "+-−±"

// Words splits s into the tokens that people edit as a whole: words, signed numbers, dates,
// addresses and emoji. Each run of spaces and each other character is a token too, so the tokens
// concatenate to s.
//
// In scripts without spaces, finding words would need a dictionary, so a token extends to the next
// punctuation mark.
func Words(s string) (words []string) {
	for s != "" {
		n := wordLen(s)
		words = append(words, s[:n])
		s = s[n:]
	}
	return words
}

// wordLen returns the length of the first token of s in bytes.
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

// restLen returns the number of bytes of s that continue a word. Connectors count only if more of
// the word follows them.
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

// maxConnectors is the maximum number of consecutive connectors in a word, enough for the "://" of
// a URL.
const maxConnectors = 3

func digitAt(s string) bool { return s != "" && s[0] >= '0' && s[0] <= '9' }

func inWord(r rune) bool {
	if r < 0x80 {
		return (r >= '0' && r <= '9') || (r >= 'a' && r <= 'z') || (r >= 'A' && r <= 'Z') || r == '$' || r == '%'
	}
	return in(wordSpans, r)
}
