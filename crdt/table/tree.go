package table

import (
	"sort"

	"github.com/tidwall/btree"
)

// item is an entry of a tree: pointers to a row's key and to the row. An item without a row is a
// tombstone for a cached row.
type item struct{ key, row any }

// tree is the untyped implementation behind every [Table]: a B-tree of changes over immutable
// cached rows.
//
// It is deliberately not generic. The compiler instantiates a generic type in every package that
// uses it, and a B-tree per table type would dominate build time. Its methods are not inlined for
// the same reason.
type tree struct {
	cached  *cachedRows         // the rows loaded from a cache
	changed *btree.BTreeG[item] // later changes, which shadow cached rows
	len     int
	shared  bool // changed may be shared with clones and must be copied before a write
}

// degree is small because the first write after a clone copies every node on its path.
const degree = 8

//go:noinline
func newTree(less func(a, b item) bool) *tree {
	return &tree{cached: &cachedRows{},
		changed: btree.NewBTreeGOptions(less, btree.Options{NoLocks: true, Degree: degree})}
}

// share returns a copy-on-write copy of t. The cost is deferred to the first write, because most
// clones are only read and most tables do not change between clones.
//
//go:noinline
func (t *tree) share() tree {
	if !t.shared { // avoid a write: a clone may have concurrent readers
		t.shared = true
	}
	return *t
}

// writable returns t.changed, after copying it if it is shared.
func (t *tree) writable() *btree.BTreeG[item] {
	if t.shared {
		was := *t.changed // Copy modifies its receiver
		t.changed, t.shared = was.Copy(), false
	}
	return t.changed
}

//go:noinline
func (t *tree) get(k any) (any, bool) {
	if i, ok := t.changed.Get(item{key: k}); ok {
		return i.row, i.row != nil
	}
	if at, ok := t.search(k); ok {
		return t.cached.item(at).row, true
	}
	return nil, false
}

// search returns the index of the first cached row whose key is at least k, and whether that key
// equals k.
func (t *tree) search(k any) (at int, found bool) {
	behind := func(at int) bool { return t.changed.Less(item{key: k}, item{key: t.cached.key(at)}) }
	no := sort.Search(len(t.cached.parts), func(no int) bool { return behind(no * stride) }) - 1
	if no < 0 {
		return 0, false
	}
	at = no * stride
	last := item{key: t.cached.key(at)} // the greatest key found so far that is at most k
	for end := min(at+stride, t.cached.len()); at+1 < end; {
		mid := (at + end) / 2
		if i := (item{key: t.cached.key(mid)}); t.changed.Less(item{key: k}, i) {
			end = mid
		} else {
			at, last = mid, i
		}
	}
	if t.changed.Less(last, item{key: k}) {
		return at + 1, false
	}
	return at, true
}

//go:noinline
func (t *tree) put(i item) {
	old, had := t.writable().Set(i)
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
func (t *tree) delete(k any) {
	if _, ok := t.get(k); !ok {
		return
	}
	t.len--
	if _, kept := t.search(k); kept {
		t.writable().Set(item{key: k})
	} else {
		t.writable().Delete(item{key: k})
	}
}

// Directions for [tree.walk].
const up, down = 1, -1

// walk visits rows in the given direction, starting at the key from, until visit returns false. If
// from is nil, it ascends from the first row.
//
//go:noinline
func (t *tree) walk(from any, way int, visit func(item) bool) {
	at, goOn := 0, true
	if from != nil {
		var found bool
		if at, found = t.search(from); way == down && !found {
			at--
		}
	}
	before := func(a, b item) bool {
		return way == up && t.changed.Less(a, b) || way == down && t.changed.Less(b, a)
	}
	left := func() bool { return goOn && at >= 0 && at < t.cached.len() }
	merge := func(i item) bool {
		for ; left() && !before(i, t.cached.item(at)); at += way {
			if k := t.cached.item(at); before(k, i) {
				goOn = visit(k)
			}
		}
		goOn = goOn && (i.row == nil || visit(i))
		return goOn
	}
	switch {
	case from == nil:
		t.changed.Scan(merge)
	case way == up:
		t.changed.Ascend(item{key: from}, merge)
	default:
		t.changed.Descend(item{key: from}, merge)
	}
	for ; left(); at += way {
		goOn = visit(t.cached.item(at))
	}
}
