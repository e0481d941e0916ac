package table

import (
	"reflect"
	"sort"
	"sync/atomic"
	"unsafe"

	"github.com/tidwall/btree"
)

// item is an entry of a tree. It is small, because the first write after a clone copies whole nodes.
type item struct {
	key unsafe.Pointer
	tag uint64 // the key's sort prefix, with rowBit in place of its lowest bit
}

// rowBit is set in the tag of an item whose key begins a [pair]. In a tree, any other item is a tombstone for a
// cached row.
const rowBit = 1

func (i item) isRow() bool { return i.tag&rowBit != 0 }

// A prefixFunc returns the sort prefix of a key. It is nil unless the keys are [Prefixed].
type prefixFunc func(key unsafe.Pointer) uint64

// keyItem returns an item without a row.
func (prefix prefixFunc) keyItem(key unsafe.Pointer) item {
	if prefix == nil {
		return item{key: key}
	}
	return item{key, prefix(key) &^ rowBit}
}

func (t *tree) keyItem(key unsafe.Pointer) item { return t.prefix.keyItem(key) }

// rowItem returns the item for a [pair].
func (t *tree) rowItem(row unsafe.Pointer) item {
	i := t.keyItem(row)
	i.tag |= rowBit
	return i
}

// head is the identity of a [Table]. It points to the table's current tree, which it shares with
// its clones until one of them is written to. A clone therefore costs one word.
type head struct{ tree *tree }

// tree is the untyped implementation behind every [Table]: a B-tree of changes over immutable
// cached rows.
//
// It is deliberately not generic. The compiler instantiates a generic type in every package that
// uses it, and a B-tree per table type would dominate build time. Its methods are not inlined for
// the same reason.
type tree struct {
	cached *cachedRows  // the rows loaded from a cache
	btree  any          // later changes, which shadow cached rows; see [changes]
	row    reflect.Type // the type of a row, which is a [pair]
	len    int
	shared bool // whether clones may point to it; it then never changes again

	prefix prefixFunc
	walks  atomic.Int32 // the iterations in progress that began while it was not shared

	undo  *Undo // lists the writes that owner makes; nil outside [Undo.Do]
	owner *head

	// Lookups write to these only within [Undo.Do], when no other goroutine can read the tree.
	path   btree.PathHint // where the previous search ended, which is usually near the next
	sought unsafe.Pointer // room for one key, or nil; see [probe]
	recent unsafe.Pointer // the row that was last found or written, or nil
}

// hint returns what speeds up a search of the B-tree, or nil if others may be reading it.
func (t *tree) hint() *btree.PathHint {
	if t.undo == nil {
		return nil
	}
	return &t.path
}

// remember notes a row for the next lookup, which often has the same key, unless others may be reading the tree.
func (t *tree) remember(row unsafe.Pointer) {
	if t.undo != nil {
		t.recent = row
	}
}

// changes returns the B-tree of t. No field or method of tree names the B-tree's type, or every
// package that can reach a table would compile its methods again.
func changes(t *tree) *btree.BTreeG[item] { return t.btree.(*btree.BTreeG[item]) }

// degree is small because the first write after a clone copies every node on its path.
const degree = 8

// comparer is a [keyOrder] of any type.
type comparer interface {
	less(a, b unsafe.Pointer) bool
	prefixer() prefixFunc
}

// newTree returns an empty tree for rows of the type that row points to.
//
//go:noinline
func newTree(order comparer, row any) *tree {
	less := func(a, b item) bool {
		if a.tag^b.tag > rowBit { // the prefixes differ
			return a.tag < b.tag
		}
		return order.less(a.key, b.key)
	}
	return &tree{cached: &cachedRows{}, row: reflect.TypeOf(row).Elem(), prefix: order.prefixer(),
		btree: btree.NewBTreeGOptions(less, btree.Options{NoLocks: true, Degree: degree})}
}

// share returns the head of a clone. The cost is deferred to the first write, because most clones
// are only read and most tables do not change between clones.
func (h *head) share() head {
	if !h.tree.shared { // avoid a write: a clone may have concurrent readers
		h.tree.shared = true
	}
	return *h
}

