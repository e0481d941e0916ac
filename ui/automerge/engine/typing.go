//go:build cgo

package engine

import (
	"slices"
	"unicode"

	"coop/crdt/record"
)

// This file turns the runs of apps into splices on Coop's text, which may have changed in ways that they had not seen.

// expected returns the text that the caller has, with the identity that each character has in the document.
func (d *doc) expected(settled []bool, t *Text) view {
	if d.pending != nil {
		return d.pending.become(t)
	}
	return d.texts.at(settled).become(t)
}

// typeRuns returns what the spans do to the text t. It stops before one that must be signed on an older version,
// unless that is the first.
func (d *doc) typeRuns(settled []string, spans []Span, t *Text) (out Typing) {
	done := d.without(d.settled(settled), spans)
	text := d.expected(done, t)
	d.untyped = new(text)
	origins := countTo(len(text.chars))
	length := len(text.chars)
	for _, s := range spans {
		seen := d.ancestors(d.changes[d.find(s.First)].parents...)
		before := d.texts.at(seen)
		after := d.texts.at(d.ancestors(d.find(s.Head)))
		m := newMerge(before, after, text, origins)
		if len(t.Version) > 0 && m.couldHideConflict() {
			known := d.withOwn(seen, done)
			base := d.texts.at(known)
			version := d.textVersionOf(known)
			isOlder := len(version) > 0 && !slices.Equal(version, t.Version) && base.String() != text.String()
			if isOlder && out.Spans > 0 {
				break
			}
			if isOlder {
				out.Base = &Text{Value: base.String(), Version: version}
				length = len(base.chars)
				m = newMerge(before, after, base, countTo(length))
			}
		}
		if m.keepBothWordings() {
			out.Overlaps = append(out.Overlaps, Overlap{Head: s.Head, Text: after.String()})
		}
		text, origins = m.result()
		for i, in := range d.ancestors(d.find(s.Head)) {
			done[i] = done[i] || in
		}
		out.Spans++
		if out.Base != nil {
			break
		}
	}
	d.pending = &text
	out.Splices = splicesOf(text.chars, origins, length)
	return out
}

// without removes the spans, and all that builds on them, from a set of changes.
func (d *doc) without(in []bool, spans []Span) []bool {
	for _, s := range spans {
		in[d.find(s.First)] = false
	}
	for i, c := range d.changes {
		in[i] = in[i] && !slices.ContainsFunc(c.parents, func(parent int) bool { return !in[parent] })
	}
	return in
}

