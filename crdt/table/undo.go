package table

import "unsafe"

// Undo makes a series of writes to tables atomic. It lists the writes, so its cost does not grow with the number or
// the size of the tables. [Layout.Track] connects it to them. The zero Undo is ready to use.
type Undo struct {
	writes []write
	depth  int // the calls of [Undo.Do] in progress
}

// write is what it takes to revert one change of a row.
type write struct {
	head    *head
	tree    *tree // the tree before the change, which the change may have replaced with a copy
	len     int   // the number of rows before the change
	key     unsafe.Pointer
	old     item // what the B-tree held for the key, if hadItem
	hadItem bool
	inPlace bool // whether the change modified tree itself
}

// Do runs change, and reverts its writes to the tracked tables if it fails. Calls may nest. Clones and iterations
// that began meanwhile keep what they saw. After a panic, the writes remain.
func (u *Undo) Do(change func() error) error {
	start := len(u.writes)
	u.depth++
	defer func() {
		if u.depth--; u.depth == 0 {
			u.truncate(0)
		}
	}()
	err := change()
	if err != nil {
		for i := len(u.writes) - 1; i >= start; i-- {
			u.writes[i].revert()
		}
		u.truncate(start)
	}
	return err
}

// truncate drops the writes from the nth on, and with them the rows that they replaced.
func (u *Undo) truncate(n int) {
	clear(u.writes[n:])
	u.writes = u.writes[:n]
}

// add notes a write that has just been made. It does nothing outside [Undo.Do], or if u is nil.
func (u *Undo) add(w write) {
	if u != nil && u.depth > 0 {
		w.inPlace = w.head.tree == w.tree
		u.writes = append(u.writes, w)
	}
}

func (w write) revert() {
	if !w.inPlace {
		w.head.tree = w.tree // it is shared, and so unchanged
		return
	}
	t := w.head.writable()
	if t.len = w.len; w.hadItem {
		changes(t).Set(w.old)
	} else {
		changes(t).Delete(t.keyItem(w.key))
	}
}
