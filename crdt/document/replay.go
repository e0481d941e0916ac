package document

import (
	"bytes"
	"iter"
	"math"
	"slices"
	"sort"

	"coop/crdt/record"
)

// Bounds on documents that are kept replayed.
const (
	// maxReplays bounds how many there are: 128 that people edit together are more than a co-op has open at once.
	maxReplays = 128
	// maxReplayBytes bounds what they take together, by estimate. One may take more.
	maxReplayBytes = 64 << 20
	// maxCursors bounds the versions of one document in which positions are known at once: one for each device
	// that writes apart from the others.
	maxCursors = 32

	valueBytes = 80 // of each value of a scalar, besides its text
)

// replay is a document in all its versions at once, by PROTOCOL.md 10.4. What was put into it stays, with the edits
// that put it there and took it out: so each version shows what its own edits leave, and nothing is ever copied to go
// back to one. The idea is that of the event graph walker of Gentle and Kleppmann; but several versions are at hand at
// a time, since edits are judged in the order in which they arrive.
type replay struct {
	g       *edits
	schema  *Schema
	ran     []appliedEdit
	spans   []span      // what each edit put in and took out, one edit after the other
	puts    [][][]put   // by field and chain
	texts   []*sequence // by field; nil for a scalar
	cursors []*cursor   // the one used last is first
	values  int         // bytes that scalars and items took, by estimate
	visited int         // how many runs were looked at: what an edit costs, by no clock
}

// ran is an edit that was run.
type appliedEdit struct {
	actor [16]byte // orders what has the same number
	next  uint32   // the first number behind its own and all that it knew
	spans int      // where its spans begin
}

// name is what the changes of a document are ordered by. Only their first numbers and their edits are kept.
type opID struct {
	no   uint32
	edit int32
}

// span is items of a text or list that an edit put in or took out.
type span struct{ field, first, n int32 }

// put is a value that an edit gave to a scalar; one that is not set deletes it.
type put struct {
	opID
	cell cell
}

// cursor is a version in which positions can be found.
type cursor struct {
	seen  clock
	edits int       // in seen
	shown [][]int32 // by field: how many items each block shows
	lens  []int32   // by field: how many they are together
}

func newReplay(g *edits, s *Schema) *replay {
	n := len(s.Fields)
	r := &replay{g: g, schema: s, puts: make([][][]put, n), texts: make([]*sequence, n)}
	first := &cursor{shown: make([][]int32, n), lens: make([]int32, n)}
	for i, f := range s.Fields {
		if !f.Type.scalar() {
			r.texts[i] = newSequence(r, int32(i))
			first.shown[i] = make([]int32, 1)
		}
	}
	r.cursors = []*cursor{first}
	return r
}

// lenBytes estimates what r takes of memory.
func (r *replay) lenBytes() int {
	n := 64*len(r.ran) + 12*cap(r.spans) + r.values
	for _, s := range r.texts {
		if s != nil {
			n += 28*cap(s.runs) + 12*cap(s.begins) + 8*cap(s.gone) + 4*len(r.cursors)*len(s.blocks)
		}
	}
	return n
}

// less orders changes: by number, and those that have the same by the actor of their edit.
func (r *replay) less(a, b opID) bool {
	if a.no != b.no {
		return a.no < b.no
	}
	return bytes.Compare(r.ran[a.edit].actor[:], r.ran[b.edit].actor[:]) < 0
}

// run runs the next edit, which was made on a version.
func (r *replay) run(id record.ID, on clock, ops []Op) {
	e := int32(len(r.ran))
	c, chain := r.at(on), r.g.all[e].chain
	next := uint32(1)
	for _, end := range r.g.ends(on) {
		next = max(next, r.ran[end].next)
	}
	if e == 0 { // the name of the schema is put, and an empty text or list made for each such field
		next++
		for _, s := range r.texts {
			if s != nil {
				next++
			}
		}
	}
	r.ran = append(r.ran, appliedEdit{actor: Actor(id), spans: len(r.spans)})
	c.seen = c.seen.with(chain)
	c.seen[chain]++
	c.edits++
	for i := range ops {
		next += r.op(c, opID{next, e}, &ops[i])
	}
	r.ran[e].next = next
}

// op runs an op, whose first change has a name, and returns how many changes it made.
func (r *replay) op(c *cursor, first opID, op *Op) uint32 {
	at := r.schema.index(op.Field)
	s := r.texts[at]
	switch op.Verb {
	case VerbListInsert:
		s.items = append(s.items, op.Text)
		r.values += valueBytes + len(op.Text)
		return s.splice(c, first, int32(op.At), 0, 1)
	case VerbListDelete:
		return s.splice(c, first, int32(op.At), 1, 0)
	case VerbSplice:
		before := len(s.chars)
		s.chars = append(s.chars, []rune(op.Text)...)
		return s.splice(c, first, int32(op.At), int32(op.Del), int32(len(s.chars)-before))
	}
	says := put{opID: first}
	if op.Verb != VerbDelete {
		says.cell.run(op)
	}
	return r.put(c, at, says)
}

