package history

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"maps"
	"slices"
	"sort"
	"strings"

	"coop/crdt/column"
	"coop/crdt/record"
)

// cacheVersion must be raised whenever the format or meaning of a cache changes.
const cacheVersion = 1

// place is an entry of the cached index by ID. It holds the ID's first bytes, so
// most comparisons need not touch the vertex.
type place struct {
	begins uint32
	ref    Ref
}

func idPrefix(id record.ID) uint32 { return binary.BigEndian.Uint32(id[:]) }

// Between returns the IDs of the admitted records from first to last, in no particular order. It visits only the
// matches, and the records that were added since the cache was loaded.
func (h *History) Between(first, last record.ID) (found []record.ID) {
	at, _ := h.searchPlaces(first)
	for ; at < h.places.Len() && h.comparePlace(*h.places.At(at), last) <= 0; at++ {
		found = append(found, h.ID(h.places.At(at).ref))
	}
	for id := range h.byID {
		if id.Compare(first) >= 0 && id.Compare(last) <= 0 {
			found = append(found, id)
		}
	}
	return found
}

// searchPlaces returns the index that id has or would have among the places, and whether it is there.
func (h *History) searchPlaces(id record.ID) (at int, found bool) {
	return sort.Find(h.places.Len(), func(i int) int { return -h.comparePlace(*h.places.At(i), id) })
}

func (h *History) comparePlace(p place, id record.ID) int {
	if order := cmp.Compare(p.begins, idPrefix(id)); order != 0 {
		return order
	}
	return h.ID(p.ref).Compare(id)
}

// keptSpan is a span in a cache: the indexes of its halves or, for a leaf, its
// sequence number. Index 0 means nil.
type keptSpan [2]uint32

type keptBranch struct {
	device record.Key
	owner  claim
	from   uint32
	refs   column.Run
}

type keptClaim struct {
	key record.Key
	claim
}

// Save writes a cache of the history for [Open], in which headerOnly lists the
// records that now lack a body. The format is specific to this machine. The caller
// must check w for errors.
func (h *History) Save(w io.Writer, headerOnly []Ref) {
	vertices, spans := h.keepClocks()
	var branches []keptBranch
	var refs []column.List[Ref]
	var run column.Run
	for _, b := range h.branches {
		run = column.Run{From: run.From + run.Len, Len: uint32(len(b.refs))}
		branches = append(branches, keptBranch{b.device, b.owner, b.from, run})
		refs = append(refs, column.List[Ref]{Added: b.refs})
	}
	column.Write(w, []uint32{cacheVersion})
	column.WriteList(w, vertices)
	column.WriteList(w, h.parents)
	column.WriteList(w, h.entries)
	column.WriteList(w, spans)
	h.savePlaces(w)
	column.Write(w, branches)
	column.WriteList(w, refs...)
	column.Write(w, h.Heads())
	column.Write(w, headerOnly)
	column.Write(w, keepClaims(h.devices))
	column.Write(w, keepClaims(h.roots))
	column.Write(w, []byte(strings.Join(h.kinds, " ")))
}

// keepClocks returns the vertices with their clocks' span indexes, and the
// spans of all clocks. Spans that are shared in memory stay shared.
func (h *History) keepClocks() (column.List[vertex], column.List[keptSpan]) {
	spans := h.spans
	numbers := map[*span]uint32{nil: 0}
	if spans.Len() == 0 {
		spans.Add(keptSpan{})
	}
	for no, s := range h.thawed {
		numbers[s] = no
	}
	var keep func(s *span, high int) uint32
	keep = func(s *span, high int) uint32 {
		no, known := numbers[s]
		if !known {
			k := keptSpan{s.seq}
			if high > 0 {
				k = keptSpan{keep(s.halves[0], high-1), keep(s.halves[1], high-1)}
			}
			no = spans.Add(k).From
			numbers[s] = no
		}
		return no
	}
	vertices := h.vertices
	vertices.Added = slices.Clone(vertices.Added)
	firstAdded := h.Len() - len(vertices.Added)
	for i := range vertices.Added {
		if n := &vertices.Added[i]; n.hops == 0 {
			c := h.clocks[Ref(firstAdded+i)]
			n.top = keep(c.top, c.high)
			n.high = uint8(c.high)
		}
	}
	return vertices, spans
}

