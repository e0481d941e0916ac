package document

import (
	"slices"
	"strings"
)

// maxRuns bounds the runs of a block: looking for a position passes whole blocks, and then runs of one. Only tests
// change it, so that small texts have many blocks.
var maxRuns int32 = 64

// sequence is all that was ever put into a Text or a StringList, in its place. The order is the same in every version:
// an item stands behind the one it was put behind, and of what was put there apart the greater name is first (RGA).
type sequence struct {
	r      *replay
	field  int32
	chars  []rune     // of a Text: the items, as they were put in
	items  []string   // of a StringList
	begins []int32    // by item: the run that begins with it
	runs   []run      // the first is empty and stands before all
	gone   []deletion // the first is not used
	blocks []block
	order  []int32 // the blocks as they stand in the text
}

// run is items that one edit put in one behind the other, and that were never parted.
type run struct {
	opID        // of the first item; those behind it count on
	first, n    int32
	gone        int32 // who took it out last, in gone; 0: nobody did
	block, next int32 // next in the block; 0: none
}

// taken says who took a run out, and who did before, without knowing it.
type deletion struct{ by, before int32 }

// block is some runs that stand together.
type block struct {
	first, last, runs int32
	least             opID   // of the runs
	text              string // of a Text: what its latest version has there
	fresh             bool   // nothing changed there since
}

func newSequence(r *replay, field int32) *sequence {
	return &sequence{r: r, field: field, runs: make([]run, 1), gone: make([]deletion, 1), order: make([]int32, 1),
		blocks: []block{{runs: 1}}}
}

// shows reports whether a version shows a run.
func (s *sequence) shows(r *run, version clock) bool {
	s.r.visited++
	if !s.r.g.has(version, r.edit) {
		return false
	}
	for at := r.gone; at != 0; at = s.gone[at].before {
		if s.r.g.has(version, s.gone[at].by) {
			return false
		}
	}
	return true
}

// splice takes n items out from position at on, puts the next ones in there, and returns how many changes that makes.
func (s *sequence) splice(c *cursor, first opID, at, n, comes int32) uint32 {
	place, behind := s.cut(c, at)
	end := s.remove(c, first.edit, place, behind, n)
	first.no += uint32(n)
	into := s.insert(c, first, place, behind, comes)
	s.splitBlock(max(end, into)) // the last one first: to divide one moves those behind it
	s.splitBlock(min(end, into))
	s.splitBlock(place)
	return uint32(n + comes)
}

// insert puts the next n items behind a run, and returns the place of their block.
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

// remove takes out the n items that are shown behind a run, and returns the place of the last one's block.
func (s *sequence) remove(c *cursor, e int32, place int, r, left int32) int {
	for left > 0 {
		for r = s.runs[r].next; r == 0; {
			if place++; c.shown[s.field][s.order[place]] > 0 {
				r = s.blocks[s.order[place]].first
			}
		}
		if !s.shows(&s.runs[r], c.seen) {
			continue
		}
		if s.runs[r].n > left {
			s.split(r, left)
		}
		of := &s.runs[r]
		s.gone = append(s.gone, deletion{by: e, before: of.gone})
		of.gone = int32(len(s.gone) - 1)
		s.blocks[of.block].fresh = false
		c.add(s.field, of.block, -of.n)
		s.r.spans = append(s.r.spans, span{s.field, of.first, of.n})
		left -= of.n
	}
	return place
}

// cut returns the run behind which position at begins in the version of a cursor, and the place of its block.
func (s *sequence) cut(c *cursor, at int32) (place int, r int32) {
	if at == 0 {
		return 0, 0
	}
	shown := c.shown[s.field]
	for ; at > shown[s.order[place]]; place++ {
		at -= shown[s.order[place]]
	}
	for r = s.blocks[s.order[place]].first; ; r = s.runs[r].next {
		if of := &s.runs[r]; s.shows(of, c.seen) {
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

// pass returns the run behind which something with a name comes that is put behind r: what others put there without
// knowing it stands before it if it has a greater name, with all that was put behind that.
func (s *sequence) skipConcurrent(place int, r int32, with opID) (int, int32) {
	for {
		next, in := s.runs[r].next, place
		if next == 0 {
			for in++; in < len(s.order) && s.r.less(with, s.blocks[s.order[in]].least); {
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

// split parts a run behind its first n items.
func (s *sequence) split(r, n int32) {
	rest := s.runs[r]
	rest.no += uint32(n)
	rest.first += n
	rest.n -= n
	s.runs[r].n = n
	s.link(r, rest)
}

// link puts a run behind another.
func (s *sequence) link(behind int32, r run) {
	no, before := int32(len(s.runs)), &s.runs[behind]
	r.block, r.next, before.next = before.block, before.next, no
	b := &s.blocks[r.block]
	if b.last == behind {
		b.last = no
	}
	b.runs++
	b.fresh = false
	if s.r.less(r.opID, b.least) {
		b.least = r.opID
	}
	s.begins[r.first] = no
	s.runs = append(s.runs, r)
}

// divide makes two blocks of one that has too many runs.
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
			if of := &s.runs[r]; s.shows(of, c.seen) {
				moved += of.n
			}
		}
		c.shown[s.field][from] -= moved
		c.shown[s.field] = append(c.shown[s.field], moved)
	}
}

// block makes a block of the runs from one on.
func (s *sequence) block(first, no int32) block {
	b := block{first: first, least: s.runs[first].opID}
	for r := first; ; r = s.runs[r].next {
		of := &s.runs[r]
		of.block = no
		b.last = r
		b.runs++
		if s.r.less(of.opID, b.least) {
			b.least = of.opID
		}
		if of.next == 0 {
			return b
		}
	}
}

// all returns the runs as they stand in the text.
func (s *sequence) all(yield func(*run) bool) {
	for _, b := range s.order {
		for r := s.blocks[b].first; ; {
			of := &s.runs[r]
			if !yield(of) {
				return
			}
			if r = of.next; r == 0 {
				break
			}
		}
	}
}

// read returns what a version says.
func (s *sequence) read(version clock) (c cell) {
	if s.items == nil && version.count() == len(s.r.ran) {
		return cell{text: s.now()}
	}
	var text strings.Builder
	for of := range s.all {
		if !s.shows(of, version) {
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

// now returns what the latest version of a Text says. Only blocks that changed since are read anew.
func (s *sequence) now() string {
	var text strings.Builder
	for _, no := range s.order {
		b := &s.blocks[no]
		if !b.fresh {
			b.text, b.fresh = s.blockText(b.first), true
		}
		text.WriteString(b.text)
	}
	return text.String()
}

// saysNow returns what the latest version has of a block that begins with a run.
func (s *sequence) blockText(first int32) string {
	var text strings.Builder
	for r := first; ; {
		of := &s.runs[r]
		if s.r.visited++; of.gone == 0 {
			s.write(&text, of)
		}
		if r = of.next; r == 0 {
			return text.String()
		}
	}
}

func (s *sequence) write(text *strings.Builder, of *run) {
	for _, char := range s.chars[of.first : of.first+of.n] {
		text.WriteRune(char)
	}
}
