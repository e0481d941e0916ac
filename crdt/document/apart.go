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

// This file shows a text that people changed apart. The merged text has all that they put in, one beside the
// other: of 12 that became 15 and 18 it says 1815, which nobody wrote. So people read a view of it, in which such
// places say what each version said there. The view follows from the merged text and from who put in and took out
// each part of it. Nothing of it is stored or agreed on, and an ordinary edit of the place settles it.

// Passage is a part of a text as people should read it.
type Passage struct {
	Text  string // "" where those who changed it apart say different things
	Sides []Side // what they say: none, or at least two that differ

	merged string // what the merged text says there
}

// Side is what a place says in the versions that some edits left.
type Side struct {
	Text  string        // "": they took out what was there
	Edits []history.Ref // by (depth, id)
}

// maxSides bounds how many say something else about a place. More are in the history.
const maxSides = 16

// Bounds on how many pieces are looked at to tell places apart. A text that was written to take more is looked at line
// by line. A line that takes too much is one place, of which each side says all.
const (
	maxWork     = 300_000
	maxWorkEach = 3     // more, for each piece
	maxLineWork = 1_000 // of a line
	maxLineEach = 10    // more, for each piece of it
	maxSideEach = 100   // for the sides of a place: as much as for a line, and this for each piece of the place
)

// Between the sides of a place, where one line is shown for all.
const (
	between      = " / "
	betweenLines = "\n\n/\n\n"
	nothing      = "—"
)

// String returns a passage as it stands in a text of which people read one line after the other.
func (p Passage) String() string {
	if p.Sides == nil {
		return p.Text
	}
	says, by := make([]string, len(p.Sides)), between
	for i, s := range p.Sides {
		if says[i] = s.Text; s.Text == "" {
			says[i] = nothing
		}
		if strings.Contains(s.Text, "\n") {
			by = betweenLines
		}
	}
	return strings.Join(says, by)
}

// Flat returns passages as one text.
func Flat(all []Passage) string {
	var out strings.Builder
	for _, p := range all {
		out.WriteString(p.String())
	}
	return out.String()
}

// Passages returns what people should read of a Text in a version that Version named; of none: now. They must not be
// changed.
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

// view finds what was changed apart.
func (l *Library) view(d document, in clock, field string) []Passage {
	r := l.replay(d)
	view := conflictFinder{r: r, in: in, pieces: r.pieces(d.schema.index(field), in), versions: map[int32]clock{}}
	view.maxWork = maxWork + maxWorkEach*len(view.pieces)
	return view.passages(view.places(), func(p region) Passage {
		view.work, view.maxWork = 0, maxLineWork+maxSideEach*(p.to-p.from)
		return view.sidesOf(p)
	})
}

// passages returns what is said in some places, and between them.
func (v *conflictFinder) passages(places []region, both func(region) Passage) (all []Passage) {
	at := 0
	for _, p := range places {
		all = appendPassages(all, append(v.mergedText(at, p.from), both(p))...)
		at = p.to
	}
	return appendPassages(all, v.mergedText(at, len(v.pieces))...)
}

// followed appends passages, with a space between two that would read as one number.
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

// piece is a part of the merged text, or what was taken out of it there.
type piece struct {
	text      string
	by        int32
	deletedBy []int32
	shown     bool
	first     bool // a word of what is shown begins with it
}

// place is some pieces which edits changed last that did not know one another.
type region struct {
	from, to int // to is behind it
	by       []int32
}

