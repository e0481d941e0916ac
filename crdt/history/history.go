// Package history is the graph of a co-op's records: which are admitted, what
// each has in its past, where devices forked, and what lies beyond a frontier.
//
// Admission is structure only. It is a pure function of a record and its past,
// so its verdict is the same on every node and for ever; whether what a record
// says has any effect is judged elsewhere. The rules are A1 to A8:
//
//	A1  sizes; the body is present and matches, only what can be erased may be hollow
//	A2  strict encoding, seal 0; another version is too new, not refused
//	A3  the record is of our co-op, or is its founding record
//	A4  the device's key and signature are valid
//	A5  seq, prev and parents are well-formed
//	A6  prev and parents are admitted
//	A7  prev is by the same device with seq − 1, and depth is right
//	A8  the device's first record has the device's introduction in its past, or
//	    is itself a device card signed by a root that its past introduces
//
// A1 (sizes), A2 and A5 need nothing but the record: package record holds them.
//
// "Is e in the past of f" takes constant time. Each branch of a device's chain
// has a number; a record keeps, against the deepest that it names, which branches it has seen
// further, and every wholeEvery records its whole clock. A fork starts a branch.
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

// Ref is the place of a record in the order in which this node admitted it,
// counted from 0. It means nothing to any other node.
type Ref int32

// Compare orders records as they were admitted.
func (r Ref) Compare(o Ref) int { return cmp.Compare(r, o) }

// None is no record.
const None Ref = -1

const (
	fullClockInterval = 16 // bounds how many records a look-up of what was seen walks over
	maxDeltaEntries   = 16 // entries: a record that has seen more anew keeps its whole clock, which shares them
	maxRebuiltClocks  = 1024
)

// Introduction is what one record says about who a device belongs to.
type Introduction struct {
	Member   record.ID
	Device   record.Key // the device introduced; zero: none
	Root     record.Key // the root key introduced; zero: none
	SignedBy record.Key // if not zero, it counts only where the record's past introduces this root for Member
}

// Rules is what a history needs to be told about kinds.
type Rules struct {
	// Introduces returns what a record introduces, having checked the
	// signatures of its cards. It must depend on the record alone.
	Introduces func(*record.Record) []Introduction
	// Content reports whether records of a kind may be hollow.
	Content func(kind string) bool
}

// Vertex is what a history tells of one record.
type Vertex struct {
	ID      record.ID
	Device  record.Key
	Owner   record.ID // the member the device belongs to, as the device's first record had it in its past
	Seq     uint64
	Depth   uint64
	Kind    string
	Prev    Ref
	Parents []Ref // must not be changed
	Time    int64 // unix milliseconds, as the author's clock said
	BodyLen int   // bytes, as the header says
}

// entry says how far a branch has been seen: up to the record with this seq.
type entry struct {
	branch int32
	seq    uint32
}

// vertex has no pointers, so that the collector never looks at it, and a cache can have it as it is.
type vertex struct {
	id      record.ID
	time    int64
	branch  int32
	seq     uint32
	depth   uint32
	kind    uint32
	bodyLen uint32
	base    Ref // the deepest of prev and parents
	prev    Ref
	parents column.Run
	seen    column.Run // of entries: what base has not; sorted by branch; without the record's own branch
	top     uint32     // the span of a whole clock, where that lies in a cache; else 0
	high    uint8      // of that clock
	hops    uint8      // from base to base, to a record that keeps its whole clock
	_       [6]byte
}

// branch is an unforked run of one device's records.
type branch struct {
	device record.Key
	owner  claim
	from   uint32 // seq of the first record
	refs   []Ref
	clock  clock // of the last record, unless that lies in a cache
}

func (b *branch) tip() Ref { return b.refs[len(b.refs)-1] }

type claim struct {
	ref    Ref
	member record.ID
}

// History is a set of admitted records. It is not safe for concurrent use.
type History struct {
	rules    Rules
	coop     record.ID
	vertices column.List[vertex]
	parents  column.List[Ref]
	entries  column.List[entry]
	hollow   []Ref
	byID     map[record.ID]Ref
	clocks   map[Ref]clock // of records that are whole
	rebuilt  map[Ref]clock // of some others: all that name one of them share it
	branches []*branch
	byDevice map[record.Key][]int32
	heads    map[Ref]struct{}
	devices  map[record.Key][]claim
	roots    map[record.Key][]claim
	kinds    []string
	kindNo   map[string]uint32
	forked   []record.Key
	sorted   []Ref    // the heads by id; nil: nobody asked since they changed
	digest   [32]byte // of sorted
	joiner

	// These are for the records of a cache what byID and clocks are for the others.
	places []place // by id
	spans  []keptSpan
	thawed map[uint32]*span
}

// Refused says that a record can never be admitted, by which rule and why. Only a broken
// or hostile program makes such a one.
type Refused struct {
	Rule string // "A1" to "A8"
	Why  error  // for people a reason; what tells only an engineer something need be none
}

func (e *Refused) Error() string { return e.Unwrap().Error() }

// Unwrap returns the reason for people.
func (e *Refused) Unwrap() error { return reason.New("record/refused", e.Rule, e.Why) }

// Missing says that a record cannot be judged before others are there.
type Missing struct{ IDs []record.ID }

func (e *Missing) Error() string { return e.Unwrap().Error() }

// Unwrap returns the reason for people.
func (e *Missing) Unwrap() error { return reason.New("record/missing", len(e.IDs), e.IDs[0]) }

// New returns an empty history. The first record it admits must be a founding
// record; it decides which co-op this is.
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

// Coop returns the id of the founding record, zeros while there is none.
func (h *History) Coop() record.ID { return h.coop }