// writable returns the tree of h, after replacing it with a copy if a clone or an iteration needs it unchanged.
func (h *head) writable() *tree {
	if old := h.tree; old.shared || old.walks.Load() > 0 {
		h.tree = h.share().tree.copy()
		if old.owner == h {
			h.tree.undo, h.tree.owner = old.undo, h
			old.untrack(h)
		}
	}
	return h.tree
}

// copy returns a writable copy of a shared tree. It takes constant time.
func (t *tree) copy() *tree {
	was := *changes(t) // Copy modifies its receiver
	return &tree{cached: t.cached, btree: was.Copy(), row: t.row, len: t.len, prefix: t.prefix}
}

//go:noinline
func (t *tree) get(k unsafe.Pointer) (row unsafe.Pointer, ok bool) {
	if i, ok := changes(t).GetHint(t.keyItem(k), t.hint()); ok {
		return i.key, i.isRow()
	}
	if at, ok := t.search(k); ok {
		return t.cached.row(at), true
	}
	return nil, false
}

//go:noinline
func (t *tree) has(k unsafe.Pointer) bool {
	_, ok := t.get(k)
	return ok
}

// search returns the index of the first cached row whose key is at least k, and whether that key
// equals k.
func (t *tree) search(k unsafe.Pointer) (at int, found bool) {
	if t.cached.len() == 0 {
		return 0, false
	}
	defer t.cached.wasRead(nil)
	sought := t.keyItem(k)
	startsLater := func(no int) bool { return changes(t).Less(sought, t.cached.part(no).first) }
	no := sort.Search(len(t.cached.parts), startsLater) - 1
	if no < 0 {
		return 0, false
	}
	at = no * stride
	last := t.cached.part(no).first // the greatest key found so far that is at most k
	for end := min(at+stride, t.cached.len()); at+1 < end; {
		mid := (at + end) / 2
		if i := t.keyItem(t.cached.key(mid)); changes(t).Less(sought, i) {
			end = mid
		} else {
			at, last = mid, i
		}
	}
	if changes(t).Less(last, sought) {
		return at + 1, false
	}
	return at, true
}

//go:noinline
func (h *head) put(row unsafe.Pointer) {
	w := write{head: h, len: h.tree.len, key: row}
	t := h.writable()
	w.old, w.hadItem = changes(t).SetHint(t.rowItem(row), t.hint())
	had := w.old.isRow()
	if !w.hadItem {
		_, had = t.search(row)
	}
	if !had {
		t.len++
	}
	t.remember(row)
	t.undo.add(w)
}

// delete removes a key that is present.
//
//go:noinline
func (h *head) delete(k unsafe.Pointer) {
	w := write{head: h, len: h.tree.len, key: k}
	t := h.writable()
	t.len--
	t.recent = nil
	if _, kept := t.search(k); kept {
		w.old, w.hadItem = changes(t).Set(t.keyItem(k))
	} else {
		w.old, w.hadItem = changes(t).DeleteHint(t.keyItem(k), t.hint())
	}
	t.undo.add(w)
}

// Directions for [tree.walk].
const up, down = 1, -1

// walk visits rows in the given direction, starting at the key from, until visit returns false. If
// from is nil, it ascends from the first row. Meanwhile, writes to the table go to a copy of t.
//
//go:noinline
func (t *tree) walk(from unsafe.Pointer, way int, visit func(item) bool) {
	if !t.shared {
		t.walks.Add(1)
		defer t.walks.Add(-1)
	}
	at, more := 0, true
	if from != nil {
		var found bool
		if at, found = t.search(from); way == down && !found {
			at--
		}
	}
	before := func(a, b item) bool {
		return (way == up && changes(t).Less(a, b)) || (way == down && changes(t).Less(b, a))
	}
	left := func() bool { return more && at >= 0 && at < t.cached.len() }
	merge := func(i item) bool {
		for ; left() && !before(i, t.rowItem(t.cached.row(at))); at += way {
			if k := t.rowItem(t.cached.row(at)); before(k, i) {
				more = visit(k)
			}
		}
		more = more && (!i.isRow() || visit(i))
		return more
	}
	switch {
	case from == nil:
		changes(t).Scan(merge)
	case way == up:
		changes(t).Ascend(t.keyItem(from), merge)
	default:
		changes(t).Descend(t.keyItem(from), merge)
	}
	for ; left(); at += way {
		more = visit(t.rowItem(t.cached.row(at)))
	}
}
