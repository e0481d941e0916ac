package text

import (
	"strings"
	"unicode/utf8"
)

// more stands where a text goes on that is not shown.
const ellipsis = "…"

// Begin returns how a text begins: up to so many characters, and … if it goes on. It ends where a word does, or,
// where a script writes no spaces, with a character as people see them.
func Begin(s string, most int) string {
	at := 0
	for range most {
		_, n := utf8.DecodeRuneInString(s[at:])
		at += n
	}
	if at == len(s) {
		return s
	}
	if next, _ := utf8.DecodeRuneInString(s[at:]); !space(next) {
		if blank := strings.LastIndexFunc(s[:at], space); blank >= at/2 {
			at = blank
		} else {
			at = clusterStart(s, at)
		}
	}
	return strings.TrimRightFunc(s[:at], space) + ellipsis
}

// End returns how a text ends, as Begin returns how it begins.
func End(s string, most int) string {
	at := len(s)
	for range most {
		_, n := utf8.DecodeLastRuneInString(s[:at])
		at -= n
	}
	if last, _ := utf8.DecodeLastRuneInString(s[:at]); at > 0 && !space(last) {
		if blank := strings.IndexFunc(s[at:], space); blank >= 0 && blank <= (len(s)-at)/2 {
			at += blank
		} else {
			at = clusterStart(s, at)
		}
	}
	if at == 0 {
		return s
	}
	return ellipsis + strings.TrimLeftFunc(s[at:], space)
}

// seam returns the last place in a text, up to one, where a character ends as people see them: not between a letter
// and its accent, nor within an emoji or a flag that are made of several.
func clusterStart(s string, at int) int {
	for at > 0 {
		last, n := utf8.DecodeLastRuneInString(s[:at])
		next, _ := utf8.DecodeRuneInString(s[at:])
		if !in(attachedSpans, next) && last != joiner && !(inFlag(next) && flagLetters(s[:at])%2 == 1) {
			break
		}
		at -= n
	}
	return at
}

// inFlag reports whether a character is one of the two letters that make a flag.
func inFlag(r rune) bool { return r >= 0x1f1e6 && r <= 0x1f1ff }

// flagLetters returns how many such letters end a text.
func flagLetters(s string) (n int) {
	for r, size := utf8.DecodeLastRuneInString(s); inFlag(r); r, size = utf8.DecodeLastRuneInString(s) {
		s = s[:len(s)-size]
		n++
	}
	return n
}