// Len returns the number of admitted records.
func (h *History) Len() int { return h.vertices.Len() }

func (h *History) vertex(ref Ref) *vertex { return h.vertices.At(int(ref)) }

// Hollow returns the records that came without their body. It must not be changed.
func (h *History) Hollow() []Ref { return h.hollow }

// Find returns the place of a record, or None and false.
func (h *History) Find(id record.ID) (Ref, bool) {
	if ref, ok := h.byID[id]; ok {
		return ref, true
	}
	if at, ok := slices.BinarySearchFunc(h.places, id, h.comparePlace); ok {
		return h.places[at].ref, true
	}
	return None, false
}

// ID returns the id of an admitted record.
func (h *History) ID(ref Ref) record.ID { return h.vertex(ref).id }

// At returns what is known of an admitted record.
func (h *History) At(ref Ref) Vertex {
	n := h.vertex(ref)
	b := h.branches[n.branch]
	return Vertex{
		ID: n.id, Device: b.device, Owner: b.owner.member, Seq: uint64(n.seq), Depth: uint64(n.depth),
		Kind: h.kinds[n.kind], Prev: n.prev, Parents: h.parents.Of(n.parents), Time: n.time, BodyLen: int(n.bodyLen),
	}
}

// Admit judges a record and, if no rule speaks against it, adds it. It returns
// the record's place and whether it is new. Errors are *Refused, *Missing, or
// wrap record.ErrTooNew; after an error the history is as it was.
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

// checkAlone holds A1, A3 and A4. What is only missing its past comes last: a
// record that waits has a good signature.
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

// resolve holds A6.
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

// checkPlace holds A7.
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

// owner holds A8 and returns the member the device belongs to, with the record that says so.
func (h *History) owner(r *record.Record, prev Ref, parents []Ref) (claim, error) {
	if prev != None {
		return h.branches[h.vertex(prev).branch].owner, nil
	}
	if c, ok := h.firstClaim(h.devices[r.Device], parents); ok {
		return c, nil
	}
	for _, in := range h.rules.Introduces(r) {
		card := in.SignedBy != record.Key{}
		if in.Device == r.Device && (r.Founding() || card && h.counts(in, parents)) {
			root, _ := h.firstClaim(h.roots[in.SignedBy], parents)
			return claim{root.ref, in.Member}, nil
		}
	}
	return claim{}, &Refused{"A8", reason.New("record/stranger", r.Device)}
}

// firstClaim returns, of the claims in the past of any of the records, the
// first by (depth, id).
func (h *History) firstClaim(claims []claim, past []Ref) (best claim, ok bool) {
	for _, c := range claims {
		seen := slices.ContainsFunc(past, func(p Ref) bool { return h.InPast(c.ref, p) })
		if seen && (!ok || h.Before(c.ref, best.ref)) {
			best, ok = c, true
		}
	}
	return best, ok
}

// counts reports whether an introduction counts in a record with this past.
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
		h.hollow = append(h.hollow, ref)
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

// look returns what a new record has seen, without itself, and notes in it what its base has not.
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

// seeing returns a clock that has seen these records too. None is no record.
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

// introduce remembers what a record that was just added introduces.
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

// repeats reports whether a record has one of these claims in its past, for a member or for anybody. Its own then
// tells nothing to who has seen it: so a branch has one claim to a key.
func (h *History) hasEarlierClaim(claims []claim, ref Ref, member *record.ID) bool {
	return slices.ContainsFunc(claims, func(c claim) bool {
		return (member == nil || c.member == *member) && h.InPast(c.ref, ref)
	})
}

// branchFor returns the branch a record goes on, a new one if it forks or is
// its device's first.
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

// clockOf returns what a record has seen, itself too.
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
	if h.made += uint64((1 + int(n.seen.Len)) * (1 + c.high)); len(h.rebuilt) == maxRebuiltClocks {
		clear(h.rebuilt)
	}
	h.rebuilt[ref] = c
	return c
}

// InPast reports whether e is in the past of f. A record is in its own past.
func (h *History) InPast(e, f Ref) bool {
	n := h.vertex(e)
	return e <= f && h.seen(f, n.branch) >= n.seq
}

// seen returns how far the record f has seen a branch.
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

// Branch returns the number of the unforked run of its device's records that a record stands in.
func (h *History) Branch(ref Ref) int32 { return h.vertex(ref).branch }

// Introducer returns the record in the past of another by which that has its Owner.
func (h *History) Introducer(ref Ref) Ref { return h.branches[h.vertex(ref).branch].owner.ref }

// Seen returns how far a record has seen a branch: up to which seq. 0: not at all.
func (h *History) Seen(ref Ref, branch int32) uint64 { return uint64(h.seen(ref, branch)) }

// Gained returns the branches of which a record has seen more than one in its past; None has seen nothing.
func (h *History) Gained(earlier, ref Ref) (branches []int32) {
	for _, e := range h.clockOf(ref).since(h.joinClocks(clock{}, earlier), len(h.branches)) {
		branches = append(branches, e.branch)
	}
	return branches
}

// Steps counts the looks into a record's past so far: what the graph has cost, whatever the machine.
func (h *History) Steps() uint64 { return h.steps }

// ClockBytes counts the memory that was taken for what records have seen. No index of a graph stays small for
// every graph, so nodes charge this to who brought the records.
func (h *History) ClockBytes() int64 { return int64(h.made) * 24 }

// Before orders records by (depth, id), which puts a record behind its past.
func (h *History) Before(a, b Ref) bool {
	x, y := h.vertex(a), h.vertex(b)
	if x.depth != y.depth {
		return x.depth < y.depth
	}
	return x.id.Compare(y.id) < 0
}
