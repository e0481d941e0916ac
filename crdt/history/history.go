package history

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"coop/crdt/column"
	"coop/crdt/reason"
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
	// on its cards. It must depend only on the record.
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
	forked     []record.Key
	sorted     []Ref    // the heads sorted by ID, or nil if stale
	digest     [32]byte // the hash of sorted
	joiner

	// The counterparts of byID and clocks for records loaded from a cache.
	places []place // sorted by ID
	spans  []keptSpan
	thawed map[uint32]*span
}

// Refused is the error for a record that can never be admitted. Only a faulty or
// hostile program writes such a record.
type Refused struct {
	Rule string // "A1" to "A8"
	Why  error  // a reason code if users should see it, otherwise a plain error
}

func (e *Refused) Error() string { return e.Unwrap().Error() }

// Unwrap returns the error as a reason code.
func (e *Refused) Unwrap() error { return reason.New("record/refused", e.Rule, e.Why) }

// Missing is the error for a record whose parents must be admitted first.
type Missing struct{ IDs []record.ID }

func (e *Missing) Error() string { return e.Unwrap().Error() }

// Unwrap returns the error as a reason code.
func (e *Missing) Unwrap() error { return reason.New("record/missing", len(e.IDs), e.IDs[0]) }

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

// Hollow returns the records that arrived header-only. The caller must not modify
// the slice.
func (h *History) Hollow() []Ref { return h.headerOnly }