// pieces returns what a version has of a text, cut where words of what it shows begin. Edits outside the version cut
// runs too. Those are joined again, or a later edit could change how people read the version on which they vote.
func (r *replay) pieces(field int, in clock) []piece {
	s, put, shown := r.texts[field], strings.Builder{}, strings.Builder{}
	all, outs := make([]piece, 0, len(s.runs)), make([]int32, 0, len(s.gone))
	for of := range s.all {
		r.visited++
		if of.n == 0 || !r.g.has(in, of.edit) {
			continue
		}
		begins, known := put.Len(), len(outs)
		s.write(&put, of)
		p := piece{text: put.String()[begins:], by: of.edit}
		for at := of.gone; at != 0; at = s.gone[at].before {
			if r.g.has(in, s.gone[at].by) {
				outs = append(outs, s.gone[at].by)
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

// maxPassed bounds how far what was taken out moves.
const maxTombstoneShift = 64

// passes reports whether what was taken out is to stand before what is shown there: that was written behind the place
// by somebody for whom the other was gone already.
func (r *replay) passes(p, shown piece) bool {
	return shown.shown && slices.ContainsFunc(p.deletedBy, func(e int32) bool { return r.g.knew(shown.by, e) })
}

func cutAtWords(all []piece, words []string) (out []piece) {
	out = make([]piece, 0, len(all)+len(words))
	left := 0 // of the word that goes on
	for _, p := range all {
		rest := p.text
		for p.shown && rest != "" {
			if p.first = left == 0; p.first {
				left, words = len(words[0]), words[1:]
			}
			n := min(left, len(rest))
			p.text, rest, left = rest[:n], rest[n:], left-n
			out = append(out, p)
		}
		if !p.shown {
			out = append(out, p)
		}
	}
	return out
}

// apart is the pieces of a text in which people should see what others wrote without knowing of them.
type conflictFinder struct {
	r         *replay
	in        clock
	pieces    []piece
	nextShown []int32         // by piece: the first behind it that is shown, or their number
	versions  map[int32]clock // versions that edits left
	work      int             // how many pieces were looked at
	maxWork   int             // how many may be
}

func (v *conflictFinder) after(e int32) clock {
	in, ok := v.versions[e]
	if !ok {
		in = v.r.g.after(e)
		v.versions[e] = in
	}
	return in
}

// say returns what pieces show that nobody changed apart.
func (v *conflictFinder) mergedText(from, to int) []Passage {
	var says strings.Builder
	for _, p := range v.pieces[from:to] {
		if p.shown {
			says.WriteString(p.text)
		}
	}
	return plain(says.String())
}

// both returns what each side says of a place. What they say alike counts once.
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

// asOne makes one passage of some. If one of them has sides, those take in what stands before and behind it.
func joinPassages(all []Passage) (one Passage) {
	at := slices.IndexFunc(all, func(p Passage) bool { return p.Sides != nil })
	if at < 0 {
		return Passage{Text: Flat(all)}
	}
	one.Sides = all[at].Sides
	first, last := &one.Sides[0], &one.Sides[len(one.Sides)-1]
	first.Text, last.Text = Flat(all[:at])+first.Text, last.Text+Flat(all[at+1:])
	return one
}

// side returns what people read of a place in the version that an edit left. That version may have places of its own,
// which its author saw and did not settle. Where it takes too much to find them, it is the merged text.
func (v *conflictFinder) side(p region, e int32) []Passage {
	merged := v.version(p, e)
	if v.work += len(merged); v.work > v.maxWork {
		return plain(merged)
	}
	then := conflictFinder{r: v.r, in: v.after(e), versions: v.versions, work: v.work, maxWork: v.maxWork}
	for _, of := range v.pieces[p.from:p.to] {
		if v.r.g.has(then.in, of.by) {
			of.deletedBy = slices.DeleteFunc(slices.Clone(of.deletedBy), func(e int32) bool { return !v.r.g.has(then.in, e) })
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

// version returns what a place says in the version that an edit left.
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

// has reports whether a version shows a piece.
func (v *conflictFinder) has(in clock, p piece) bool {
	return v.r.g.has(in, p.by) && !slices.ContainsFunc(p.deletedBy, func(e int32) bool { return v.r.g.has(in, e) })
}

// places returns the places that were changed apart, from the beginning on.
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

// lineEnd returns where the line ends that begins with a piece: where the end of a line is shown, or the text ends.
func (v *conflictFinder) lineEnd(from int) int {
	for i, of := range v.pieces[from:] {
		if of.shown && strings.HasPrefix(of.text, "\n") {
			return from + i
		}
	}
	return len(v.pieces)
}

// find finds the places, unless that takes too much.
func (v *conflictFinder) find() (all []region, ok bool) {
	before := -1 // the last piece that is shown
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

// withNumbers adds to some places the numbers between them that nobody wrote.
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

// within reports whether the last of some places has another in it.
func within(all []region, p region) bool {
	last := len(all) - 1
	return last >= 0 && all[last].from <= p.from && p.to <= all[last].to
}

// add adds a place to those before it, of which it may go on some. One that somebody settled ends no other.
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

// last returns those edits of some pieces that no other of them knew: at most maxSides.
func (v *conflictFinder) latestEdits(pieces []piece) (last []int32) {
	v.work += len(pieces)
	var by []int32
	for _, p := range pieces {
		by = append(append(by, p.by), p.deletedBy...)
	}
	slices.Sort(by)
	by = slices.Compact(by)
	slices.SortFunc(by, v.r.g.compare)      // the same on every node
	for _, e := range slices.Backward(by) { // whoever knows another came later
		if len(last) < maxSides && !slices.ContainsFunc(last, func(l int32) bool { return v.r.g.knew(l, e) }) {
			last = append(last, e)
		}
	}
	return last
}

func (v *conflictFinder) concurrent(a, b int32) bool {
	return a != b && !v.r.g.knew(a, b) && !v.r.g.knew(b, a)
}

// next returns the first piece behind i that is shown, or their number.
func (v *conflictFinder) next(i int) int {
	if v.nextShown == nil {
		v.nextShown = make([]int32, len(v.pieces))
		next := int32(len(v.pieces))
		for i, of := range slices.Backward(v.pieces) {
			if v.nextShown[i] = next; of.shown {
				next = int32(i)
			}
		}
	}
	return int(v.nextShown[i])
}

// wordOfSeveral finds a word that is made of what several wrote or left over: 1815, of 15 and 18.
func (v *conflictFinder) findMixedWord(_, i int) (p region, found bool) {
	if !v.pieces[i].first {
		return p, false
	}
	p = v.wordAt(i)
	before, behind := i > 0 && !v.pieces[i-1].shown, p.to < len(v.pieces) && !v.pieces[p.to].shown
	if p.to == i+1 && !before && !behind { // so it is with most words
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

// wordAt returns the word that is shown from a piece on.
func (v *conflictFinder) wordAt(i int) region {
	p := region{from: i, to: i + 1}
	for k := v.next(i); k < len(v.pieces) && !v.pieces[k].first; k = v.next(k) {
		p.to = k + 1
	}
	return p
}

// numberOfNobody finds a number that none of those had whole who last changed it or what is beside it: 125, where one
// made 12534 of "12 or 34" and the other took out 34.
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
	inner := region{from: min(p.from+1, at.from), to: max(p.to-1, at.to)} // without the spaces around it
	if len(v.latestEdits(v.pieces[inner.from:inner.to])) > 1 {
		p = inner
	}
	return p, true
}

// maxBeside is how many words or signs beside a word can decide where it ends.
const maxBeside = 4

// edge returns the last piece from i on, or back where step is -1, that decides where a word ends that ends with i.
func (v *conflictFinder) edge(i, step int) int {
	for shown := 0; shown < maxBeside && i+step >= 0 && i+step < len(v.pieces); {
		if i += step; !v.pieces[i].shown {
			continue
		}
		if shown++; strings.TrimSpace(v.pieces[i].text) == "" {
			break
		}
	}
	return i
}

// goesOn reports whether two texts make one word where they meet.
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

// takenByBoth finds words that two took out, where one of them at least wrote something else.
func (v *conflictFinder) findDoubleDelete(before, i int) (region, bool) {
	outs := v.pieces[i].deletedBy
	return region{from: max(before, 0), to: i + 1}, len(outs) > 1 && before >= 0 &&
		slices.Contains(outs, v.pieces[before].by) && len(v.latestEdits(v.pieces[i:i+1])) > 1
}

// writtenIntoTaken finds what one wrote into a passage that another took out.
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

// besideNumber finds a number and a word beside it that two changed: 12 euro, of which one made 15 euro and the
// other 12 hours.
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

// saidTwice finds what two put into the same place alike.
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

// beside returns the last piece before to, and the first behind from, that a version shows.
func (v *conflictFinder) beside(from, to int, in clock) region {
	p := region{from: to - 1, to: from + 1}
	for ; p.from >= 0 && !v.has(in, v.pieces[p.from]); p.from-- {
	}
	for ; p.to < len(v.pieces) && !v.has(in, v.pieces[p.to]); p.to++ {
	}
	v.work += p.to - p.from
	return p
}

// maxWord bounds how many bytes of a word are read to see whether it goes on.
const maxWord = 64

// reads returns what a version shows from a piece on, or up to it where step is -1, as far as one word may reach.
func (v *conflictFinder) wordContext(i, step int, in clock) (says string) {
	for ; i >= 0 && i < len(v.pieces) && len(says) < maxWord && !strings.ContainsAny(says, " \n"); i += step {
		if v.work++; !v.has(in, v.pieces[i]) {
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

// grown returns a place with what its sides wrote and took out beside it, up to the ends of words: of those that are
// shown, and of those that each side had there.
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
				if formsOneWord(left, says+right) && !v.knewAll(v.pieces[by.from].by, p.by) {
					p.from = by.from
				}
				if formsOneWord(left+says, right) && !v.knewAll(v.pieces[by.to].by, p.by) {
					p.to = by.to + 1
				}
			}
		}
	}
	return p
}

// knewAll reports whether an edit knew all sides: then it settled them, or was made beside them.
func (v *conflictFinder) knewAll(e int32, sides []int32) bool {
	return !slices.ContainsFunc(sides, func(side int32) bool { return !v.r.g.knew(e, side) })
}

// belongs reports whether a place may go on over a piece, and moves its end there if the piece belongs to it.
func (v *conflictFinder) belongs(p region, i int, end *int, to int) bool {
	v.work++
	of := &v.pieces[i]
	if slices.ContainsFunc(of.deletedBy, func(e int32) bool { return v.knewAll(e, p.by) }) {
		return false
	}
	mine := slices.Contains(p.by, of.by) && of.text != "\n" ||
		slices.ContainsFunc(of.deletedBy, func(e int32) bool { return slices.Contains(p.by, e) })
	if mine {
		*end = to
		return true
	}
	return !of.shown && !slices.ContainsFunc(p.by, func(e int32) bool { return v.has(v.after(e), *of) })
}
