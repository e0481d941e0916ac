package history

import (
	"maps"
	"slices"
	"sort"

	"coop/crdt/record"
)

// Heads returns the records without children, sorted by ID.
func (h *History) Heads() []Ref {
	h.sortHeads()
	return slices.Clone(h.sorted)
}

func (h *History) sortHeads() {
	if h.sorted != nil {
		return
	}
	h.sorted = slices.SortedFunc(maps.Keys(h.heads), func(a, b Ref) int { return h.ID(a).Compare(h.ID(b)) })
	var ids []byte
	for _, ref := range h.sorted {
		ids = append(ids, h.vertex(ref).id[:]...)
	}
	h.digest = record.DomainFrontier.Hash(ids)
}

// Tips returns the last record of every branch, most recently admitted first.
// Together they form the frontier (docs/protocol/accepting.md 8).
func (h *History) Tips() []Ref {
	tips := make([]Ref, len(h.branches))
	for i, b := range h.branches {
		tips[i] = b.tip()
	}
	slices.Sort(tips)
	slices.Reverse(tips)
	return tips
}

// TipsOf returns a device's last records: none if it has written nothing, and
// several if it forked.
func (h *History) TipsOf(device record.Key) []Ref {
	var tips []Ref
	for _, no := range h.byDevice[device] {
		tips = append(tips, h.branches[no].tip())
	}
	return tips
}

// Digest returns a SHA-256 hash of the sorted head IDs. Histories with equal
// digests hold the same records.
func (h *History) Digest() [32]byte {
	h.sortHeads()
	return h.digest
}

// Uncovered returns the tips that are not in the causal history of a tip for which
// covers is true. It skips tips that are already covered, and looks only at the
// heads if covers is true for all of them.
func (h *History) Uncovered(covers func(tip Ref) bool) (bare []Ref) {
	if !slices.ContainsFunc(h.Heads(), func(head Ref) bool { return !covers(head) }) {
		return nil
	}
	var covered clock
	for _, tip := range h.Tips() {
		switch {
		case h.has(covered, tip):
		case covers(tip):
			covered = h.joinClocks(covered, tip)
		default:
			bare = append(bare, tip)
		}
	}
	return bare
}

// Branches returns a device's number of branches, and whether a record that
// follows prev would start another.
func (h *History) Branches(device record.Key, prev record.ID) (n int, another bool) {
	ref, ok := h.Find(prev)
	return len(h.byDevice[device]), !ok || h.branches[h.vertex(ref).branch].tip() != ref
}

// Forked returns the devices that equivocated. The caller must not modify the
// slice.
func (h *History) Forked() []record.Key { return h.forked }

// Beyond returns the records outside the causal history of known, in order of
// admission, so parents come first. It costs one step per result and per branch.
func (h *History) Beyond(known []Ref) []Ref {
	seen := h.joinClocks(clock{}, known...)
	var out []Ref
	for no, b := range h.branches {
		if to := seen.at(int32(no)); to < b.from {
			out = append(out, b.refs...)
		} else {
			out = append(out, b.refs[min(int(to-b.from)+1, len(b.refs)):]...)
		}
	}
	slices.Sort(out)
	return out
}

// Back returns the record n positions before ref on its device's chain, or [None].
func (h *History) Back(ref Ref, n uint64) Ref {
	for ref != None {
		node := h.vertex(ref)
		b := h.branches[node.branch]
		if n <= uint64(node.seq-b.from) {
			return b.refs[uint64(node.seq-b.from)-n]
		}
		n -= uint64(node.seq-b.from) + 1
		ref = h.vertex(b.refs[0]).prev
	}
	return None
}

// FirstWith returns the first record on the chain ending at tip that has ref in
// its causal history, or [None].
func (h *History) FirstWith(ref, tip Ref) Ref {
	with := sort.Search(int(h.vertex(tip).seq), func(k int) bool { return !h.InPast(ref, h.Back(tip, uint64(k))) })
	if with == 0 {
		return None
	}
	return h.Back(tip, uint64(with-1))
}

// Fork returns two records that a device signed with the same sequence number, if
// there are any. They prove that the device, or a copy of its key, equivocated.
func (h *History) Fork(device record.Key) (a, b Ref, ok bool) {
	branches := h.byDevice[device]
	if len(branches) < 2 {
		return None, None, false
	}
	// The first branch starts at sequence number 1. The second splits from it, or
	// starts at 1 too.
	first, second := h.branches[branches[0]], h.branches[branches[1]]
	return first.refs[second.from-first.from], second.refs[0], true
}

// FirstFork returns the first two records, by [History.Before], with the lowest
// sequence number that a forked device used twice. Unlike [History.Fork], it gives
// the same result on all nodes with the same records, and visits each of the
// device's branches.
func (h *History) FirstFork(device record.Key) (a, b Ref) {
	all := h.byDevice[device]
	slot := uint32(record.MaxSeq)
	for _, no := range all[1:] {
		slot = min(slot, h.branches[no].from)
	}
	a, b = h.branches[all[0]].refs[slot-1], None
	for _, no := range all[1:] {
		switch ref := h.branches[no].refs[0]; {
		case h.branches[no].from != slot:
		case h.Before(ref, a):
			a, b = ref, a
		case b == None || h.Before(ref, b):
			b = ref
		}
	}
	return a, b
}

// IntroducedBy returns the first record, by [History.Before], that introduces a
// device, or [None] and false.
func (h *History) IntroducedBy(device record.Key) (Ref, bool) { return h.first(h.devices[device]) }

// RootIntroducedBy is like [History.IntroducedBy] for a root key.
func (h *History) RootIntroducedBy(root record.Key) (Ref, bool) { return h.first(h.roots[root]) }

func (h *History) first(claims []claim) (Ref, bool) {
	best := None
	for _, c := range claims {
		if best == None || h.Before(c.ref, best) {
			best = c.ref
		}
	}
	return best, best != None
}

// Wrote returns a device's records with from <= Ref < to, grouped by branch.
func (h *History) Wrote(device record.Key, from, to Ref) (refs []Ref) {
	for _, no := range h.byDevice[device] {
		all := h.branches[no].refs
		first, _ := slices.BinarySearch(all, from)
		end, _ := slices.BinarySearch(all, max(from, to))
		refs = append(refs, all[first:end]...)
	}
	return refs
}

// OfKind returns the records of a kind, in order of admission. If there are any,
// it scans all records.
func (h *History) OfKind(name string) []Ref { return h.OfKindFrom(name, 0) }

// OfKindFrom is like [History.OfKind] for the records from first on.
func (h *History) OfKindFrom(name string, first Ref) (refs []Ref) {
	no, known := h.kindNo[name]
	if !known {
		return nil
	}
	h.kindOf = slices.Grow(h.kindOf, h.Len()-len(h.kindOf))
	for ref := len(h.kindOf); ref < h.Len(); ref++ {
		h.kindOf = append(h.kindOf, h.vertex(Ref(ref)).kind)
	}
	for i, kind := range h.kindOf[first:] {
		if kind == no {
			refs = append(refs, first+Ref(i))
		}
	}
	return refs
}
