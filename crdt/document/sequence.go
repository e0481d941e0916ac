package document

import (
	"slices"
	"strings"
)

// maxRuns is the maximum number of runs in a block. A position lookup skips whole blocks and then
// scans the runs of one. Only tests change it, to give small texts many blocks.
var maxRuns int32 = 64

// sequence is a replicated growable array (RGA) that holds every item ever inserted into a Text or
// StringList. Items have the same order in all versions: each follows the item after which it was
// inserted, and among concurrent insertions the greater [opID] comes first.
type sequence struct {
	r         *replay
	field     int32
	chars     []rune     // the items of a Text, in insertion order
	items     []string   // the items of a StringList, in insertion order
	begins    []int32    // for each item that begins a run, that run's index
	runs      []run      // runs[0] is an empty sentinel at the start
	deletions []deletion // deletions[0] is unused, so that 0 can mean none
	blocks    []block
	order     []int32 // block indexes in text order
}

// run is a range of consecutive items from one edit that has never been split.
type run struct {
	opID        // ID of the first item; later items have consecutive counters
	first, n    int32
	deletion    int32 // index of its latest deletion in sequence.deletions, or 0
	block, next int32 // next is the following run in the block, or 0
}

// deletion is an entry in a run's list of concurrent deletions: the deleting edit and the index of
// the previous entry.
type deletion struct{ by, before int32 }

// block is a linked list of adjacent runs.
type block struct {
	first, last, runs int32
	minID             opID   // the smallest ID among its runs
	text              string // for a Text, the block's cached content in the latest version
	fresh             bool   // whether text is up to date
}

func newSequence(r *replay, field int32) *sequence {
	return &sequence{r: r, field: field, runs: make([]run, 1), deletions: make([]deletion, 1), order: make([]int32, 1),
		blocks: []block{{runs: 1}}}
}

// isVisible reports whether r is visible in version.
func (s *sequence) isVisible(r *run, version clock) bool {
	s.r.visited++
	if !s.r.g.has(version, r.edit) {
		return false
	}
	for at := r.deletion; at != 0; at = s.deletions[at].before {
		if s.r.g.has(version, s.deletions[at].by) {
			return false
		}
	}
	return true
}

// splice deletes n items at position at, and inserts there the comes items that were last appended
// to s. It returns the number of changes.
func (s *sequence) splice(c *cursor, first opID, at, n, comes int32) uint32 {
	place, behind := s.cut(c, at)
	end := s.remove(c, first.edit, place, behind, n)
	first.no += uint32(n)
	into := s.insert(c, first, place, behind, comes)
	s.splitBlock(max(end, into)) // last block first, because a split shifts later blocks
	s.splitBlock(min(end, into))
	s.splitBlock(place)
	return uint32(n + comes)
}

// insert places the next n items after the run behind, and returns their block's index in s.order.
func (s *sequence) insert(c *cursor, first opID, place int, behind, n int32) int {
	if n == 0 {
		return place
	}
	place, behind = s.skipConcurrent(place, behind, first)
	item := int32(len(s.begins))
	s.begins = append(s.begins, make([]int32, n)...)
	s.link(behind, run{opID: first, first: item, n: n})
	c.add(s.field, s.order[place], n)
	s.r.spans = append(s.r.spans, span{s.field, item, n})
	return place
}

// remove deletes the first left visible items after the run r. It returns the index in s.order of
// the last one's block.
func (s *sequence) remove(c *cursor, e int32, place int, r, left int32) int {
	for left > 0 {
		for r = s.runs[r].next; r == 0; {
			place++
			if c.shown[s.field][s.order[place]] > 0 {
				r = s.blocks[s.order[place]].first
			}
		}
		if !s.isVisible(&s.runs[r], c.seen) {
			continue
		}
		if s.runs[r].n > left {
			s.split(r, left)
		}
		of := &s.runs[r]
		s.deletions = append(s.deletions, deletion{by: e, before: of.deletion})
		of.deletion = int32(len(s.deletions) - 1)
		s.blocks[of.block].fresh = false
		c.add(s.field, of.block, -of.n)
		s.r.spans = append(s.r.spans, span{s.field, of.first, of.n})
		left -= of.n
	}
	return place
}

// cut returns the run that ends at position at in c's version, splitting a run if necessary, and
// its block's index in s.order.
func (s *sequence) cut(c *cursor, at int32) (place int, r int32) {
	if at == 0 {
		return 0, 0
	}
	shown := c.shown[s.field]
	for ; at > shown[s.order[place]]; place++ {
		at -= shown[s.order[place]]
	}
	for r = s.blocks[s.order[place]].first; ; r = s.runs[r].next {
		if of := &s.runs[r]; s.isVisible(of, c.seen) {
			if at <= of.n {
				break
			}
			at -= of.n
		}
	}
	if at < s.runs[r].n {
		s.split(r, at)
	}
	return place, r
}

