package document

import (
	"slices"
	"strings"
	"unicode"

	"coop/crdt/text"
)

// This file finds the regions of a text in which concurrent edits conflict. For how they are shown, see apart.go.

// places returns the conflicting regions in text order, working line by line if the whole text
// exceeds the budget.
func (v *conflictFinder) places() []region {
	all, ok := v.find()
	if ok {
		return all
	}
	for from := 0; from < len(v.pieces); {
		to := v.lineEnd(from)
		line := conflictFinder{r: v.r, in: v.in, pieces: v.pieces[from:to], versions: v.versions}
		if to-from < len(v.pieces) {
			line.maxWork = maxLineWork + maxLineEach*(to-from)
		}
		places, ok := line.find()
		if !ok {
			places = line.add(nil, region{from: 0, to: to - from})
		}
		for _, p := range places {
			all = append(all, region{from: from + p.from, to: from + p.to, by: p.by})
		}
		from = to + 1
	}
	return all
}

// lineEnd returns the index of the first visible line break at or after from, or len(v.pieces).
func (v *conflictFinder) lineEnd(from int) int {
	for i, of := range v.pieces[from:] {
		if of.shown && strings.HasPrefix(of.text, "\n") {
			return from + i
		}
	}
	return len(v.pieces)
}

// find returns the conflicting regions, or false if it exceeds the budget. Each detector is given a
// piece's index and the index of the visible piece before it.
func (v *conflictFinder) find() (all []region, ok bool) {
	before := -1 // index of the last visible piece
	for i, of := range v.pieces {
		for _, find := range []func(before, i int) (region, bool){
			v.findMixedWord, v.findDoubleDelete, v.findInsertInDeleted, v.findSplitQuantity, v.findDuplicateInsert,
		} {
			if p, found := find(before, i); found && !within(all, p) {
				all = v.add(all, v.expand(p))
			}
		}
		if of.shown {
			before = i
		}
		if v.work > v.maxWork {
			return nil, false
		}
	}
	return v.withNumbers(all)
}

// withNumbers merges found with the regions in which the merge produced a number that nobody wrote.
func (v *conflictFinder) withNumbers(found []region) (all []region, ok bool) {
	for i := range v.pieces {
		if len(found) > 0 && found[0].from == i {
			all = v.add(all, found[0])
			found = found[1:]
		}
		if !v.pieces[i].first || within(all, v.wordAt(i)) {
			continue
		}
		if p, wrong := v.findSplicedNumber(v.wordAt(i)); wrong {
			all = v.add(all, v.expand(p))
		}
		if v.work > v.maxWork {
			return nil, false
		}
	}
	return all, true
}

// within reports whether the last region of all contains p.
func within(all []region, p region) bool {
	last := len(all) - 1
	return last >= 0 && all[last].from <= p.from && p.to <= all[last].to
}

// add appends p to all, merging it with regions that it overlaps. If the result has been resolved
// by a later edit, all is returned unchanged.
func (v *conflictFinder) add(all []region, p region) []region {
	kept := len(all)
	for ; kept > 0 && all[kept-1].to > p.from; kept-- {
		p.from, p.to = min(p.from, all[kept-1].from), max(p.to, all[kept-1].to)
	}
	p.by = v.latestEdits(v.pieces[p.from:p.to])
	if len(p.by) < 2 {
		return all
	}
	return append(all[:kept], p)
}

// latestEdits returns up to [maxSides] of the edits that inserted or deleted pieces, omitting any
// that another of them had seen.
func (v *conflictFinder) latestEdits(pieces []piece) (last []int32) {
	v.work += len(pieces)
	var by []int32
	for _, p := range pieces {
		by = append(append(by, p.by), p.deletedBy...)
	}
	slices.Sort(by)
	by = slices.Compact(by)
	slices.SortFunc(by, v.r.g.compare)      // the same order on every node
	for _, e := range slices.Backward(by) { // descendants sort after their ancestors
		if len(last) < maxSides && !slices.ContainsFunc(last, func(l int32) bool { return v.r.g.isBasedOn(l, e) }) {
			last = append(last, e)
		}
	}
	return last
}

// concurrent reports whether a and b are different edits and neither had seen the other.
func (v *conflictFinder) concurrent(a, b int32) bool {
	return a != b && !v.r.g.isBasedOn(a, b) && !v.r.g.isBasedOn(b, a)
}

// next returns the index of the first visible piece after i, or len(v.pieces).
func (v *conflictFinder) next(i int) int {
	if v.nextShown == nil {
		v.nextShown = make([]int32, len(v.pieces))
		next := int32(len(v.pieces))
		for i, of := range slices.Backward(v.pieces) {
			v.nextShown[i] = next
			if of.shown {
				next = int32(i)
			}
		}
	}
	return int(v.nextShown[i])
}