// put gives a value to a scalar. It is no change to put what is there alone, nor to delete what is not there.
func (r *replay) put(c *cursor, field int, p put) uint32 {
	there, same := 0, false
	for old := range r.latest(field, c.seen) {
		if old.cell.set {
			there++
			same = old.cell.num == p.cell.num && old.cell.text == p.cell.text
		}
		if there == 2 {
			break
		}
	}
	if p.cell.set && there == 1 && same || !p.cell.set && there == 0 {
		return 0
	}
	chain := r.g.all[p.edit].chain
	for int(chain) >= len(r.puts[field]) {
		r.puts[field] = append(r.puts[field], nil)
	}
	r.puts[field][chain] = append(r.puts[field][chain], p)
	r.values += valueBytes + len(p.cell.text)
	return 1
}

// latest returns what a scalar was last given in a version, by edits that did not know one another. What is shown is
// the first that is set.
func (r *replay) latest(field int, in clock) iter.Seq[put] {
	return func(yield func(put) bool) {
		var ends []put // of each chain: whoever puts a value knows those that they put before
		for no, puts := range r.puts[field][:min(len(in), len(r.puts[field]))] {
			if n := sort.Search(len(puts), func(i int) bool { return !r.g.has(in, puts[i].edit) }); n > 0 {
				ends = append(ends, r.puts[field][no][n-1])
			}
		}
		slices.SortFunc(ends, func(a, b put) int {
			if r.less(b.opID, a.opID) {
				return -1
			}
			return 1
		})
		for i, p := range ends {
			known := slices.ContainsFunc(ends[:i], func(later put) bool { return r.g.knew(later.edit, p.edit) })
			if !known && !yield(p) {
				return
			}
		}
	}
}

// at returns a cursor in a version, all of whose edits have run. It is valid until the next call.
func (r *replay) at(version clock) *cursor {
	count, best, far := version.count(), 0, math.MaxInt
	for i, c := range r.cursors {
		if d := c.edits + count - 2*c.seen.common(version); d < far {
			best, far = i, d
		}
	}
	c := r.cursors[best]
	if last := len(r.cursors) - 1; far > 0 && (best != last || last+1 < maxCursors) { // others go on from there
		if last+1 < maxCursors {
			r.cursors = append(r.cursors, &cursor{shown: make([][]int32, len(r.texts))})
			last++
		}
		r.cursors[last].copy(c)
		c, best = r.cursors[last], last
	}
	r.move(c, version)
	copy(r.cursors[1:], r.cursors[:best])
	r.cursors[0] = c
	return c
}

func (c *cursor) copy(from *cursor) {
	c.seen, c.edits = append(c.seen[:0], from.seen...), from.edits
	c.lens = append(c.lens[:0], from.lens...)
	for i := range from.shown {
		c.shown[i] = append(c.shown[i][:0], from.shown[i]...)
	}
}

// move takes a cursor to a version, back over the edits that it has not and on over those that it has.
func (r *replay) move(c *cursor, to clock) {
	for no := range c.seen {
		for chain := int32(no); c.seen[no] > to.of(chain); {
			r.step(c, chain, r.g.chains[no].edits[c.seen[no]-1], -1)
		}
	}
	for no, n := range to {
		chain := int32(no)
		for c.seen = c.seen.with(chain); c.seen[no] < n; {
			r.step(c, chain, r.g.chains[no].edits[c.seen[no]], 1)
		}
	}
}

// step takes a cursor over an edit.
func (r *replay) step(c *cursor, chain, e, by int32) {
	to := len(r.spans)
	if int(e)+1 < len(r.ran) {
		to = r.ran[e+1].spans
	}
	changed := r.spans[r.ran[e].spans:to]
	r.count(c, changed, -1)
	c.seen[chain] += by
	c.edits += int(by)
	r.count(c, changed, 1)
}

// count adds what a cursor shows of some spans to what it counts, or takes it off. What an edit both put in and took
// out is never shown.
func (r *replay) count(c *cursor, spans []span, sign int32) {
	for _, of := range spans {
		s := r.texts[of.field]
		for item := of.first; item < of.first+of.n; {
			run := &s.runs[s.begins[item]]
			if s.shows(run, c.seen) {
				c.add(of.field, run.block, sign*run.n)
			}
			item += run.n
		}
	}
}

func (c *cursor) add(field, block, n int32) {
	c.shown[field][block] += n
	c.lens[field] += n
}

// read fills the cells of v with what a version says.
func (r *replay) read(version clock, v Value) {
	for i, s := range r.texts {
		if s != nil {
			v.cells[i] = s.read(version)
			continue
		}
		for p := range r.latest(i, version) {
			if p.cell.set {
				v.cells[i] = p.cell
				break
			}
		}
	}
}
