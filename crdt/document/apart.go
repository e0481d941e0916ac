package document

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/text"
)

// This file presents concurrent changes to a text. The CRDT merge keeps every insertion, so if two
// people change 12 to 15 and to 18, the merged text reads 1815, which nobody wrote. Readers
// therefore see a view in which each conflicting region lists what each version says there.
//
// The view is derived from the merged text and from which edits inserted and deleted each part. It
// is not replicated state, and an ordinary edit of a region resolves the conflict.

// Passage is a section of a text for display: either agreed text or a conflict.
type Passage struct {
	Text  string // the text, or empty if this is a conflict
	Sides []Side // the conflicting wordings: nil, or at least two that differ

	merged string // the corresponding part of the merged text
}

// Side is one wording of a conflict, with the edits whose versions have it.
type Side struct {
	Text  string        // empty if the edits deleted the text
	Edits []history.Ref // sorted by depth and ID
}

// maxSides is the maximum number of sides of a conflict. Any others remain visible in the history.
const maxSides = 16

// Work budgets for finding conflicts, counted in pieces visited. A text that exceeds its budget is
// examined line by line. A line that exceeds its own becomes a single conflict, in which each side
// gives the whole line.
const (
	maxWork     = 300_000
	maxWorkEach = 3     // added to maxWork for each piece
	maxLineWork = 1_000 // base budget of a line
	maxLineEach = 10    // added to maxLineWork for each piece of the line
	maxSideEach = 100   // added to maxLineWork for each piece of a region, when computing its sides
)

// Separators and the placeholder with which [Passage.String] shows a conflict.
const (
	between      = " / "
	betweenLines = "\n\n/\n\n"
	nothing      = "—"
)

// String returns p as running text, with the sides of a conflict separated by slashes.
func (p Passage) String() string {
	if len(p.Sides) == 0 {
		return p.Text
	}
	says, by := make([]string, len(p.Sides)), between
	for i, s := range p.Sides {
		says[i] = s.Text
		if s.Text == "" {
			says[i] = nothing
		}
		if strings.Contains(s.Text, "\n") {
			by = betweenLines
		}
	}
	return strings.Join(says, by)
}

// Flat concatenates the [Passage.String] forms of all.
func Flat(all []Passage) string {
	var out strings.Builder
	for _, p := range all {
		out.WriteString(p.String())
	}
	return out.String()
}

// Passages returns a Text field for display, in a version from [Library.Version] or, if version is
// empty, in the latest one. The caller must not modify the result.
func (l *Library) Passages(doc record.ID, version []record.ID, field string) ([]Passage, error) {
	d, in, err := l.version(doc, version)
	if err != nil {
		return nil, err
	}
	return l.passages(d, in, field), nil
}

func (l *Library) passages(d document, in clock, field string) []Passage {
	latest := in.is(d.now())
	switch {
	case d.linear && latest:
		return plain(l.value(d).Text(field))
	case d.linear:
		return plain(l.valueAt(d, in).Text(field))
	case !latest:
		return l.view(d, in, field)
	}
	views, ok := l.views.Get(d.created)
	if !ok {
		views = map[string][]Passage{}
		l.views.Add(d.created, views)
	}
	if _, ok := views[field]; !ok {
		views[field] = l.view(d, in, field)
	}
	return views[field]
}

// view computes the passages of a field in the version in, without caching.
func (l *Library) view(d document, in clock, field string) []Passage {
	r := l.replay(d)
	view := conflictFinder{r: r, in: in, pieces: r.pieces(d.schema.index(field), in), versions: map[int32]clock{}}
	view.maxWork = maxWork + maxWorkEach*len(view.pieces)
	return view.passages(view.places(), func(p region) Passage {
		view.work, view.maxWork = 0, maxLineWork+maxSideEach*(p.to-p.from)
		return view.sidesOf(p)
	})
}

// passages converts each of places with both, and fills the gaps between them with the merged text.
func (v *conflictFinder) passages(places []region, both func(region) Passage) (all []Passage) {
	at := 0
	for _, p := range places {
		all = appendPassages(all, append(v.mergedText(at, p.from), both(p))...)
		at = p.to
	}
	return appendPassages(all, v.mergedText(at, len(v.pieces))...)
}

// appendPassages appends more to all, inserting a space between passages that would otherwise read
// as one number.
func appendPassages(all []Passage, more ...Passage) []Passage {
	for _, p := range more {
		says, before := p.String(), ""
		for i := len(all) - 1; i >= 0 && says != "" && before == ""; i-- {
			before = all[i].String()
		}
		if oneNumber(before, says) {
			all = append(all, Passage{Text: " "})
		}
		all = append(all, p)
	}
	return all
}

func oneNumber(a, b string) bool {
	last, _ := utf8.DecodeLastRuneInString(strings.TrimRight(a, ".,"))
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(b, ".,"))
	return unicode.IsDigit(last) && unicode.IsDigit(first)
}

func plain(s string) []Passage {
	if s == "" {
		return nil
	}
	return []Passage{{Text: s, merged: s}}
}

