package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/sergi/go-diff/diffmatchpatch"

	"coop/crdt/text"
)

// Limits on diffing. This package has no clock, so they are counts rather than timeouts.
const (
	// maxDiffWork limits the product of the token counts in one comparison. Two texts of 4,000
	// lines or words take at most 0.1 s.
	maxDiffWork = 16 << 20
	// maxSplices is the number of splices in one record. Half of MaxOps leaves room for other
	// fields.
	maxSplices = MaxOps / 2
	// maxPlaces is the number of splices in one rewrite, which may span several records.
	maxPlaces = 8 * MaxOps
)

type part = diffmatchpatch.Diff

// hunk replaces a range of the old text with new text.
type hunk struct {
	from, to int // byte offsets in the old text
	text     string
}

// Diff returns the splices that turn the text from into to, or nil if they are equal. Both must be
// valid UTF-8.
//
// Unchanged text is left alone, so that concurrent edits to it survive. Words and numbers are
// replaced whole. If there are too many changes for one record, the closest ones are combined.
func Diff(field, from, to string) []Op {
	if from == "" && to != "" { // the common case
		return splices(field, from, []hunk{{text: to}})
	}
	return splices(field, from, coalesceHunks(from, hunks(from, to), maxSplices))
}

// coalesceHunks reduces all to at most most hunks, by merging across the smallest gaps.
func coalesceHunks(from string, all []hunk, most int) (out []hunk) {
	if len(all) <= most {
		return all
	}
	ends := make([]int, len(all)-1) // hunk indexes, sorted by the gap that follows, largest first
	for i := range ends {
		ends[i] = i
	}
	slices.SortStableFunc(ends, func(a, b int) int { return all[b+1].from - all[b].to - all[a+1].from + all[a].to })
	ends = append(ends[:most-1], len(all)-1)
	slices.Sort(ends)
	begin := 0
	for _, end := range ends {
		h := hunk{from: all[begin].from, to: all[end].to}
		h.text = applyHunks(from, all[begin:end+1], h.from, h.to)
		out = append(out, h)
		begin = end + 1
	}
	return out
}

// splices converts hunks to ops.
func splices(field, from string, all []hunk) (ops []Op) {
	at := 0
	chars := 0
	for _, h := range all {
		chars += utf8.RuneCountInString(from[at:h.from])
		ops = append(ops, Splice(field, chars, utf8.RuneCountInString(from[h.from:h.to]), h.text))
		chars += utf8.RuneCountInString(h.text)
		at = h.to
	}
	return ops
}

// hunks returns the word-level differences between two texts in order. Changes separated only by
// spaces form one hunk.
func hunks(from, to string) (all []hunk) {
	dmp := diffmatchpatch.New()
	dmp.DiffTimeout = 0 // a timeout would make the result depend on the clock
	at, end := commonAffixes(from, to)
	whole := []part{
		{Type: diffmatchpatch.DiffDelete, Text: from[at : len(from)-end]},
		{Type: diffmatchpatch.DiffInsert, Text: to[at : len(to)-end]},
	}
	byLine := pairLines(refine(dmp, whole, []func(string) []string{lines}))
	for _, p := range refine(dmp, byLine, []func(string) []string{phrases, text.Words}) {
		if p.Type == diffmatchpatch.DiffEqual {
			at += len(p.Text)
			continue
		}
		if last := len(all) - 1; last < 0 || !blank(from[all[last].to:at]) {
			all = append(all, hunk{from: at, to: at})
		} else {
			all[last].text += from[all[last].to:at]
			all[last].to = at
		}
		h := &all[len(all)-1]
		if p.Type == diffmatchpatch.DiffDelete {
			at += len(p.Text)
			h.to = at
		} else {
			h.text += p.Text
		}
	}
	for i := range all {
		all[i].trim(from)
	}
	return slices.DeleteFunc(all, func(h hunk) bool { return h.from == h.to && h.text == "" })
}

// commonAffixes returns the lengths in bytes of the common prefix and suffix of a and b, cut at
// word boundaries. Most edits change a few words, and tokenizing all of a long text is slow.
func commonAffixes(a, b string) (begin, end int) {
	for begin < min(len(a), len(b)) && a[begin] == b[begin] {
		begin++
	}
	for !wordAt(a, begin) || !wordAt(b, begin) {
		begin--
	}
	for end < min(len(a), len(b))-begin && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	for end > 0 && (!wordAt(a, len(a)-end) || !wordAt(b, len(b)-end)) {
		end--
	}
	return begin, end
}

