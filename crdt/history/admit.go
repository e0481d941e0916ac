package history

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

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
	if r.HeaderOnly && !h.rules.Content(r.Kind) {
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
		if in.Device != r.Device {
			continue
		}
		isRequest := in.SignedBy != record.Key{}
		if r.Founding() || (isRequest && h.counts(in, parents)) {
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
	n.branch = no
	seen = seen.with(no, n.seq)
	if n.hops == 0 {
		h.clocks[ref] = seen
	}
	if r.HeaderOnly {
		h.headerOnly = append(h.headerOnly, ref)
	}
	h.vertices.Add(n)
	h.byID[r.ID] = ref
	b := h.branches[no]
	b.refs = append(b.refs, ref)
	b.clock = seen
	if ref == 0 {
		h.coop = r.ID
	}
	delete(h.heads, prev)
	for _, p := range parents {
		delete(h.heads, p)
	}
	h.heads[ref] = struct{}{}
	h.sorted = nil
	h.introduce(r, ref)
	return ref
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
	h.byDevice[b.device] = append(h.byDevice[b.device], no)
	if len(h.byDevice[b.device]) == 2 {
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