// piece is a fragment of a text that one edit inserted. It may have been deleted since.
type piece struct {
	text      string
	by        int32 // the edit that inserted it
	deletedBy []int32
	shown     bool // whether it is visible, that is, not deleted
	first     bool // whether a visible word begins with it
}

// region is a range of pieces whose latest edits are concurrent.
type region struct {
	from, to int     // a half-open range of piece indexes
	by       []int32 // those edits
}

// pieces returns the visible and deleted fragments of a field in the version in, split at the start
// of each visible word.
//
// Edits outside the version also split runs. Such runs are joined again, because otherwise a later
// edit could change how a version that is being voted on is displayed.
func (r *replay) pieces(field int, in clock) []piece {
	s := r.texts[field]
	put := strings.Builder{}
	shown := strings.Builder{}
	all, outs := make([]piece, 0, len(s.runs)), make([]int32, 0, len(s.deletions))
	for of := range s.all {
		r.visited++
		if of.n == 0 || !r.g.has(in, of.edit) {
			continue
		}
		begins, known := put.Len(), len(outs)
		s.write(&put, of)
		p := piece{text: put.String()[begins:], by: of.edit}
		for at := of.deletion; at != 0; at = s.deletions[at].before {
			if r.g.has(in, s.deletions[at].by) {
				outs = append(outs, s.deletions[at].by)
			}
		}
		p.deletedBy = outs[known:len(outs):len(outs)]
		if p.shown = len(p.deletedBy) == 0; p.shown {
			shown.WriteString(p.text)
		}
		slices.Sort(p.deletedBy)
		if last := len(all) - 1; last >= 0 && all[last].by == p.by && slices.Equal(all[last].deletedBy, p.deletedBy) {
			all[last].text = put.String()[begins-len(all[last].text):]
		} else {
			all = append(all, p)
		}
	}
	for i, p := range all {
		for at := i; at > 0 && i-at < maxTombstoneShift && r.passes(p, all[at-1]); at-- {
			all[at-1], all[at] = p, all[at-1]
		}
	}
	return cutAtWords(all, text.Words(shown.String()))
}

// maxTombstoneShift is the maximum number of pieces by which a deleted piece is moved forward.
const maxTombstoneShift = 64

// passes reports whether the deleted piece p should move in front of the visible piece shown. That
// is the case if the author of shown had already seen the deletion.
func (r *replay) passes(p, shown piece) bool {
	return shown.shown && slices.ContainsFunc(p.deletedBy, func(e int32) bool { return r.g.isBasedOn(shown.by, e) })
}

// cutAtWords splits the visible pieces at the boundaries of words, which must concatenate to the
// visible text.
func cutAtWords(all []piece, words []string) (out []piece) {
	out = make([]piece, 0, len(all)+len(words))
	left := 0 // bytes left in the current word
	for _, p := range all {
		rest := p.text
		for p.shown && rest != "" {
			if p.first = left == 0; p.first {
				left, words = len(words[0]), words[1:]
			}
			n := min(left, len(rest))
			p.text = rest[:n]
			rest = rest[n:]
			left = left - n
			out = append(out, p)
		}
		if !p.shown {
			out = append(out, p)
		}
	}
	return out
}

// conflictFinder finds the conflicting regions in one version of a text.
type conflictFinder struct {
	r         *replay
	in        clock
	pieces    []piece
	nextShown []int32         // for each piece, the index of the next visible one, or len(pieces)
	versions  map[int32]clock // memoized results of after
	work      int             // number of pieces visited
	maxWork   int             // the budget for work
}

// after returns the version that the edit e produced.
func (v *conflictFinder) after(e int32) clock {
	in, ok := v.versions[e]
	if !ok {
		in = v.r.g.after(e)
		v.versions[e] = in
	}
	return in
}

// mergedText returns the visible text of a range of pieces as at most one passage.
func (v *conflictFinder) mergedText(from, to int) []Passage {
	var says strings.Builder
	for _, p := range v.pieces[from:to] {
		if p.shown {
			says.WriteString(p.text)
		}
	}
	return plain(says.String())
}

// sidesOf returns the passage for the region p, with one side for each distinct wording.
func (v *conflictFinder) sidesOf(p region) (out Passage) {
	slices.SortFunc(p.by, v.r.g.compare)
	var reads []Passage
	for _, e := range p.by {
		reads = v.side(p, e)
		says, left := Flat(reads), v.r.g.all[e].ref
		if i := slices.IndexFunc(out.Sides, func(s Side) bool { return s.Text == says }); i >= 0 {
			out.Sides[i].Edits = append(out.Sides[i].Edits, left)
		} else {
			out.Sides = append(out.Sides, Side{says, []history.Ref{left}})
		}
	}
	if len(out.Sides) == 1 {
		out = joinPassages(reads)
	}
	for _, m := range v.mergedText(p.from, p.to) {
		out.merged = m.Text
	}
	return out
}

