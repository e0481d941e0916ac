package text

import (
	"strings"
	"unicode/utf8"
)

// ellipsis marks omitted text.
const ellipsis = "…"

// Begin returns up to most leading characters of s, followed by an ellipsis if s is longer. It cuts
// at a word boundary or, if there is none nearby, between user-perceived characters.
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

// End is like [Begin], but returns the end of s.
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

// clusterStart returns the last offset up to at that is between user-perceived characters. It never
// separates a letter from its accent, or the parts of an emoji or flag.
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

// inFlag reports whether r is a regional indicator. Two of them make a flag.
func inFlag(r rune) bool { return r >= 0x1f1e6 && r <= 0x1f1ff }

// flagLetters returns the number of regional indicators at the end of s.
func flagLetters(s string) (n int) {
	for r, size := utf8.DecodeLastRuneInString(s); inFlag(r); r, size = utf8.DecodeLastRuneInString(s) {
		s = s[:len(s)-size]
		n++
	}
	return n
}