// Find returns the Ref of an admitted record, or [None] and false.
func (h *History) Find(id record.ID) (Ref, bool) {
	if ref, ok := h.byID[id]; ok {
		return ref, true
	}
	if at, ok := slices.BinarySearchFunc(h.places, id, h.comparePlace); ok {
		return h.places[at].ref, true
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

// Admit checks a record against the admission rules and adds it. It returns the
// record's Ref and whether it is new. An error is a [*Refused] or a [*Missing], or
// wraps [record.ErrTooNew], and leaves the history unchanged.
func (h *History) Admit(r *record.Record) (ref Ref, fresh bool, err error) {
	if ref, ok := h.Find(r.ID); ok {
		return ref, false, nil
	}
	if err := h.checkAlone(r); err != nil {
		return None, false, err
	}
	prev, parents, err := h.resolve(r)
	if err != nil {
		return None, false, err
	}
	if err := h.checkPlace(r, prev, parents); err != nil {
		return None, false, err
	}
	owner, err := h.owner(r, prev, parents)
	if err != nil {
		return None, false, err
	}
	return h.add(r, prev, parents, owner), true, nil
}

// checkAlone checks A1, A3 and A4. Missing ancestors are reported last, so that
// only validly signed records are kept waiting.
func (h *History) checkAlone(r *record.Record) error {
	if r.Hollow && !h.rules.Content(r.Kind) {
		return &Refused{"A1", fmt.Errorf("a %s without its body", r.Kind)}
	}
	if h.Len() > 0 && r.CoopID() != h.coop {
		return &Refused{"A3", reason.New("record/other-coop", r.CoopID(), h.coop)}
	}
	if r.Seq == 1 {
		if err := r.Device.Check(); err != nil {
			return &Refused{"A4", err}
		}
	}
	if err := r.Verify(); err != nil {
		return &Refused{"A4", err}
	}
	if h.Len() == 0 && !r.Founding() {
		return &Missing{[]record.ID{r.Coop}}
	}
	return nil
}

// resolve checks A6 and returns the Refs of prev and the parents.
func (h *History) resolve(r *record.Record) (prev Ref, parents []Ref, err error) {
	var missing []record.ID
	find := func(id record.ID) Ref {
		ref, ok := h.Find(id)
		if !ok {
			missing = append(missing, id)
		}
		return ref
	}
	prev = None
	if r.Seq > 1 {
		prev = find(r.Prev)
	}
	for _, id := range r.Parents {
		parents = append(parents, find(id))
	}
	if missing != nil {
		return None, nil, &Missing{missing}
	}
	return prev, parents, nil
}

// checkPlace checks A7.
func (h *History) checkPlace(r *record.Record, prev Ref, parents []Ref) error {
	depth := uint32(0)
	for _, p := range parents {
		depth = max(depth, h.vertex(p).depth)
	}
	if prev != None {
		p := h.vertex(prev)
		if h.branches[p.branch].device != r.Device {
			return &Refused{"A7", errors.New("prev is by another device")}
		}
		if uint64(p.seq)+1 != r.Seq {
			return &Refused{"A7", fmt.Errorf("seq is %d after %d", r.Seq, p.seq)}
		}
		depth = max(depth, p.depth)
	}
	if r.Depth != uint64(depth)+1 {
		return &Refused{"A7", fmt.Errorf("depth is %d, not %d", r.Depth, depth+1)}
	}
	return nil
}

// owner checks A8 and returns the claim that assigns the device to a member.
func (h *History) owner(r *record.Record, prev Ref, parents []Ref) (claim, error) {
	if prev != None {
		return h.branches[h.vertex(prev).branch].owner, nil
	}
	if c, ok := h.firstClaim(h.devices[r.Device], parents); ok {
		return c, nil
	}
	for _, in := range h.rules.Introduces(r) {
		card := in.SignedBy != record.Key{}
		if in.Device == r.Device && (r.Founding() || (card && h.counts(in, parents))) {
			root, _ := h.firstClaim(h.roots[in.SignedBy], parents)
			return claim{root.ref, in.Member}, nil
		}
	}
	return claim{}, &Refused{"A8", reason.New("record/stranger", r.Device)}
}

// firstClaim returns the earliest claim, by depth and ID, among the ancestors of
// the records in past.
func (h *History) firstClaim(claims []claim, past []Ref) (best claim, ok bool) {
	for _, c := range claims {
		seen := slices.ContainsFunc(past, func(p Ref) bool { return h.InPast(c.ref, p) })
		if seen && (!ok || h.Before(c.ref, best.ref)) {
			best, ok = c, true
		}
	}
	return best, ok
}

// counts reports whether an introduction is valid in a record that descends from
// past.
func (h *History) counts(in Introduction, past []Ref) bool {
	if in.SignedBy == (record.Key{}) {
		return true
	}
	return slices.ContainsFunc(h.roots[in.SignedBy], func(c claim) bool {
		return c.member == in.Member && slices.ContainsFunc(past, func(p Ref) bool { return h.InPast(c.ref, p) })
	})
}

func (h *History) add(r *record.Record, prev Ref, parents []Ref, owner claim) Ref {
	ref := Ref(h.Len())
	n := vertex{
		id: r.ID, seq: uint32(r.Seq), depth: uint32(r.Depth), kind: h.kind(r.Kind), bodyLen: uint32(r.BodyLen),
		prev: prev, parents: h.parents.Add(parents...), time: r.Time,
	}
	seen := h.computeClock(&n)
	no := h.branchFor(r, prev, owner)
	n.branch, seen = no, seen.with(no, n.seq)
	if n.hops == 0 {
		h.clocks[ref] = seen
	}
	if r.Hollow {
		h.headerOnly = append(h.headerOnly, ref)
	}
	h.vertices.Add(n)
	h.byID[r.ID] = ref
	b := h.branches[no]
	b.refs, b.clock = append(b.refs, ref), seen
	if ref == 0 {
		h.coop = r.ID
	}
	delete(h.heads, prev)
	for _, p := range parents {
		delete(h.heads, p)
	}
	h.heads[ref], h.sorted = struct{}{}, nil
	h.introduce(r, ref)
	return ref
}

// computeClock returns the clock of a new record's ancestors. It also sets n.base,
// and stores the delta against it in n unless n needs a full clock.
func (h *History) computeClock(n *vertex) clock {
	n.base = n.prev
	for _, p := range h.parents.Of(n.parents) {
		if n.base == None || h.vertex(p).depth > h.vertex(n.base).depth {
			n.base = p
		}
	}
	if n.base == None {
		return clock{}
	}
	before := h.clockOf(n.base)
	seen := h.joinClocks(h.joinClocks(before, n.prev), h.parents.Of(n.parents)...)
	if hops := h.vertex(n.base).hops + 1; hops < fullClockInterval {
		if more := seen.since(before, maxDeltaEntries); len(more) <= maxDeltaEntries {
			n.hops, n.seen = hops, h.entries.Add(more...)
		}
	}
	return seen
}

// joinClocks returns c joined with the clocks of refs, ignoring None.
func (h *History) joinClocks(c clock, refs ...Ref) clock {
	for _, ref := range refs {
		if ref != None && !h.has(c, ref) {
			c = h.join(c, h.clockOf(ref))
		}
	}
	return c
}

func (h *History) has(c clock, ref Ref) bool {
	return c.at(h.vertex(ref).branch) >= h.vertex(ref).seq
}

// introduce indexes the valid introductions of a newly added record.
func (h *History) introduce(r *record.Record, ref Ref) {
	for _, in := range h.rules.Introduces(r) {
		if !h.counts(in, []Ref{ref}) {
			continue
		}
		if in.Device != (record.Key{}) && !h.hasEarlierClaim(h.devices[in.Device], ref, nil) {
			h.devices[in.Device] = append(h.devices[in.Device], claim{ref, in.Member})
		}
		if in.Root != (record.Key{}) && !h.hasEarlierClaim(h.roots[in.Root], ref, &in.Member) {
			h.roots[in.Root] = append(h.roots[in.Root], claim{ref, in.Member})
		}
	}
}

// hasEarlierClaim reports whether ref descends from one of the claims, for the
// given member or, if that is nil, for any. A claim by ref would then add nothing
// for its descendants, so each branch stores at most one claim per key.
func (h *History) hasEarlierClaim(claims []claim, ref Ref, member *record.ID) bool {
	return slices.ContainsFunc(claims, func(c claim) bool {
		return (member == nil || c.member == *member) && h.InPast(c.ref, ref)
	})
}

// branchFor returns the branch that a record extends. It starts a new one for a
// fork or a device's first record.
func (h *History) branchFor(r *record.Record, prev Ref, owner claim) int32 {
	if prev != None {
		no := h.vertex(prev).branch
		if h.branches[no].tip() == prev {
			return no
		}
	}
	return h.addBranch(&branch{device: r.Device, owner: owner, from: uint32(r.Seq)})
}

func (h *History) addBranch(b *branch) int32 {
	no := int32(len(h.branches))
	h.branches = append(h.branches, b)
	if h.byDevice[b.device] = append(h.byDevice[b.device], no); len(h.byDevice[b.device]) == 2 {
		h.forked = append(h.forked, b.device)
	}
	return no
}

func (h *History) kind(name string) uint32 {
	no, ok := h.kindNo[name]
	if !ok {
		no = uint32(len(h.kinds))
		h.kinds = append(h.kinds, name)
		h.kindNo[name] = no
	}
	return no
}

// clockOf returns the vector clock of a record, including the record itself.
func (h *History) clockOf(ref Ref) clock {
	n := h.vertex(ref)
	if b := h.branches[n.branch]; b.tip() == ref && b.clock.top != nil {
		return b.clock
	}
	if n.hops == 0 {
		return h.fullClock(ref)
	}
	c, known := h.rebuilt[ref]
	if known {
		return c
	}
	c = h.clockOf(n.base).with(n.branch, n.seq)
	for _, e := range h.entries.Of(n.seen) {
		c = c.with(e.branch, max(e.seq, c.at(e.branch)))
	}
	h.made += uint64((1 + int(n.seen.Len)) * (1 + c.high))
	if len(h.rebuilt) == maxRebuiltClocks {
		clear(h.rebuilt)
	}
	h.rebuilt[ref] = c
	return c
}

// InPast reports whether e is f or an ancestor of f. It takes constant time.
func (h *History) InPast(e, f Ref) bool {
	n := h.vertex(e)
	return e <= f && h.seen(f, n.branch) >= n.seq
}

// seen returns the highest sequence number of a branch in f's causal history.
func (h *History) seen(f Ref, no int32) uint32 {
	h.steps++
	for at := f; at != None; at = h.vertex(at).base {
		n := h.vertex(at)
		if n.branch == no {
			return n.seq
		}
		if n.hops == 0 {
			return h.fullClockAt(at, no)
		}
		for _, e := range h.entries.Of(n.seen) {
			if e.branch == no {
				return e.seq
			}
		}
	}
	return 0
}

// Branch returns the number of the branch that contains a record. A branch is an
// unforked run of one device's records.
func (h *History) Branch(ref Ref) int32 { return h.vertex(ref).branch }

// Introducer returns the ancestor that established a record's [Vertex.Owner].
func (h *History) Introducer(ref Ref) Ref { return h.branches[h.vertex(ref).branch].owner.ref }

// Seen returns the highest sequence number of a branch in a record's causal
// history, or 0 if there is none.
func (h *History) Seen(ref Ref, branch int32) uint64 { return uint64(h.seen(ref, branch)) }

// Gained returns the branches on which ref has seen more than its ancestor
// earlier, which may be [None].
func (h *History) Gained(earlier, ref Ref) (branches []int32) {
	for _, e := range h.clockOf(ref).since(h.joinClocks(clock{}, earlier), len(h.branches)) {
		branches = append(branches, e.branch)
	}
	return branches
}

// Steps returns the number of ancestry lookups so far, a machine-independent
// measure of the graph's cost.
func (h *History) Steps() uint64 { return h.steps }

// ClockBytes estimates the memory allocated for vector clocks so far. No ancestry
// index stays small for every graph, so nodes charge this to the party that
// supplied the records.
func (h *History) ClockBytes() int64 { return int64(h.made) * 24 }

// Before orders records by depth, then ID. The order is the same on all nodes and
// puts every record after its ancestors.
func (h *History) Before(a, b Ref) bool {
	x, y := h.vertex(a), h.vertex(b)
	if x.depth != y.depth {
		return x.depth < y.depth
	}
	return x.id.Compare(y.id) < 0
}
