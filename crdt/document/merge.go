package document

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/text"
)

// Merge returns a text with what two people made of it apart. What one of them changed is changed. Where
// both changed the same place, what theirs and what mine says there stand one after the other, so that
// nothing is lost that somebody wrote.
func Merge(base, mine, theirs string) string {
	a, b := hunks(base, mine), hunks(base, theirs)
	var out strings.Builder
	at := 0
	for len(a)+len(b) > 0 {
		from := first(a, b)
		to, i, j := from, 0, 0
		for before := -1; before < i+j; { // each may draw in one of the other
			before = i + j
			i = reach(a, i, from, &to)
			j = reach(b, j, from, &to)
		}
		out.WriteString(base[at:from])
		out.WriteString(mergeRegion(base[from:to], applyHunks(base, a[:i], from, to), applyHunks(base, b[:j], from, to), i > 0, j > 0))
		a, b, at = a[i:], b[j:], to
	}
	out.WriteString(base[at:])
	return out.String()
}

// first is where the next place begins that one of two changed.
func first(a, b []hunk) int {
	if len(b) == 0 || len(a) > 0 && a[0].from < b[0].from {
		return a[0].from
	}
	return b[0].from
}

// reach returns how many of some hunks belong to a place, which grows by them.
func reach(all []hunk, n, from int, to *int) int {
	for n < len(all) && (all[n].from < *to || all[n].from == from) {
		*to = max(*to, all[n].to)
		n++
	}
	return n
}

// said is what a place of a text says after some hunks.
func applyHunks(base string, all []hunk, from, to int) string {
	var out strings.Builder
	for _, h := range all {
		out.WriteString(base[from:h.from])
		out.WriteString(h.text)
		from = h.to
	}
	return out.String() + base[from:to]
}

// both is what a place says that one of two people changed, or both.
func mergeRegion(was, mine, theirs string, changed, changedToo bool) string {
	switch {
	case !changedToo || mine == theirs:
		return mine
	case !changed:
		return theirs
	}
	words, mines, others := text.Words(was), text.Words(mine), text.Words(theirs)
	end := 0 // of the words with which all three end, such as the space behind them
	for end < min(len(words), len(mines), len(others)) && back(words, end) == back(mines, end) &&
		back(words, end) == back(others, end) {
		end++
	}
	mine, theirs = strings.Join(mines[:len(mines)-end], ""), strings.Join(others[:len(others)-end], "")
	last, _ := utf8.DecodeLastRuneInString(theirs)
	next, _ := utf8.DecodeRuneInString(mine)
	if mine != "" && theirs != "" && !unicode.IsSpace(last) && !unicode.IsSpace(next) {
		theirs += " "
	}
	return theirs + mine + strings.Join(words[len(words)-end:], "")
}
