package table

import (
	"encoding/binary"
	"reflect"
	"sort"
	"sync/atomic"
	"unsafe"

	"github.com/tidwall/btree"

	"coop/crdt/record"
)

// item is an entry of a tree. It is small, because the first write after a clone copies whole nodes.
type item struct {
	key    unsafe.Pointer
	prefix uint32 // the first bytes of the key if they sort it, so that most comparisons follow no pointer
	isRow  bool   // whether the key begins a [pair]; in a tree, any other item is a tombstone for a cached row
}

// keyItem returns an item without a row.
func (t *tree) keyItem(key unsafe.Pointer) item {
	if t.prefixed {
		return item{key: key, prefix: binary.BigEndian.Uint32((*[4]byte)(key)[:])}
	}
	return item{key: key}
}

// rowItem returns the item for a [pair].
func (t *tree) rowItem(row unsafe.Pointer) item {
	i := t.keyItem(row)
	i.isRow = true
	return i
}

// sortsByFirstBytes reports whether keys of a type begin with an ID or a public key, and are ordered by it first.
func sortsByFirstBytes(key reflect.Type) bool {
	return key == reflect.TypeFor[record.ID]() || key == reflect.TypeFor[record.Key]() || key == reflect.TypeFor[Link]()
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

	prefixed bool         // whether its items have a prefix
	walks    atomic.Int32 // the iterations in progress that began while it was not shared

	undo  *Undo // lists the writes that owner makes; nil outside [Undo.Do]
	owner *head
}

// changes returns the B-tree of t. No field or method of tree names the B-tree's type, or every
// package that can reach a table would compile its methods again.
func changes(t *tree) *btree.BTreeG[item] { return t.btree.(*btree.BTreeG[item]) }

// degree is small because the first write after a clone copies every node on its path.
const degree = 8

// comparer is a [keyOrder] of any type.
type comparer interface {
	less(a, b unsafe.Pointer) bool
}

// newTree returns an empty tree for rows of the type that row points to.
//
//go:noinline
func newTree(order comparer, row any) *tree {
	pairType := reflect.TypeOf(row).Elem()
	less := func(a, b item) bool { return a.prefix < b.prefix || (a.prefix == b.prefix && order.less(a.key, b.key)) }
	return &tree{cached: &cachedRows{}, row: pairType, prefixed: sortsByFirstBytes(pairType.Field(keyField).Type),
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
			old.undo.listWritesOf(h)
		}
	}
	return h.tree
}

// copy returns a writable copy of a shared tree. It takes constant time.
func (t *tree) copy() *tree {
	was := *changes(t) // Copy modifies its receiver
	return &tree{cached: t.cached, btree: was.Copy(), row: t.row, len: t.len, prefixed: t.prefixed}
}

//go:noinline
func (t *tree) get(k unsafe.Pointer) (row unsafe.Pointer, ok bool) {
	if i, ok := changes(t).Get(t.keyItem(k)); ok {
		return i.key, i.isRow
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
	behind := func(at int) bool { return changes(t).Less(t.keyItem(k), t.keyItem(t.cached.key(at))) }
	no := sort.Search(len(t.cached.parts), func(no int) bool { return behind(no * stride) }) - 1
	if no < 0 {
		return 0, false
	}
	at = no * stride
	last := t.keyItem(t.cached.key(at)) // the greatest key found so far that is at most k
	for end := min(at+stride, t.cached.len()); at+1 < end; {
		mid := (at + end) / 2
		if i := t.keyItem(t.cached.key(mid)); changes(t).Less(t.keyItem(k), i) {
			end = mid
		} else {
			at, last = mid, i
		}
	}
	if changes(t).Less(last, t.keyItem(k)) {
		return at + 1, false
	}
	return at, true
}

//go:noinline
func (h *head) put(row unsafe.Pointer) {
	w := write{head: h, len: h.tree.len, key: row}
	t := h.writable()
	w.old, w.hadItem = changes(t).Set(t.rowItem(row))
	had := w.old.isRow
	if !w.hadItem {
		_, had = t.search(row)
	}
	if !had {
		t.len++
	}
	t.undo.add(w)
}

//go:noinline
func (h *head) delete(k unsafe.Pointer) {
	if !h.tree.has(k) {
		return
	}
	w := write{head: h, len: h.tree.len, key: k}
	t := h.writable()
	t.len--
	if _, kept := t.search(k); kept {
		w.old, w.hadItem = changes(t).Set(t.keyItem(k))
	} else {
		w.old, w.hadItem = changes(t).Delete(t.keyItem(k))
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
		more = more && (!i.isRow || visit(i))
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
