package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/sergi/go-diff/diffmatchpatch"

	"coop/crdt/text"
)

// Bounds on how finely texts are compared. It reads no clock, so it stops by count.
const (
	// maxDiffWork bounds the product of the two lengths compared at a time:
	// 4,000 lines or words each take a tenth of a second at worst.
	maxDiffWork = 16 << 20
	// maxSplices is how many places of a text one record changes: half of MaxOps leaves room for other fields.
	maxSplices = MaxOps / 2
	// maxPlaces is how many places of a text are changed at once, by several records.
	maxPlaces = 8 * MaxOps
)

type part = diffmatchpatch.Diff

// hunk is a place of a text where other words stand in another text.
type hunk struct {
	from, to int // bytes of the first
	text     string
}

// Diff returns the splices that turn one text into another, so that what others
// write elsewhere in it at the same time stays; nil if they are equal. Both must
// be valid UTF-8. Words and numbers are replaced as a whole. They fit one record: of
// very many places, those that are nearest to one another are replaced as one.
func Diff(field, from, to string) []Op {
	if from == "" && to != "" { // so are most
		return splices(field, from, []hunk{{text: to}})
	}
	return splices(field, from, coalesceHunks(from, hunks(from, to), maxSplices))
}

// joined returns at most so many hunks, each of which is one or several with what stands between them.
func coalesceHunks(from string, all []hunk, most int) (out []hunk) {
	if len(all) <= most {
		return all
	}
	ends := make([]int, len(all)-1) // by what stands behind them, the longest first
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
		out, begin = append(out, h), end+1
	}
	return out
}

// splices writes hunks as ops.
func splices(field, from string, all []hunk) (ops []Op) {
	at, chars := 0, 0
	for _, h := range all {
		chars += utf8.RuneCountInString(from[at:h.from])
		ops = append(ops, Splice(field, chars, utf8.RuneCountInString(from[h.from:h.to]), h.text))
		chars += utf8.RuneCountInString(h.text)
		at = h.to
	}
	return ops
}

// hunks returns where one text says other words than another, from the beginning on. Changes
// with nothing but spaces between them are one.
func hunks(from, to string) (all []hunk) {
	dmp := diffmatchpatch.New()
	dmp.DiffTimeout = 0 // no clock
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
		if h := &all[len(all)-1]; p.Type == diffmatchpatch.DiffDelete {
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

// alike returns with how many bytes two texts begin and end alike, up to where a word begins in both: most changes are
// of a few words, and to cut a long text into all of its words takes long.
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

// wordAt reports whether a word surely begins at a byte, or the text does.
func wordAt(s string, at int) bool {
	return at == 0 || (s[at-1] == ' ' || s[at-1] == '\n') && at < len(s) && s[at] > ' ' && s[at] < utf8.RuneSelf
}

func lines(s string) []string { return strings.SplitAfter(s, "\n") }

func phrases(s string) []string { return strings.SplitAfter(s, " ") }

func blank(s string) bool { return !strings.Contains(s, "\n") && strings.TrimSpace(s) == "" }

// refine compares each text that goes with the text that comes in its place, cut ever finer.
func refine(dmp *diffmatchpatch.DiffMatchPatch, parts []part, cuts []func(string) []string) []part {
	if len(cuts) == 0 {
		return parts
	}
	var out []part
	for i := 0; i < len(parts); i++ {
		if i+1 == len(parts) || parts[i].Type != diffmatchpatch.DiffDelete ||
			parts[i+1].Type != diffmatchpatch.DiffInsert {
			out = append(out, parts[i])
			continue
		}
		finer := compare(dmp, parts[i].Text, parts[i+1].Text, cuts[0])
		out = append(out, refine(dmp, finer, cuts[1:])...)
		i++
	}
	return out
}

// paired compares line by line what is too long to be compared as a whole, and has as many lines as before: so it is
// where a name is replaced throughout.
func pairLines(parts []part) (out []part) {
	for i, p := range parts {
		out = append(out, p)
		if i == 0 || parts[i-1].Type != diffmatchpatch.DiffDelete || p.Type != diffmatchpatch.DiffInsert {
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

// compare compares two texts that are cut into pieces.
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

// surrogates is the first number that cannot stand for a word, since it is no
// character.
const surrogates = 0xd800

// trim takes the words off a hunk with which both texts begin there, and those with which both end.
func (h *hunk) trim(from string) {
	was, is := text.Words(from[h.from:h.to]), text.Words(h.text)
	for len(was) > 0 && len(is) > 0 && was[0] == is[0] {
		h.from += len(was[0])
		was, is = was[1:], is[1:]
	}
	for len(was) > 0 && len(is) > 0 && back(was, 0) == back(is, 0) {
		h.to -= len(back(was, 0))
		was, is = was[:len(was)-1], is[:len(is)-1]
	}
	h.text = strings.Join(is, "")
}

func back(words []string, n int) string { return words[len(words)-1-n] }
