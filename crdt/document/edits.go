package document

import (
	"slices"
	"sort"
	"unicode/utf8"

	"coop/crdt/history"
	"coop/crdt/record"
)

// size holds the quantities that [MaxEdits], [MaxLenBytes] and [MaxChars] limit.
type size struct{ edits, lenBytes, chars int }

func (s size) plus(other size) size {
	return size{s.edits + other.edits, s.lenBytes + other.lenBytes, s.chars + other.chars}
}

func (s size) minus(other size) size {
	return size{s.edits - other.edits, s.lenBytes - other.lenBytes, s.chars - other.chars}
}

// sizeOf returns the size of one record.
func sizeOf(body []byte, ops []Op) size {
	s := size{edits: 1, lenBytes: len(body)}
	for i := range ops {
		if ops[i].Verb == VerbSplice {
			s.chars += int(ops[i].Del) + utf8.RuneCountInString(ops[i].Text)
		}
	}
	return s
}

// edit is an accepted record of a document, including the creating one. Other code refers to edits
// by their index in [edits].all.
type edit struct {
	ref   history.Ref
	chain int32
	pos   int32 // index within its chain
}

// chain holds a document's edits from one branch of one device's history. Each descends from those
// before it, so any record's ancestors include a prefix of the chain.
type chain struct {
	branch int32
	device record.Key
	depth  uint64 // depth of the first edit
	edits  []int32
	seqs   []uint64 // the device's sequence number of each edit
	upTo   []size   // cumulative size up to and including each edit
	head   bool     // whether the last edit is a head of the document
}

// clock is a version vector: for each chain, the number of its edits in a version. Missing entries
// are zero.
type clock []int32

func (c clock) of(chain int32) int32 {
	if int(chain) < len(c) {
		return c[chain]
	}
	return 0
}

// with extends c to have an entry for chain. It may modify c.
func (c clock) with(chain int32) clock {
	for int(chain) >= len(c) {
		c = append(c, 0)
	}
	return c
}

// join returns the union of c and other. It may modify c.
func (c clock) join(other clock) clock {
	c = c.with(int32(len(other)) - 1)
	for no, n := range other {
		c[no] = max(c[no], n)
	}
	return c
}

// count returns the number of edits in c.
func (c clock) count() int { return c.common(c) }

// common returns the number of edits in both c and other.
func (c clock) common(other clock) int {
	n := 0
	for no := range min(len(c), len(other)) {
		n += int(min(c[no], other[no]))
	}
	return n
}

// is reports whether c and other are the same version.
func (c clock) is(other clock) bool {
	both := c.common(other)
	return both == c.count() && both == other.count()
}

// edits is the causal graph of a document's edits.
type edits struct {
	h      *history.History
	all    []edit
	chains []chain
	linear bool            // no edits are concurrent, so there is nothing to merge
	named  map[int32]clock // the base version of each edit that names one explicitly
}

func newEdits(h *history.History, created history.Ref, s size) *edits {
	g := &edits{h: h, linear: true, named: map[int32]clock{}}
	g.add(created, nil, false, s)
	return g
}

// add appends an edit that was made on the version on. named says whether the edit named that
// version, rather than basing itself on all its ancestors.
func (g *edits) add(ref history.Ref, on clock, named bool, added size) {
	g.linear = g.linear && on.count() == len(g.all)
	for no, n := range on {
		if int(n) == len(g.chains[no].edits) {
			g.chains[no].head = false
		}
	}
	no := g.chainFor(ref)
	c := &g.chains[no]
	if n := len(c.upTo); n > 0 {
		added = added.plus(c.upTo[n-1])
	}
	if named {
		g.named[int32(len(g.all))] = on
	}
	g.all = append(g.all, edit{ref, int32(no), int32(len(c.edits))})
	c.edits = append(c.edits, int32(len(g.all)-1))
	c.seqs = append(c.seqs, g.h.At(ref).Seq)
	c.upTo = append(c.upTo, added)
	c.head = true
}

// chainFor returns the index of ref's chain, creating the chain if necessary.
func (g *edits) chainFor(ref history.Ref) int {
	branch := g.h.Branch(ref)
	for no := range g.chains {
		if g.chains[no].branch == branch {
			return no
		}
	}
	at := g.h.At(ref)
	g.chains = append(g.chains, chain{branch: branch, device: at.Device, depth: at.Depth})
	return len(g.chains) - 1
}