// findMixedWord detects a word assembled from concurrent edits, such as 1815 from 15 and 18.
func (v *conflictFinder) findMixedWord(_, i int) (p region, found bool) {
	if !v.pieces[i].first {
		return p, false
	}
	p = v.wordAt(i)
	before := i > 0 && !v.pieces[i-1].shown
	behind := p.to < len(v.pieces) && !v.pieces[p.to].shown
	if p.to == i+1 && !before && !behind { // the common case
		return p, false
	}
	word := ""
	for _, says := range v.mergedText(i, p.to) {
		word = says.Text
	}
	if before && formsOneWord(v.pieces[i-1].text, word) {
		p.from--
	}
	if behind && formsOneWord(word, v.pieces[p.to].text) {
		p.to++
	}
	return p, p.to-p.from > 1 && len(v.latestEdits(v.pieces[p.from:p.to])) > 1
}

// wordAt returns the region of the visible word that starts at piece i.
func (v *conflictFinder) wordAt(i int) region {
	p := region{from: i, to: i + 1}
	for k := v.next(i); k < len(v.pieces) && !v.pieces[k].first; k = v.next(k) {
		p.to = k + 1
	}
	return p
}

// findSplicedNumber detects a number that is not a whole word in any of the latest versions that
// changed it or its surroundings. For example, if one edit turns "12 or 34" into 12534 and another
// deletes 34, the merge gives 125.
func (v *conflictFinder) findSplicedNumber(at region) (p region, found bool) {
	counts := func(of piece) bool { return of.shown && strings.ContainsFunc(of.text, unicode.IsDigit) }
	if !slices.ContainsFunc(v.pieces[at.from:at.to], counts) {
		return p, false
	}
	p = region{from: v.edge(at.from, -1), to: v.edge(at.to-1, 1) + 1}
	sides := v.latestEdits(v.pieces[p.from:p.to])
	word := v.mergedText(at.from, at.to)[0].Text
	whole := func(e int32) bool {
		left, right := v.wordContext(at.from-1, -1, v.after(e)), v.wordContext(at.to, 1, v.after(e))
		return v.version(at, e) == word && !formsOneWord(left, word+right) && !formsOneWord(left+word, right)
	}
	if len(sides) < 2 || slices.ContainsFunc(sides, whole) {
		return p, false
	}
	inner := region{from: min(p.from+1, at.from), to: max(p.to-1, at.to)} // exclude the surrounding spaces
	if len(v.latestEdits(v.pieces[inner.from:inner.to])) > 1 {
		p = inner
	}
	return p, true
}

// maxBeside is the number of adjacent visible pieces that can affect where a word ends.
const maxBeside = 4

// edge returns the farthest piece from i, in the direction step, that can affect the word boundary
// at i.
func (v *conflictFinder) edge(i, step int) int {
	for shown := 0; shown < maxBeside && i+step >= 0 && i+step < len(v.pieces); {
		i += step
		if !v.pieces[i].shown {
			continue
		}
		shown++
		if strings.TrimSpace(v.pieces[i].text) == "" {
			break
		}
	}
	return i
}

// formsOneWord reports whether a word spans the boundary in a+b.
func formsOneWord(a, b string) bool {
	a, b = a[strings.LastIndexAny(a, " \n")+1:], b+" "
	b = b[:strings.IndexAny(b, " \n")]
	if a == "" || b == "" {
		return false
	}
	at := len(a)
	for _, w := range text.Words(a + b) {
		at -= len(w)
		if at <= 0 {
			return at < 0
		}
	}
	return false
}

// findDoubleDelete detects text that concurrent edits both deleted, where at least one wrote a
// replacement.
func (v *conflictFinder) findDoubleDelete(before, i int) (region, bool) {
	outs := v.pieces[i].deletedBy
	replaced := len(outs) > 1 && before >= 0 && slices.Contains(outs, v.pieces[before].by)
	found := replaced && len(v.latestEdits(v.pieces[i:i+1])) > 1
	return region{from: max(before, 0), to: i + 1}, found
}

// findInsertInDeleted detects an insertion into a passage that a concurrent edit deleted.
func (v *conflictFinder) findInsertInDeleted(before, i int) (p region, found bool) {
	if before == i-1 || !v.pieces[i].shown {
		return p, false
	}
	by := v.pieces[i].by
	to := i
	for to < len(v.pieces) && v.pieces[to].shown && v.pieces[to].by == by {
		to++
	}
	if to == len(v.pieces) || v.pieces[to].shown {
		return p, false
	}
	return region{from: i - 1, to: to + 1}, slices.ContainsFunc(v.pieces[i-1].deletedBy, func(e int32) bool {
		return slices.Contains(v.pieces[to].deletedBy, e) && v.concurrent(e, by)
	})
}

