package history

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
			n.hops = hops
			n.seen = h.entries.Add(more...)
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