// wordAt reports whether at is the start of s or certainly the start of a word.
func wordAt(s string, at int) bool {
	if at == 0 {
		return true
	}
	followsSpace := s[at-1] == ' ' || s[at-1] == '\n'
	isVisibleASCII := at < len(s) && s[at] > ' ' && s[at] < utf8.RuneSelf
	return followsSpace && isVisibleASCII
}

func lines(s string) []string { return strings.SplitAfter(s, "\n") }

func phrases(s string) []string { return strings.SplitAfter(s, " ") }

func blank(s string) bool { return !strings.Contains(s, "\n") && strings.TrimSpace(s) == "" }

// refine diffs each deletion against the insertion that follows it, using each tokenizer of cuts in
// turn.
func refine(dmp *diffmatchpatch.DiffMatchPatch, parts []part, cuts []func(string) []string) []part {
	if len(cuts) == 0 {
		return parts
	}
	var out []part
	for i := 0; i < len(parts); i++ {
		if i+1 == len(parts) || !isReplacement(parts[i], parts[i+1]) {
			out = append(out, parts[i])
			continue
		}
		finer := compare(dmp, parts[i].Text, parts[i+1].Text, cuts[0])
		out = append(out, refine(dmp, finer, cuts[1:])...)
		i++
	}
	return out
}

// isReplacement reports whether two adjacent parts are a deletion and an insertion.
func isReplacement(first, second part) bool {
	return first.Type == diffmatchpatch.DiffDelete && second.Type == diffmatchpatch.DiffInsert
}

// pairLines splits a replacement that is too large to diff into line-by-line replacements, if both
// sides have the same number of lines. That happens when a name is replaced throughout a text.
func pairLines(parts []part) (out []part) {
	for i, p := range parts {
		out = append(out, p)
		if i == 0 || !isReplacement(parts[i-1], p) {
			continue
		}
		was, is := lines(parts[i-1].Text), lines(p.Text)
		if len(was) != len(is) || len(phrases(parts[i-1].Text))*len(phrases(p.Text)) <= maxDiffWork {
			continue
		}
		out = out[:len(out)-2]
		for n := range was {
			out = append(out, part{Type: diffmatchpatch.DiffDelete, Text: was[n]},
				part{Type: diffmatchpatch.DiffInsert, Text: is[n]})
		}
	}
	return out
}

// compare diffs two texts token by token. If they are too large, it returns one replacement.
func compare(dmp *diffmatchpatch.DiffMatchPatch, from, to string, cut func(string) []string) []part {
	var words []string
	number := map[string]rune{}
	numbers := func(s string) (runes []rune) {
		for _, w := range cut(s) {
			n, ok := number[w]
			if !ok {
				n = rune(len(words))
				number[w] = n
				words = append(words, w)
			}
			runes = append(runes, n)
		}
		return runes
	}
	a, b := numbers(from), numbers(to)
	if len(a)*len(b) > maxDiffWork || len(words) > surrogates {
		return []part{{Type: diffmatchpatch.DiffDelete, Text: from}, {Type: diffmatchpatch.DiffInsert, Text: to}}
	}
	parts := dmp.DiffMainRunes(a, b, false)
	for i := range parts {
		var text strings.Builder
		for _, n := range parts[i].Text {
			text.WriteString(words[n])
		}
		parts[i].Text = text.String()
	}
	return slices.DeleteFunc(parts, func(p part) bool { return p.Text == "" })
}

// surrogates is the first code point that is not a valid character. Tokens are diffed as runes, so
// it limits the number of distinct tokens.
const surrogates = 0xd800

// trim removes the leading and trailing words that h does not change.
func (h *hunk) trim(from string) {
	was, is := text.Words(from[h.from:h.to]), text.Words(h.text)
	for len(was) > 0 && len(is) > 0 && was[0] == is[0] {
		h.from += len(was[0])
		was, is = was[1:], is[1:]
	}
	for len(was) > 0 && len(is) > 0 && nthFromEnd(was, 0) == nthFromEnd(is, 0) {
		h.to -= len(nthFromEnd(was, 0))
		was, is = was[:len(was)-1], is[:len(is)-1]
	}
	h.text = strings.Join(is, "")
}

func nthFromEnd(words []string, n int) string { return words[len(words)-1-n] }
