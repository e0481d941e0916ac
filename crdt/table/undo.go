package table

import "unsafe"

// Undo makes a series of writes to tables atomic, without copying them. A table that shares its rows with a clone is
// reverted by pointing it at those again. Any other is written in place, and Undo lists the rows that change.
//
// The zero Undo is ready to use. Keep it for later calls, which then allocate nothing.
type Undo struct {
	shared  []sharedTree // of all calls in progress, followed by those tracked for the next
	covered int          // how many of shared belong to calls in progress
	listed  []*head      // the tables whose writes are listed
	writes  []write
	depth   int  // the calls of [Undo.Do] in progress
	held    bool // whether [Undo.Hold] is in progress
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
		h.tree.undo, h.tree.owner = u, h
		u.listed = append(u.listed, h)
	}
}

// add notes a write that a call of [Undo.Do] may have to revert. u may be nil.
func (u *Undo) add(w write) {
	if u != nil && u.depth > 0 {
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
			was.head.tree.untrack(was.head)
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
		u.writes = truncate(u.writes, 0)
		u.release()
	}
}

// Hold runs work that calls [Undo.Do] many times. The tables stay tracked between those calls, which makes the calls
// and all lookups faster. No other goroutine may get one of the tables, or a clone of it, until Hold returns.
func (u *Undo) Hold(work func()) {
	defer func(held bool) {
		u.held = held
		u.release()
	}(u.held)
	u.held = true
	work()
}

// maxHeld is the number of tables above which [Undo.Hold] starts afresh. Some of them have been replaced by their
// clones, and would keep their old rows in memory.
const maxHeld = 256

// release stops tracking all tables, unless a call is still in progress.
func (u *Undo) release() {
	if u.depth > 0 || (u.held && len(u.listed) <= maxHeld) {
		return
	}
	for _, h := range u.listed {
		h.tree.untrack(h)
	}
	u.listed = truncate(u.listed, 0)
}

// untrack ends the listing of h's writes to t, if there is one.
func (t *tree) untrack(h *head) {
	if t.owner == h {
		t.undo, t.owner = nil, nil
		t.recent = nil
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
	t.recent = nil
	if w.hadItem {
		changes(t).Set(w.old)
	} else {
		changes(t).Delete(t.keyItem(w.key))
	}
}
