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

	merged   string    // the corresponding part of the merged text
	readings []reading // from which Sides were made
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
	says := make([]string, len(p.Sides))
	by := between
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
		view.work = 0
		view.maxWork = maxLineWork + maxSideEach*(p.to-p.from)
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
		says := p.String()
		before := ""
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
	all := make([]piece, 0, len(s.runs))
	outs := make([]int32, 0, len(s.deletions))
	for of := range s.all {
		r.visited++
		if of.n == 0 || !r.g.has(in, of.edit) {
			continue
		}
		begins := put.Len()
		known := len(outs)
		s.write(&put, of)
		p := piece{text: put.String()[begins:], by: of.edit}
		for at := of.deletion; at != 0; at = s.deletions[at].before {
			if r.g.has(in, s.deletions[at].by) {
				outs = append(outs, s.deletions[at].by)
			}
		}
		p.deletedBy = outs[known:len(outs):len(outs)]
		p.shown = len(p.deletedBy) == 0
		if p.shown {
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
			p.first = left == 0
			if p.first {
				left = len(words[0])
				words = words[1:]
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
	var readings []reading
	for _, e := range p.by {
		reads = v.side(p, e)
		says := Flat(reads)
		left := v.r.g.all[e].ref
		readings = append(readings, reading{edit: left, passages: reads})
		if i := slices.IndexFunc(out.Sides, func(s Side) bool { return s.Text == says }); i >= 0 {
			out.Sides[i].Edits = append(out.Sides[i].Edits, left)
		} else {
			out.Sides = append(out.Sides, Side{says, []history.Ref{left}})
		}
	}
	if len(out.Sides) == 1 {
		out = joinPassages(reads)
	}
	if len(out.Sides) > 0 {
		out.readings = readings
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
	first.Text = Flat(all[:at]) + first.Text
	last.Text += Flat(all[at+1:])
	return one
}

// side returns the passages of p in the version that e produced. That version can contain conflicts
// that its author saw and left unresolved. If finding them would exceed the budget, side returns
// that version's merged text.
func (v *conflictFinder) side(p region, e int32) []Passage {
	merged := v.version(p, e)
	v.work += len(merged)
	if v.work > v.maxWork {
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
	in := v.after(e)
	says := strings.Builder{}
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