// find returns the index of the edit ref.
func (g *edits) find(ref history.Ref) (int32, bool) {
	branch := g.h.Branch(ref)
	seq := g.h.At(ref).Seq
	for no := range g.chains {
		if of := &g.chains[no]; of.branch == branch {
			i, ok := slices.BinarySearch(of.seqs, seq)
			if ok {
				return of.edits[i], true
			}
		}
	}
	return 0, false
}

// heads returns the edits on which no other edit builds.
func (g *edits) heads() (heads []int32) {
	for no := range g.chains {
		if of := &g.chains[no]; of.head {
			heads = append(heads, of.edits[len(of.edits)-1])
		}
	}
	return heads
}

// now returns the latest version.
func (g *edits) now() clock {
	c := make(clock, len(g.chains))
	for no := range g.chains {
		c[no] = int32(len(g.chains[no].edits))
	}
	return c
}

// past returns the version that consists of ref's ancestors, excluding ref itself.
func (g *edits) past(ref history.Ref) (c clock) {
	own := g.h.Branch(ref)
	at := g.h.At(ref)
	for no := range g.chains {
		of := &g.chains[no]
		if of.depth >= at.Depth { // ancestors have a smaller depth
			continue
		}
		seen := at.Seq - 1
		if of.branch != own {
			seen = g.h.Seen(ref, of.branch)
		}
		n := len(of.seqs)
		if of.seqs[n-1] > seen {
			n = sort.Search(n, func(i int) bool { return of.seqs[i] > seen })
		}
		if n > 0 {
			c = c.with(int32(no))
			c[no] = int32(n)
		}
	}
	return c
}

// before returns the version on which e was made.
func (g *edits) before(e int32) clock {
	if on, ok := g.named[e]; ok {
		return slices.Clone(on)
	}
	return g.past(g.all[e].ref)
}

// after returns the version that e produced.
func (g *edits) after(e int32) clock {
	at := &g.all[e]
	c := g.before(e).with(at.chain)
	c[at.chain]++
	return c
}

// has reports whether the version in contains e.
func (g *edits) has(in clock, e int32) bool {
	at := &g.all[e]
	return at.pos < in.of(at.chain)
}

// isBasedOn reports whether e was made on a version that contains other.
func (g *edits) isBasedOn(e, other int32) bool {
	if on, ok := g.named[e]; ok {
		return g.has(on, other)
	}
	return e != other && g.h.InPast(g.all[other].ref, g.all[e].ref)
}

// ends returns the last edit of each chain in a version.
func (g *edits) ends(c clock) []int32 {
	var ends []int32
	for no, n := range c {
		if n > 0 {
			ends = append(ends, g.chains[no].edits[n-1])
		}
	}
	return ends
}

// last returns the last edit in the version c by depth and ID.
func (g *edits) last(c clock) history.Ref {
	return g.all[slices.MaxFunc(g.ends(c), g.compare)].ref
}

// ownSize returns the total size of device's edits in the version c.
func (g *edits) ownSize(c clock, device record.Key) (s size) {
	for no, n := range c {
		if of := &g.chains[no]; n > 0 && of.device == device {
			s = s.plus(of.upTo[n-1])
		}
	}
	return s
}

// own returns the union of the versions that device's edits in c produced. The device has certainly
// seen that version.
func (g *edits) own(c clock, device record.Key) (known clock) {
	for no, n := range c {
		if of := &g.chains[no]; n > 0 && of.device == device {
			known = known.join(g.after(of.edits[n-1]))
		}
	}
	return known
}

// between returns the edits that are in to but not in from, in the order in which they were added,
// so parents come first.
func (g *edits) between(from, to clock) []int32 {
	var list []int32
	for no, n := range to {
		if have := from.of(int32(no)); have < n {
			list = append(list, g.chains[no].edits[have:n]...)
		}
	}
	slices.Sort(list)
	return list
}

// compare orders edits by depth and ID, like [history.History.Before].
func (g *edits) compare(a, b int32) int {
	switch {
	case a == b:
		return 0
	case g.h.Before(g.all[a].ref, g.all[b].ref):
		return -1
	}
	return 1
}

// sorted returns all edits by depth and ID.
func (g *edits) sorted() []int32 {
	return slices.SortedFunc(slices.Values(g.between(nil, g.now())), g.compare)
}