// joinPassages combines passages into one. If one is a conflict, the preceding text joins its first
// side and the following text its last.
func joinPassages(all []Passage) (one Passage) {
	at := slices.IndexFunc(all, func(p Passage) bool { return len(p.Sides) > 0 })
	if at < 0 {
		return Passage{Text: Flat(all)}
	}
	one.Sides = all[at].Sides
	first, last := &one.Sides[0], &one.Sides[len(one.Sides)-1]
	first.Text, last.Text = Flat(all[:at])+first.Text, last.Text+Flat(all[at+1:])
	return one
}

// side returns the passages of p in the version that e produced. That version can contain conflicts
// that its author saw and left unresolved. If finding them would exceed the budget, side returns
// that version's merged text.
func (v *conflictFinder) side(p region, e int32) []Passage {
	merged := v.version(p, e)
	if v.work += len(merged); v.work > v.maxWork {
		return plain(merged)
	}
	then := conflictFinder{r: v.r, in: v.after(e), versions: v.versions, work: v.work, maxWork: v.maxWork}
	for _, of := range v.pieces[p.from:p.to] {
		if v.r.g.has(then.in, of.by) {
			of.deletedBy = slices.DeleteFunc(slices.Clone(of.deletedBy),
				func(e int32) bool { return !v.r.g.has(then.in, e) })
			of.shown = len(of.deletedBy) == 0
			then.pieces = append(then.pieces, of)
		}
	}
	then.pieces = cutAtWords(then.pieces, text.Words(merged))
	places, _ := then.find()
	reads := then.passages(places, then.sidesOf)
	v.work = then.work
	return reads
}

// version returns the merged text of p in the version that e produced.
func (v *conflictFinder) version(p region, e int32) string {
	v.work += p.to - p.from
	in, says := v.after(e), strings.Builder{}
	for _, of := range v.pieces[p.from:p.to] {
		if v.has(in, of) {
			says.WriteString(of.text)
		}
	}
	return says.String()
}

// has reports whether p is visible in the version in.
func (v *conflictFinder) has(in clock, p piece) bool {
	return v.r.g.has(in, p.by) && !slices.ContainsFunc(p.deletedBy, func(e int32) bool { return v.r.g.has(in, e) })
}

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
			all, found = v.add(all, found[0]), found[1:]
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
	if p.by = v.latestEdits(v.pieces[p.from:p.to]); len(p.by) < 2 {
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
	before, behind := i > 0 && !v.pieces[i-1].shown, p.to < len(v.pieces) && !v.pieces[p.to].shown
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
	sides, word := v.latestEdits(v.pieces[p.from:p.to]), v.mergedText(at.from, at.to)[0].Text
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
		if i += step; !v.pieces[i].shown {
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
		if at -= len(w); at <= 0 {
			return at < 0
		}
	}
	return false
}

// findDoubleDelete detects text that concurrent edits both deleted, where at least one wrote a
// replacement.
func (v *conflictFinder) findDoubleDelete(before, i int) (region, bool) {
	outs := v.pieces[i].deletedBy
	return region{from: max(before, 0), to: i + 1}, len(outs) > 1 && before >= 0 &&
		slices.Contains(outs, v.pieces[before].by) && len(v.latestEdits(v.pieces[i:i+1])) > 1
}

// findInsertInDeleted detects an insertion into a passage that a concurrent edit deleted.
func (v *conflictFinder) findInsertInDeleted(before, i int) (p region, found bool) {
	if before == i-1 || !v.pieces[i].shown {
		return p, false
	}
	by, to := v.pieces[i].by, i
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
	return region{from: before, to: to + 1}, v.concurrent(a.by, b.by) && !blank(a.text) && !blank(b.text) &&
		strings.ContainsFunc(a.text+b.text, unicode.IsDigit)
}

// findDuplicateInsert detects the same text inserted at the same position by concurrent edits.
func (v *conflictFinder) findDuplicateInsert(before, i int) (p region, found bool) {
	if before != i-1 || i == 0 || !v.pieces[i].shown || !v.concurrent(v.pieces[before].by, v.pieces[i].by) {
		return p, false
	}
	p = region{from: before, to: i}
	one, other := v.pieces[before].by, v.pieces[i].by
	for ; p.from > 0 && v.pieces[p.from-1].shown && v.pieces[p.from-1].by == one; p.from-- {
	}
	for ; p.to < len(v.pieces) && v.pieces[p.to].shown && v.pieces[p.to].by == other; p.to++ {
	}
	first, second := v.mergedText(p.from, i), v.mergedText(i, p.to)
	return p, first[0].Text == second[0].Text
}

// beside returns the indexes of the last piece before to and the first piece after from that are
// visible in the version in.
func (v *conflictFinder) beside(from, to int, in clock) region {
	p := region{from: to - 1, to: from + 1}
	for ; p.from >= 0 && !v.has(in, v.pieces[p.from]); p.from-- {
	}
	for ; p.to < len(v.pieces) && !v.has(in, v.pieces[p.to]); p.to++ {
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
	mine := (slices.Contains(p.by, of.by) && of.text != "\n") ||
		slices.ContainsFunc(of.deletedBy, func(e int32) bool { return slices.Contains(p.by, e) })
	if mine {
		*end = to
		return true
	}
	return !of.shown && !slices.ContainsFunc(p.by, func(e int32) bool { return v.has(v.after(e), *of) })
}
