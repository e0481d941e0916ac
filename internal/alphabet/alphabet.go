// Package alphabet sorts names and titles for people. The order depends on the Unicode version, so no rule may use it.
package alphabet

import (
	"cmp"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

// collators holds idle collators, since each serves one goroutine at a time.
var collators = sync.Pool{New: func() any { return collate.New(language.Und, collate.Numeric) }}

// Compare puts "Éric" next to "Eric", and 9 before 10. It returns 0 only for equal strings.
func Compare(a, b string) int {
	at := sameWords(a, b)
	if order := plainOrder(a[at:], b[at:]); order != 0 || a == b {
		return order
	}
	c := collators.Get().(*collate.Collator)
	defer collators.Put(c)
	return cmp.Or(c.CompareString(a[at:], b[at:]), strings.Compare(a, b))
}

// sameWords returns the length of the words with which both begin. Many titles of a price list differ
// only at the end, and collating the common part is slow.
func sameWords(a, b string) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return strings.LastIndexByte(a[:n], ' ') + 1
}

// plainOrder compares texts that first differ in a letter from a to z, or in a number; 0: they differ otherwise.
// It says what the collator would, in far less time.
func plainOrder(a, b string) int {
	for i := range min(len(a), len(b)) {
		x, y := a[i]|0x20, b[i]|0x20 // letters in lower case
		if min(x, y) < 'a' || max(x, y) > 'z' {
			if n, m := leadingNumber(a[i:]), leadingNumber(b[i:]); n != "" && m != "" {
				return cmp.Or(len(n)-len(m), strings.Compare(n, m))
			}
			break
		}
		if x != y {
			return cmp.Compare(x, y)
		}
	}
	return 0
}

// leadingNumber returns the digits with which a text begins; "" where the first is 0, or those of another script may
// follow.
func leadingNumber(s string) string {
	n := 0
	for n < len(s) && '0' <= s[n] && s[n] <= '9' {
		n++
	}
	if s[0] == '0' || (n < len(s) && s[n] >= utf8.RuneSelf) {
		return ""
	}
	return s[:n]
}