func countTo(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

// withOwn extends the changes that an app has seen by this device's settled edits, which are part of any base.
func (d *doc) withOwn(seen, settled []bool) []bool {
	var heads []int
	for i, c := range d.changes {
		if seen[i] || (settled[i] && (!c.checkpoint || c.label.Own)) {
			heads = append(heads, i)
		}
	}
	return d.ancestors(heads...)
}

// textVersionOf returns the version under the text of the latest checkpoint in a set.
func (d *doc) textVersionOf(in []bool) []record.ID {
	for i, c := range slices.Backward(d.changes) {
		if in[i] && c.checkpoint {
			return c.label.textVersion()
		}
	}
	return nil
}

// splicesOf returns the ascending splices that turn a text of the given length into chars. For each of those, origins
// has its position in that text, or -1.
func splicesOf(chars []*element, origins []int, length int) (splices []Splice) {
	start := 0 // of the new characters since the last old one
	next := 0  // the position of the old character that would follow
	for i, origin := range append(slices.Clone(origins), length) {
		if origin < 0 {
			continue
		}
		if origin > next || i > start {
			splices = append(splices, Splice{At: start, Del: origin - next, Text: stringOf(chars[start:i])})
		}
		start = i + 1
		next = origin + 1
	}
	return splices
}

// A cell is a character of a three-way merge.
type cell struct {
	*element
	origin int // see [splicesOf]

	// Whether it is in the text that the app saw, in the text that it made of that, and in Coop's.
	seen, mine, theirs bool
}

func (c cell) stays() bool {
	if c.seen {
		return c.mine && c.theirs
	}
	return c.mine || c.theirs
}

// A merge combines an app's run with Coop's text, by the identity of their characters.
type merge struct {
	object *object
	cells  []cell
}

func newMerge(before, after, theirs view, origins []int) *merge {
	if after.object != before.object { // the app assigned a whole string
		after = before.reworded(after.String())
	}
	if theirs.object != before.object {
		theirs = before.reworded(theirs.String())
	}
	kept := make([]cell, len(theirs.chars))
	places := make(map[*element]int, len(kept))
	for i, e := range theirs.chars {
		kept[i] = cell{element: e, origin: origins[i], theirs: true}
		places[e] = i
	}
	others := map[int][]cell{} // the cells that Coop's text lacks, by the place that follows their predecessor
	place := 0
	for _, c := range align(before.chars, after.chars) {
		if i, ok := places[c.element]; ok {
			kept[i].seen = c.seen
			kept[i].mine = c.mine
			place = i + 1
		} else {
			others[place] = append(others[place], c)
		}
	}
	m := &merge{object: before.object, cells: make([]cell, 0, len(kept))}
	for from := 0; from <= len(kept); {
		to := from
		for to < len(kept) && !kept[to].seen && !kept[to].mine {
			to++
		}
		m.interleave(others[from], kept[from:to])
		if to < len(kept) {
			m.cells = append(m.cells, kept[to])
		}
		from = to + 1
	}
	return m
}

// align returns the cells of two texts whose common characters have the same order.
func align(before, after []*element) []cell {
	stays := make(map[*element]bool, len(after))
	for _, e := range after {
		stays[e] = true
	}
	cells := make([]cell, 0, len(after))
	for len(before)+len(after) > 0 {
		switch {
		case len(before) > 0 && (!stays[before[0]] || len(after) == 0):
			cells = append(cells, cell{element: before[0], origin: -1, seen: true})
			before = before[1:]
		case len(before) > 0 && before[0] == after[0]:
			cells = append(cells, cell{element: before[0], origin: -1, seen: true, mine: true})
			before = before[1:]
			after = after[1:]
		default:
			cells = append(cells, cell{element: after[0], origin: -1, mine: true})
			after = after[1:]
		}
	}
	return cells
}

// interleave adds the cells of one gap. The app's come before those that it has not seen, so that a sentence that is
// being typed stays whole. Between two apps, Automerge's order holds, because both have shown it already.
func (m *merge) interleave(mine, unseen []cell) {
	passed := 0 // the leading cells of unseen that do not follow the current one in Automerge
	for _, c := range mine {
		first := 0
		for ; passed < len(unseen) && (!unseen[passed].isApps || unseen[passed].rank < c.rank); passed++ {
			if unseen[passed].isApps {
				first = passed + 1
			}
		}
		m.cells = append(append(m.cells, unseen[:first]...), c)
		unseen = unseen[first:]
		passed -= first
	}
	m.cells = append(m.cells, unseen...)
}

func (m *merge) result() (text view, origins []int) {
	text.object = m.object
	for _, c := range m.cells {
		if c.stays() {
			text.chars = append(text.chars, c.element)
			origins = append(origins, c.origin)
		}
	}
	return text, origins
}

// changes says what the two sides did to a part of a text.
type changes struct {
	myInsertion, theirInsertion bool
	myDeletion, theirDeletion   bool
	commonDeletion              bool
}

func changesIn(cells []cell) (all changes) {
	for _, c := range cells {
		all.myInsertion = all.myInsertion || (!c.seen && c.mine)
		all.theirInsertion = all.theirInsertion || (!c.seen && !c.mine)
		all.myDeletion = all.myDeletion || (c.seen && !c.mine)
		all.theirDeletion = all.theirDeletion || (c.seen && !c.theirs)
		all.commonDeletion = all.commonDeletion || (c.seen && !c.mine && !c.theirs)
	}
	return all
}

func (c changes) areByBoth() bool {
	return (c.myInsertion || c.myDeletion) && (c.theirInsertion || c.theirDeletion)
}

// split returns the parts of the text between separators, and each separator.
func (m *merge) split(isSeparator func(cell) bool) (parts [][]cell) {
	start := 0
	for i, c := range m.cells {
		if isSeparator(c) {
			parts = append(parts, m.cells[start:i], m.cells[i:i+1])
			start = i + 1
		}
	}
	return append(parts, m.cells[start:])
}

// couldHideConflict reports whether both sides wrote into one word, or changed one line and deleted in it. Signing the
// result on the latest version would claim that the app had seen the other's change.
func (m *merge) couldHideConflict() bool {
	if !changesIn(m.cells).areByBoth() {
		return false
	}
	for _, line := range m.split(func(c cell) bool { return c.char == '\n' && c.stays() }) {
		if c := changesIn(line); c.areByBoth() && (c.myDeletion || c.theirDeletion) {
			return true
		}
	}
	words := m.split(func(c cell) bool { return unicode.IsSpace(c.char) && c.stays() })
	return slices.ContainsFunc(words, func(word []cell) bool { return changesIn(word).areByBoth() })
}

// keepBothWordings writes both wordings where both sides replaced the same characters, since Coop cannot record a
// conflict between one device's edits. It reports whether the user should look at the result.
func (m *merge) keepBothWordings() (overlaps bool) {
	if !changesIn(m.cells).commonDeletion {
		return false
	}
	var cells []cell
	for _, word := range m.split(func(c cell) bool { return unicode.IsSpace(c.char) && c.seen && c.stays() }) {
		c := changesIn(word)
		mine := wordingOf(word, func(c cell) bool { return c.mine })
		theirs := wordingOf(word, func(c cell) bool { return c.theirs })
		overlaps = overlaps || (c.commonDeletion && (c.myInsertion || c.theirInsertion) && mine != theirs)
		if !c.commonDeletion || !c.myInsertion || !c.theirInsertion {
			cells = append(cells, word...)
			continue
		}
		for _, c := range word {
			if c.theirs {
				cells = append(cells, cell{element: c.element, origin: c.origin, theirs: true})
			}
		}
		if mine != theirs {
			for _, e := range unwritten(" / " + mine) {
				cells = append(cells, cell{element: e, origin: -1, mine: true})
			}
		}
	}
	m.cells = cells
	return overlaps
}

func wordingOf(cells []cell, has func(cell) bool) string {
	var chars []rune
	for _, c := range cells {
		if has(c) {
			chars = append(chars, c.char)
		}
	}
	return string(chars)
}
