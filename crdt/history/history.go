package history

import (
	"cmp"

	"coop/crdt/column"
	"coop/crdt/record"
)

// Ref is a record's index in this node's order of admission, from 0. It has no
// meaning on other nodes.
type Ref int32

// Compare orders Refs by admission.
func (r Ref) Compare(o Ref) int { return cmp.Compare(r, o) }

// None is the Ref of no record.
const None Ref = -1

const (
	fullClockInterval = 16 // bounds the records that an ancestry query visits
	maxDeltaEntries   = 16 // a record with a larger delta stores a full clock, which shares memory
	// size of the cache of reconstructed clocks
	maxRebuiltClocks = 1024
)

// Introduction is a record's statement that a device or root key belongs to a
// member.
type Introduction struct {
	Member   record.ID
	Device   record.Key // the device introduced, or zero
	Root     record.Key // the root key introduced, or zero
	SignedBy record.Key // if set, valid only if the record's ancestors introduce this root key for Member
}

// Rules supplies the knowledge of record kinds that admission needs.
type Rules struct {
	// Introduces returns a record's introductions, after verifying the signatures
	// on its join requests and device grants. It must depend only on the record.
	Introduces func(*record.Record) []Introduction
	// Content reports whether records of a kind may be header-only.
	Content func(kind string) bool
}

// Vertex is the metadata of an admitted record.
type Vertex struct {
	ID      record.ID
	Device  record.Key
	Owner   record.ID // the device's member, according to the ancestors of its first record
	Seq     uint64
	Depth   uint64
	Kind    string
	Prev    Ref
	Parents []Ref // must not be modified
	Time    int64 // Unix milliseconds, by the author's clock
	BodyLen int   // length in bytes, from the header
}

// entry is one component of a vector clock: the highest sequence number seen on a
// branch.
type entry struct {
	branch int32
	seq    uint32
}

// vertex is the stored form of a [Vertex]. It has no pointers, so the garbage
// collector skips it and a cache can be used in place.
type vertex struct {
	id      record.ID
	time    int64
	branch  int32
	seq     uint32
	depth   uint32
	kind    uint32
	bodyLen uint32
	base    Ref // the deepest of prev and the parents
	prev    Ref
	parents column.Run
	seen    column.Run // the clock's delta against base, in entries, by branch; omits its own branch
	top     uint32     // the root span of a cached full clock, or 0
	high    uint8      // the height of that clock
	hops    uint8      // number of base links to a record with a full clock
	_       [6]byte
}

// branch is an unforked run of one device's records.
type branch struct {
	device record.Key
	owner  claim
	from   uint32 // sequence number of the first record
	refs   []Ref
	clock  clock // the clock of the last record, unless that came from a cache
}

func (b *branch) tip() Ref { return b.refs[len(b.refs)-1] }

// claim is an introduction of a key for a member, and the record that made it.
type claim struct {
	ref    Ref
	member record.ID
}

// History is a set of admitted records. It is not safe for concurrent use.
type History struct {
	rules      Rules
	coop       record.ID
	vertices   column.List[vertex]
	parents    column.List[Ref]
	entries    column.List[entry]
	headerOnly []Ref
	byID       map[record.ID]Ref
	clocks     map[Ref]clock // the full clocks, for records with hops == 0
	rebuilt    map[Ref]clock // cached clocks of other records, shared by their children
	branches   []*branch
	byDevice   map[record.Key][]int32
	heads      map[Ref]struct{}
	devices    map[record.Key][]claim
	roots      map[record.Key][]claim
	kinds      []string
	kindNo     map[string]uint32
	kindOf     []uint32 // the kinds of the first records, so that searches by kind need not read their vertices
	forked     []record.Key
	sorted     []Ref    // the heads sorted by ID, or nil if stale
	digest     [32]byte // the hash of sorted
	joiner

	// The counterparts of byID and clocks for records loaded from a cache.
	places column.List[place] // sorted by ID
	spans  column.List[keptSpan]
	thawed map[uint32]*span
}

// New returns an empty history. The first record admitted must be a founding
// record, which determines the co-op.
func New(rules Rules) *History {
	return &History{
		rules:    rules,
		byID:     map[record.ID]Ref{},
		byDevice: map[record.Key][]int32{},
		heads:    map[Ref]struct{}{},
		devices:  map[record.Key][]claim{},
		roots:    map[record.Key][]claim{},
		kindNo:   map[string]uint32{},
		rebuilt:  map[Ref]clock{},
		clocks:   map[Ref]clock{},
		thawed:   map[uint32]*span{},
	}
}

// Coop returns the ID of the founding record, or zero if the history is empty.
func (h *History) Coop() record.ID { return h.coop }

// Len returns the number of admitted records.
func (h *History) Len() int { return h.vertices.Len() }

func (h *History) vertex(ref Ref) *vertex { return h.vertices.At(int(ref)) }

// HeaderOnly returns the records that arrived header-only. The caller must not modify
// the slice.
func (h *History) HeaderOnly() []Ref { return h.headerOnly }

// Find returns the Ref of an admitted record, or [None] and false.
func (h *History) Find(id record.ID) (Ref, bool) {
	if ref, ok := h.byID[id]; ok {
		return ref, true
	}
	if at, ok := h.searchPlaces(id); ok {
		return h.places.At(at).ref, true
	}
	return None, false
}

// ID returns the ID of an admitted record.
func (h *History) ID(ref Ref) record.ID { return h.vertex(ref).id }

// At returns the metadata of an admitted record.
func (h *History) At(ref Ref) Vertex {
	n := h.vertex(ref)
	b := h.branches[n.branch]
	return Vertex{
		ID: n.id, Device: b.device, Owner: b.owner.member, Seq: uint64(n.seq), Depth: uint64(n.depth),
		Kind: h.kinds[n.kind], Prev: n.prev, Parents: h.parents.Of(n.parents), Time: n.time, BodyLen: int(n.bodyLen),
	}
}