// skipConcurrent returns the run after which an insertion with the ID with belongs, given that it
// was made after r. It skips concurrent insertions with greater IDs, and everything inserted after
// those.
func (s *sequence) skipConcurrent(place int, r int32, with opID) (int, int32) {
	for {
		next := s.runs[r].next
		in := place
		if next == 0 {
			for in++; in < len(s.order) && s.r.less(with, s.blocks[s.order[in]].minID); {
				in++
			}
			place, r = in-1, s.blocks[s.order[in-1]].last
			if in == len(s.order) {
				return place, r
			}
			next = s.blocks[s.order[in]].first
		}
		if !s.r.less(with, s.runs[next].opID) {
			return place, r
		}
		place, r = in, next
	}
}

// split splits the run r after its first n items.
func (s *sequence) split(r, n int32) {
	rest := s.runs[r]
	rest.no += uint32(n)
	rest.first += n
	rest.n -= n
	s.runs[r].n = n
	s.link(r, rest)
}

// link inserts r after the run behind.
func (s *sequence) link(behind int32, r run) {
	no := int32(len(s.runs))
	before := &s.runs[behind]
	r.block = before.block
	r.next = before.next
	before.next = no
	b := &s.blocks[r.block]
	if b.last == behind {
		b.last = no
	}
	b.runs++
	b.fresh = false
	if s.r.less(r.opID, b.minID) {
		b.minID = r.opID
	}
	s.begins[r.first] = no
	s.runs = append(s.runs, r)
}

// splitBlock halves the block s.order[place] if it has too many runs.
func (s *sequence) splitBlock(place int) {
	from, to := s.order[place], int32(len(s.blocks))
	old := s.blocks[from]
	if old.runs <= maxRuns {
		return
	}
	r := old.first
	for range old.runs/2 - 1 {
		r = s.runs[r].next
	}
	rest := s.runs[r].next
	s.runs[r].next = 0
	s.blocks[from] = s.block(old.first, from)
	s.blocks = append(s.blocks, s.block(rest, to))
	s.order = slices.Insert(s.order, place+1, to)
	for _, c := range s.r.cursors {
		moved := int32(0)
		for r := rest; r != 0; r = s.runs[r].next {
			if of := &s.runs[r]; s.isVisible(of, c.seen) {
				moved += of.n
			}
		}
		c.shown[s.field][from] -= moved
		c.shown[s.field] = append(c.shown[s.field], moved)
	}
}

// block assigns the list of runs that starts at first to the block no, and returns that block.
func (s *sequence) block(first, no int32) block {
	b := block{first: first, minID: s.runs[first].opID}
	for r := first; ; r = s.runs[r].next {
		of := &s.runs[r]
		of.block = no
		b.last = r
		b.runs++
		if s.r.less(of.opID, b.minID) {
			b.minID = of.opID
		}
		if of.next == 0 {
			return b
		}
	}
}

// all iterates over the runs in text order.
func (s *sequence) all(yield func(*run) bool) {
	for _, b := range s.order {
		for r := s.blocks[b].first; ; {
			of := &s.runs[r]
			if !yield(of) {
				return
			}
			r = of.next
			if r == 0 {
				break
			}
		}
	}
}

// read returns the field's content in version.
func (s *sequence) read(version clock) (c cell) {
	if s.items == nil && version.count() == len(s.r.ran) {
		return cell{text: s.now()}
	}
	var text strings.Builder
	for of := range s.all {
		if !s.isVisible(of, version) {
			continue
		}
		if s.items != nil {
			c.items = append(c.items, s.items[of.first:of.first+of.n]...)
			continue
		}
		s.write(&text, of)
	}
	c.text = text.String()
	return c
}

// now returns the latest version of a Text. It rereads only the blocks that have changed.
func (s *sequence) now() string {
	var text strings.Builder
	for _, no := range s.order {
		b := &s.blocks[no]
		if !b.fresh {
			b.text = s.blockText(b.first)
			b.fresh = true
		}
		text.WriteString(b.text)
	}
	return text.String()
}

// blockText returns the latest text of the block that starts with the run first.
func (s *sequence) blockText(first int32) string {
	var text strings.Builder
	for r := first; ; {
		of := &s.runs[r]
		s.r.visited++
		if of.deletion == 0 {
			s.write(&text, of)
		}
		r = of.next
		if r == 0 {
			return text.String()
		}
	}
}

func (s *sequence) write(text *strings.Builder, of *run) {
	for _, char := range s.chars[of.first : of.first+of.n] {
		text.WriteRune(char)
	}
}