// savePlaces writes the index by ID, merging the added records into the cached one.
func (h *History) savePlaces(w io.Writer) {
	added := make([]place, 0, len(h.byID))
	for id, ref := range h.byID {
		added = append(added, place{idPrefix(id), ref})
	}
	slices.SortFunc(added, func(a, b place) int {
		if a.begins != b.begins {
			return cmp.Compare(a.begins, b.begins)
		}
		return h.comparePlace(a, h.ID(b.ref))
	})
	all := column.NewWriter[place](w, h.places.Len()+len(added))
	copied := 0
	for _, p := range added {
		at, _ := h.searchPlaces(h.ID(p.ref))
		all.Copy(h.places.Kept(copied, at))
		all.Add(p)
		copied = at
	}
	all.Copy(h.places.Kept(copied, h.places.Len()))
	all.Close()
}

func keepClaims(of map[record.Key][]claim) (all []keptClaim) {
	for _, key := range slices.SortedFunc(maps.Keys(of), record.Key.Compare) {
		for _, c := range of[key] {
			all = append(all, keptClaim{key, c})
		}
	}
	return all
}

// Open loads a history written by [History.Save]. An error means that the cache
// must be discarded.
//
// Records are read in place, so loading costs one step per branch. The caller must
// have verified by checksum that b is intact. It must be 8-byte aligned and must
// not change while the history is in use. Pages is the cache's bulk, or nil.
func Open(rules Rules, b []byte, pages column.Pages) (*History, error) {
	h := New(rules)
	version := column.Read[uint32](&b)
	h.vertices = column.ReadList[vertex](&b, pages)
	h.parents = column.ReadList[Ref](&b, pages)
	h.entries = column.ReadList[entry](&b, pages)
	h.spans = column.ReadList[keptSpan](&b, pages)
	h.places = column.ReadList[place](&b, pages)
	branches := column.Read[keptBranch](&b)
	refs := column.ReadList[Ref](&b, pages)
	heads := column.Read[Ref](&b)
	headerOnly := column.Read[Ref](&b)
	devices := column.Read[keptClaim](&b)
	roots := column.Read[keptClaim](&b)
	kinds := column.Read[byte](&b)
	if b == nil || len(b) > 0 || !slices.Equal(version, []uint32{cacheVersion}) || h.Len() == 0 {
		return nil, errors.New("cache of the history: it is cut off, or of another version or machine")
	}
	h.coop = h.ID(0)
	h.headerOnly = headerOnly
	for _, k := range branches {
		h.addBranch(&branch{device: k.device, owner: k.owner, from: k.from, refs: refs.Of(k.refs)})
	}
	for _, ref := range heads {
		h.heads[ref] = struct{}{}
	}
	for _, k := range devices {
		h.devices[k.key] = append(h.devices[k.key], k.claim)
	}
	for _, k := range roots {
		h.roots[k.key] = append(h.roots[k.key], k.claim)
	}
	for name := range bytes.FieldsSeq(kinds) {
		h.kind(string(name))
	}
	return h, nil
}

// fullClock returns the clock of a record that stores a full one.
func (h *History) fullClock(ref Ref) clock {
	if n := h.vertex(ref); n.top != 0 {
		return clock{h.loadSpan(n.top, int(n.high)), int(n.high)}
	}
	return h.clocks[ref]
}

// loadSpan returns a span from the cache. It always returns the same pointer for
// an index, because joins detect equal subtrees by identity.
func (h *History) loadSpan(no uint32, high int) *span {
	s := h.thawed[no]
	if s == nil && no != 0 {
		k := h.spans.At(int(no))
		s = (&span{seq: k[0]})
		if high > 0 {
			*s = span{halves: [2]*span{h.loadSpan(k[0], high-1), h.loadSpan(k[1], high-1)}}
		}
		h.thawed[no] = s
	}
	return s
}

// fullClockAt is fullClock(ref).at(branch) without allocating.
func (h *History) fullClockAt(ref Ref, branch int32) uint32 {
	n := h.vertex(ref)
	if n.top == 0 {
		return h.clocks[ref].at(branch)
	}
	if branch>>n.high != 0 {
		return 0
	}
	no := n.top
	for bit := int(n.high) - 1; bit >= 0; bit-- {
		no = h.spans.At(int(no))[branch>>bit&1]
	}
	return h.spans.At(int(no))[0]
}
