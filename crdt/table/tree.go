package table

import (
	"sort"

	"github.com/tidwall/btree"
)

// item is what the tree holds: a pointer to a row's key, and one to the row. Without a row it says that the key was
// deleted from what is kept.
type item struct{ key, row any }

// tree is the one tree of all tables. The compiler makes a generic type anew for
// each of its uses, in each package that sees one: with a B-tree for every table,
// most of the time to build this program went there. For the same reason nothing here is inlined.
type tree struct {
	cached  *cachedRows         // the rows that a cache had
	changed *btree.BTreeG[item] // since; they hide those that are kept
	len     int
	shared  bool // other trees may have the same changed: then nobody writes to it
}

// degree is small, for the first change behind a Clone copies each node on its way.
const degree = 8

//go:noinline
func newTree(less func(a, b item) bool) *tree {
	return &tree{cached: &cachedRows{}, changed: btree.NewBTreeGOptions(less, btree.Options{NoLocks: true, Degree: degree})}
}

// share returns a copy. Most copies are only read, and most tables stay as they are until the next one: so it is the
// first write that pays.
//
//go:noinline
func (t *tree) share() tree {
	if !t.shared { // a copy may have many readers
		t.shared = true
	}
	return *t
}

// own returns changed, to be written to.
func (t *tree) writable() *btree.BTreeG[item] {
	if t.shared {
		was := *t.changed // Copy writes to what it copies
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

// search returns the place of the first row that is kept and is not less than a key, and whether it has that key.
func (t *tree) search(k any) (at int, found bool) {
	behind := func(at int) bool { return t.changed.Less(item{key: k}, item{key: t.cached.key(at)}) }
	no := sort.Search(len(t.cached.parts), func(no int) bool { return behind(no * stride) }) - 1
	if no < 0 {
		return 0, false
	}
	at = no * stride
	last := item{key: t.cached.key(at)} // of those that are not behind k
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

// The ways to walk.
const up, down = 1, -1

// walk visits the rows from a key on, or up from the first if that is nil, until visit says false.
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
