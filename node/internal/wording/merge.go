package wording

import (
	"cmp"
	"slices"
	"strings"
)

// maxMergedParagraphs bounds the work of comparing two texts. In longer ones, all changes conflict.
const maxMergedParagraphs = 500

// A paragraphEdit replaces the paragraphs from up to, but not including, to.
type paragraphEdit struct {
	from, to int
	with     []string
}

// MergeParagraphs applies the changes from base to proposed to the current text. It fails if both change one
// paragraph in different ways. Each line is a paragraph, so that the entries of a list can be amended separately.
func MergeParagraphs(base, current, proposed string) (merged string, ok bool) {
	if current == base {
		return proposed, true
	}
	split := func(s string) []string { return strings.Split(strings.TrimRight(s, "\n"), "\n") }
	old := split(base)
	edits := slices.Concat(diffParagraphs(old, split(current)), diffParagraphs(old, split(proposed)))
	slices.SortStableFunc(edits, func(a, b paragraphEdit) int { return cmp.Or(a.from-b.from, a.to-b.to) })
	edits = slices.CompactFunc(edits, func(a, b paragraphEdit) bool {
		return a.from == b.from && a.to == b.to && slices.Equal(a.with, b.with)
	})
	var out []string
	next := 0
	for _, e := range edits {
		if e.from < next {
			return "", false
		}
		out, next = append(append(out, old[next:e.from]...), e.with...), e.to
	}
	return strings.Join(append(out, old[next:]...), "\n"), true
}

// diffParagraphs returns the edits that turn a into b, around a longest common subsequence.
func diffParagraphs(a, b []string) (edits []paragraphEdit) {
	if max(len(a), len(b)) > maxMergedParagraphs {
		return []paragraphEdit{{0, len(a), b}}
	}
	width := len(b) + 1
	common := make([]uint16, (len(a)+1)*width) // its length for each pair of suffixes
	for i := range slices.Backward(a) {
		for j := range slices.Backward(b) {
			at := i*width + j
			if a[i] == b[j] {
				common[at] = common[at+width+1] + 1
			} else {
				common[at] = max(common[at+width], common[at+1])
			}
		}
	}
	for i, j := 0, 0; i <= len(a); i, j = i+1, j+1 {
		from, start := i, j
		for i < len(a) && j < len(b) && a[i] != b[j] {
			if at := i*width + j; common[at+width] >= common[at+1] {
				i++
			} else {
				j++
			}
		}
		if i == len(a) || j == len(b) {
			i, j = len(a), len(b)
		}
		if i > from || j > start {
			edits = append(edits, paragraphEdit{from, i, b[start:j]})
		}
	}
	return edits
}
