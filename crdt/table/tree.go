package table

import (
	"reflect"
	"sort"

	"github.com/tidwall/btree"
)

// item is an entry of a tree: pointers to a row's key and to the row. An item without a row is a
// tombstone for a cached row.
type item struct{ key, row any }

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
}

// changes returns the B-tree of t. No field or method of tree names the B-tree's type, or every
// package that can reach a table would compile its methods again.
func changes(t *tree) *btree.BTreeG[item] { return t.btree.(*btree.BTreeG[item]) }

// degree is small because the first write after a clone copies every node on its path.
const degree = 8

// newTree returns an empty tree for rows of the type that row points to.
//
//go:noinline
func newTree(order interface{ less(a, b item) bool }, row any) *tree {
	return &tree{cached: &cachedRows{}, row: reflect.TypeOf(row).Elem(),
		btree: btree.NewBTreeGOptions(order.less, btree.Options{NoLocks: true, Degree: degree})}
}

// share returns the head of a clone. The cost is deferred to the first write, because most clones
// are only read and most tables do not change between clones.
func (h *head) share() head {
	if !h.tree.shared { // avoid a write: a clone may have concurrent readers
		h.tree.shared = true
	}
	return *h
}

// writable returns the tree of h, after replacing it with a copy if it is shared.
func (h *head) writable() *tree {
	if h.tree.shared {
		own, was := *h.tree, *changes(h.tree) // Copy modifies its receiver
		own.btree, own.shared = was.Copy(), false
		h.tree = &own
	}
	return h.tree
}

//go:noinline
func (t *tree) get(k any) (any, bool) {
	if i, ok := changes(t).Get(item{key: k}); ok {
		return i.row, i.row != nil
	}
	if at, ok := t.search(k); ok {
		return t.cached.item(at).row, true
	}
	return nil, false
}

//go:noinline
func (t *tree) has(k any) bool {
	_, ok := t.get(k)
	return ok
}

// search returns the index of the first cached row whose key is at least k, and whether that key
// equals k.
func (t *tree) search(k any) (at int, found bool) {
	behind := func(at int) bool { return changes(t).Less(item{key: k}, item{key: t.cached.key(at)}) }
	no := sort.Search(len(t.cached.parts), func(no int) bool { return behind(no * stride) }) - 1
	if no < 0 {
		return 0, false
	}
	at = no * stride
	last := item{key: t.cached.key(at)} // the greatest key found so far that is at most k
	for end := min(at+stride, t.cached.len()); at+1 < end; {
		mid := (at + end) / 2
		if i := (item{key: t.cached.key(mid)}); changes(t).Less(item{key: k}, i) {
			end = mid
		} else {
			at, last = mid, i
		}
	}
	if changes(t).Less(last, item{key: k}) {
		return at + 1, false
	}
	return at, true
}

//go:noinline
func (h *head) put(i item) {
	t := h.writable()
	old, had := changes(t).Set(i)
	if had {
		had = old.row != nil
	} else {
		_, had = t.search(i.key)
	}
	if !had {
		t.len++
	}
}

//go:noinline
func (h *head) delete(k any) {
	if !h.tree.has(k) {
		return
	}
	t := h.writable()
	t.len--
	if _, kept := t.search(k); kept {
		changes(t).Set(item{key: k})
	} else {
		changes(t).Delete(item{key: k})
	}
}

// Directions for [tree.walk].
const up, down = 1, -1

// walk visits rows in the given direction, starting at the key from, until visit returns false. If
// from is nil, it ascends from the first row.
//
//go:noinline
func (t *tree) walk(from any, way int, visit func(item) bool) {
	at, more := 0, true
	if from != nil {
		var found bool
		if at, found = t.search(from); way == down && !found {
			at--
		}
	}
	before := func(a, b item) bool {
		return way == up && changes(t).Less(a, b) || way == down && changes(t).Less(b, a)
	}
	left := func() bool { return more && at >= 0 && at < t.cached.len() }
	merge := func(i item) bool {
		for ; left() && !before(i, t.cached.item(at)); at += way {
			if k := t.cached.item(at); before(k, i) {
				more = visit(k)
			}
		}
		more = more && (i.row == nil || visit(i))
		return more
	}
	switch {
	case from == nil:
		changes(t).Scan(merge)
	case way == up:
		changes(t).Ascend(item{key: from}, merge)
	default:
		changes(t).Descend(item{key: from}, merge)
	}
	for ; left(); at += way {
		more = visit(t.cached.item(at))
	}
}
