package document

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/text"
)

// Merge performs a three-way merge of two texts derived from base. Where both changed the same
// region, the result has theirs followed by mine, so nobody's writing is lost.
func Merge(base, mine, theirs string) string {
	a, b := hunks(base, mine), hunks(base, theirs)
	var out strings.Builder
	at := 0
	for len(a)+len(b) > 0 {
		from := first(a, b)
		to := from
		i := 0
		j := 0
		for before := -1; before < i+j; { // a hunk of one side may pull in more of the other
			before = i + j
			i = reach(a, i, from, &to)
			j = reach(b, j, from, &to)
		}
		out.WriteString(base[at:from])
		out.WriteString(mergeRegion(base[from:to], applyHunks(base, a[:i], from, to),
			applyHunks(base, b[:j], from, to), i > 0, j > 0))
		a = a[i:]
		b = b[j:]
		at = to
	}
	out.WriteString(base[at:])
	return out.String()
}

// first returns the offset of the earliest hunk in a or b.
func first(a, b []hunk) int {
	if len(b) == 0 || (len(a) > 0 && a[0].from < b[0].from) {
		return a[0].from
	}
	return b[0].from
}

// reach advances n past the hunks that overlap the region from..*to, and extends *to to cover them.
func reach(all []hunk, n, from int, to *int) int {
	for n < len(all) && (all[n].from < *to || all[n].from == from) {
		*to = max(*to, all[n].to)
		n++
	}
	return n
}

// applyHunks returns base[from:to] with the hunks applied.
func applyHunks(base string, all []hunk, from, to int) string {
	var out strings.Builder
	for _, h := range all {
		out.WriteString(base[from:h.from])
		out.WriteString(h.text)
		from = h.to
	}
	return out.String() + base[from:to]
}

// mergeRegion returns the merged text of a region. changed and changedToo say whether mine and
// theirs, respectively, changed it.
func mergeRegion(was, mine, theirs string, changed, changedToo bool) string {
	switch {
	case !changedToo || mine == theirs:
		return mine
	case !changed:
		return theirs
	}
	words := text.Words(was)
	mines := text.Words(mine)
	others := text.Words(theirs)
	end := min(commonSuffixLen(words, mines), commonSuffixLen(words, others)) // such as a space
	mine, theirs = strings.Join(mines[:len(mines)-end], ""), strings.Join(others[:len(others)-end], "")
	last, _ := utf8.DecodeLastRuneInString(theirs)
	next, _ := utf8.DecodeRuneInString(mine)
	if mine != "" && theirs != "" && !unicode.IsSpace(last) && !unicode.IsSpace(next) {
		theirs += " "
	}
	return theirs + mine + strings.Join(words[len(words)-end:], "")
}

// commonSuffixLen returns the number of trailing tokens that a and b share.
func commonSuffixLen(a, b []string) int {
	n := 0
	for n < min(len(a), len(b)) && nthFromEnd(a, n) == nthFromEnd(b, n) {
		n++
	}
	return n
}
