package document

import (
	"bytes"
	"iter"
	"math"
	"slices"
	"sort"

	"coop/crdt/record"
)

// Limits of the replay cache.
const (
	// maxReplays is the number of cached replays, more than a co-op edits collaboratively at once.
	maxReplays = 128
	// maxReplayBytes limits their estimated total size. A single replay may exceed it.
	maxReplayBytes = 64 << 20
	// maxCursors is the number of cursors per document: one for each concurrently writing device.
	maxCursors = 32

	valueBytes = 80 // estimated overhead of a scalar value, excluding its text
)

// replay represents all versions of a document at once (docs/protocol/documents.md 10.4). Deleted content stays,
// tagged with the edits that inserted and deleted it, so any version can be read by filtering and
// without copying.
//
// The design follows the event graph walker of Gentle and Kleppmann. It differs in keeping cursors
// for several versions, because edits are validated in arrival order.
type replay struct {
	g       *edits
	schema  *Schema
	ran     []appliedEdit
	spans   []span      // the insertions and deletions of all edits, in edit order
	puts    [][][]put   // indexed by field and chain
	texts   []*sequence // indexed by field; nil for a scalar
	cursors []*cursor   // most recently used first
	values  int         // estimated bytes of scalars and list items
	visited int         // number of runs visited: a deterministic measure of cost
}

// appliedEdit is a replay's entry for one edit.
type appliedEdit struct {
	actor [16]byte // breaks ties between equal counters
	next  uint32   // the first counter above those of this edit and its ancestors
	spans int      // index of its first span in replay.spans
}

// opID is the Lamport timestamp that orders changes: a counter, and the edit whose actor breaks
// ties. A run of changes stores only its first opID.
type opID struct {
	no   uint32
	edit int32
}

// span is a range of text or list items that an edit inserted or deleted.
type span struct{ field, first, n int32 }

// put is an assignment to a scalar. A put whose cell is not set is a deletion.
type put struct {
	opID
	cell cell
}

// cursor resolves positions in one version of a document.
type cursor struct {
	seen  clock
	edits int       // number of edits in seen
	shown [][]int32 // visible items, by field and block
	lens  []int32   // total visible items, by field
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

// lenBytes estimates r's memory use.
func (r *replay) lenBytes() int {
	n := 64*len(r.ran) + 12*cap(r.spans) + r.values
	for _, s := range r.texts {
		if s != nil {
			n += 28*cap(s.runs) + 12*cap(s.begins) + 8*cap(s.deletions) + 4*len(r.cursors)*len(s.blocks)
		}
	}
	return n
}

// less orders opIDs by counter, then by actor.
func (r *replay) less(a, b opID) bool {
	if a.no != b.no {
		return a.no < b.no
	}
	return bytes.Compare(r.ran[a.edit].actor[:], r.ran[b.edit].actor[:]) < 0
}

// run applies the next edit, which was made on the version on.
func (r *replay) run(id record.ID, on clock, ops []Op) {
	e := int32(len(r.ran))
	c := r.at(on)
	chain := r.g.all[e].chain
	next := uint32(1)
	for _, end := range r.g.ends(on) {
		next = max(next, r.ran[end].next)
	}
	if e == 0 { // Automerge spends one op on the schema name and one on each empty text or list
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

// op applies op, whose first change has the ID first, and returns the number of changes.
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

// put assigns a scalar and returns the number of changes. As in Automerge, assigning a field's only
// current value or deleting an unset field is not a change.
func (r *replay) put(c *cursor, field int, p put) uint32 {
	there := 0
	same := false
	for old := range r.latest(field, c.seen) {
		if old.cell.set {
			there++
			same = old.cell.num == p.cell.num && old.cell.text == p.cell.text
		}
		if there == 2 {
			break
		}
	}
	repeatsValue := p.cell.set && there == 1 && same
	deletesNothing := !p.cell.set && there == 0
	if repeatsValue || deletesNothing {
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

// latest iterates over the concurrent latest assignments to a scalar in the version in, greatest
// opID first. The first one that is set is the field's value.
func (r *replay) latest(field int, in clock) iter.Seq[put] {
	return func(yield func(put) bool) {
		var ends []put // only each chain's last put matters, since it supersedes the earlier ones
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
			known := slices.ContainsFunc(ends[:i], func(later put) bool { return r.g.isBasedOn(later.edit, p.edit) })
			if !known && !yield(p) {
				return
			}
		}
	}
}

// at returns a cursor for version, all of whose edits must have run. It is valid until the next
// call.
func (r *replay) at(version clock) *cursor {
	count := version.count()
	best := 0
	far := math.MaxInt
	for i, c := range r.cursors {
		if d := c.edits + count - 2*c.seen.common(version); d < far {
			best = i
			far = d
		}
	}
	c := r.cursors[best]
	last := len(r.cursors) - 1
	hasRoom := len(r.cursors) < maxCursors
	if far > 0 && (best != last || hasRoom) { // keep c for reuse
		if hasRoom {
			r.cursors = append(r.cursors, &cursor{shown: make([][]int32, len(r.texts))})
			last++
		}
		r.cursors[last].copy(c)
		c = r.cursors[last]
		best = last
	}
	r.move(c, version)
	copy(r.cursors[1:], r.cursors[:best])
	r.cursors[0] = c
	return c
}

func (c *cursor) copy(from *cursor) {
	c.seen = append(c.seen[:0], from.seen...)
	c.edits = from.edits
	c.lens = append(c.lens[:0], from.lens...)
	for i := range from.shown {
		c.shown[i] = append(c.shown[i][:0], from.shown[i]...)
	}
}

// move repositions c at the version to, by undoing the edits that to lacks and redoing those that
// it has.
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

// step moves c across the edit e: forward if by is 1, backward if it is -1.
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

// count adds the visible items of spans to c's counts, or subtracts them if sign is -1. Items that
// one edit both inserted and deleted are never visible, so they are not counted twice.
func (r *replay) count(c *cursor, spans []span, sign int32) {
	for _, of := range spans {
		s := r.texts[of.field]
		for item := of.first; item < of.first+of.n; {
			run := &s.runs[s.begins[item]]
			if s.isVisible(run, c.seen) {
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

// read fills the cells of v with the given version.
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