// findSplitQuantity detects concurrent changes to a number and an adjacent word, such as "12 euro"
// changed to "15 euro" and to "12 hours".
func (v *conflictFinder) findSplitQuantity(before, i int) (p region, found bool) {
	if before < 0 || !v.pieces[i].shown || !blank(v.pieces[i].text) {
		return p, false
	}
	to := v.next(i)
	if to == len(v.pieces) {
		return p, false
	}
	a, b := &v.pieces[before], &v.pieces[to]
	concurrentWords := v.concurrent(a.by, b.by) && !blank(a.text) && !blank(b.text)
	found = concurrentWords && strings.ContainsFunc(a.text+b.text, unicode.IsDigit)
	return region{from: before, to: to + 1}, found
}

// findDuplicateInsert detects the same text inserted at the same position by concurrent edits.
func (v *conflictFinder) findDuplicateInsert(before, i int) (p region, found bool) {
	if before != i-1 || i == 0 || !v.pieces[i].shown || !v.concurrent(v.pieces[before].by, v.pieces[i].by) {
		return p, false
	}
	p = region{from: before, to: i}
	one, other := v.pieces[before].by, v.pieces[i].by
	for p.from > 0 && v.pieces[p.from-1].shown && v.pieces[p.from-1].by == one {
		p.from--
	}
	for p.to < len(v.pieces) && v.pieces[p.to].shown && v.pieces[p.to].by == other {
		p.to++
	}
	first, second := v.mergedText(p.from, i), v.mergedText(i, p.to)
	return p, first[0].Text == second[0].Text
}

// beside returns the indexes of the last piece before to and the first piece after from that are
// visible in the version in.
func (v *conflictFinder) beside(from, to int, in clock) region {
	p := region{from: to - 1, to: from + 1}
	for p.from >= 0 && !v.has(in, v.pieces[p.from]) {
		p.from--
	}
	for p.to < len(v.pieces) && !v.has(in, v.pieces[p.to]) {
		p.to++
	}
	v.work += p.to - p.from
	return p
}

// maxWord is the number of bytes of context read to find a word boundary.
const maxWord = 64

// wordContext returns the text visible in the version in, from piece i in the direction step, as
// far as one word can extend.
func (v *conflictFinder) wordContext(i, step int, in clock) (says string) {
	for ; i >= 0 && i < len(v.pieces) && len(says) < maxWord && !strings.ContainsAny(says, " \n"); i += step {
		v.work++
		if !v.has(in, v.pieces[i]) {
			continue
		}
		if step < 0 {
			says = v.pieces[i].text + says
		} else {
			says += v.pieces[i].text
		}
	}
	return says
}

// expand grows p to include adjacent insertions and deletions by its sides, and then to word
// boundaries, both in the merged text and in each side's version.
func (v *conflictFinder) expand(p region) region {
	for from, to := -1, -1; (from != p.from || to != p.to) && v.work <= v.maxWork; {
		from, to = p.from, p.to
		p.by = v.latestEdits(v.pieces[from:to])
		for i := p.from - 1; i >= 0 && v.belongs(p, i, &p.from, i); i-- {
		}
		for i := p.to; i < len(v.pieces) && v.belongs(p, i, &p.to, i+1); i++ {
		}
		for _, e := range p.by {
			says := v.version(p, e)
			for _, in := range []clock{v.in, v.after(e)} {
				by := v.beside(p.to-1, p.from, in)
				left, right := v.wordContext(by.from, -1, in), v.wordContext(by.to, 1, in)
				if formsOneWord(left, says+right) && !v.hadSeenAll(v.pieces[by.from].by, p.by) {
					p.from = by.from
				}
				if formsOneWord(left+says, right) && !v.hadSeenAll(v.pieces[by.to].by, p.by) {
					p.to = by.to + 1
				}
			}
		}
	}
	return p
}

// hadSeenAll reports whether e had seen every one of sides. Such an edit either resolved the conflict
// or is not part of it.
func (v *conflictFinder) hadSeenAll(e int32, sides []int32) bool {
	return !slices.ContainsFunc(sides, func(side int32) bool { return !v.r.g.isBasedOn(e, side) })
}

// belongs reports whether p can expand across piece i. If the piece is part of the conflict, it
// also sets *end to the index to.
func (v *conflictFinder) belongs(p region, i int, end *int, to int) bool {
	v.work++
	of := &v.pieces[i]
	if slices.ContainsFunc(of.deletedBy, func(e int32) bool { return v.hadSeenAll(e, p.by) }) {
		return false
	}
	isSide := func(e int32) bool { return slices.Contains(p.by, e) }
	insertedBySide := isSide(of.by) && of.text != "\n"
	if insertedBySide || slices.ContainsFunc(of.deletedBy, isSide) {
		*end = to
		return true
	}
	return !of.shown && !slices.ContainsFunc(p.by, func(e int32) bool { return v.has(v.after(e), *of) })
}
