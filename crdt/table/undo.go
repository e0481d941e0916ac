package table

import "unsafe"

// Undo makes a series of writes to tables atomic, without copying them. A table that shares its rows with a clone is
// reverted by pointing it at those again. Any other is written in place, and Undo lists the rows that change.
//
// The zero Undo is ready to use. Keep it for later calls, which then allocate nothing.
type Undo struct {
	shared  []sharedTree // of all calls in progress, followed by those tracked for the next
	covered int          // how many of shared belong to calls in progress
	listed  []*tree      // the trees whose writes are listed
	writes  []write
	depth   int // the calls of [Undo.Do] in progress
}

// sharedTree is the tree that a table had when it was tracked.
type sharedTree struct {
	head *head
	tree *tree
}

// write is what it takes to revert one change of a row.
type write struct {
	head    *head
	len     int // the number of rows before the change
	key     unsafe.Pointer
	old     item // what the B-tree held for the key, if hadItem
	hadItem bool
}

func (u *Undo) track(h *head) {
	switch {
	case h.tree.owner == h: // an outer call lists its writes
	case h.tree.shared:
		u.shared = append(u.shared, sharedTree{h, h.tree})
	default:
		u.listWritesOf(h)
	}
}

func (u *Undo) listWritesOf(h *head) {
	h.tree.undo, h.tree.owner = u, h
	u.listed = append(u.listed, h.tree)
}

// add notes a write, unless u is nil.
func (u *Undo) add(w write) {
	if u != nil {
		u.writes = append(u.writes, w)
	}
}

// Do runs change. If that fails, it reverts the writes to the tables that [Layout.Track] has named since the previous
// call. Calls may nest if each tracks the same tables. Clones and iterations that began meanwhile keep what they saw.
// After a panic, the writes remain.
func (u *Undo) Do(change func() error) error {
	outer, start := u.covered, len(u.writes)
	u.covered = len(u.shared)
	u.depth++
	defer u.end(outer)
	err := change()
	if err != nil {
		for i := len(u.writes) - 1; i >= start; i-- {
			u.writes[i].revert()
		}
		u.writes = truncate(u.writes, start)
		for _, was := range u.shared[outer:] {
			was.head.tree = was.tree
		}
	}
	return err
}

// end leaves a call, given what the calls around it cover.
func (u *Undo) end(outer int) {
	u.shared, u.covered = truncate(u.shared, outer), outer
	u.depth--
	if u.depth == 0 {
		for _, t := range u.listed {
			t.undo, t.owner = nil, nil
		}
		u.listed, u.writes = truncate(u.listed, 0), truncate(u.writes, 0)
	}
}

// truncate is like s[:n], but lets the garbage collector have what the rest points to.
func truncate[T any](s []T, n int) []T {
	clear(s[n:])
	return s[:n]
}

func (w write) revert() {
	t := w.head.writable()
	t.len = w.len
	if w.hadItem {
		changes(t).Set(w.old)
	} else {
		changes(t).Delete(t.keyItem(w.key))
	}
}
