package table

import "weak"

// A Mark remembers one version of a table for [Changes]. It holds the rows only weakly, so it keeps neither a deleted
// row nor a replaced cache in memory. Its zero value remembers nothing.
type Mark struct {
	tree   weak.Pointer[tree]
	cached weak.Pointer[cachedRows]
	keys   any                  // the keys that were written over the cached rows, in order, as a []K
	items  []weak.Pointer[byte] // for each of those keys, its row or its tombstone
}

// Changes returns the keys whose rows may differ between t and the version that m remembers, in order, and then makes m
// remember t. Either version may be the older one.
//
// It decodes no cached row, and takes time in proportion to the rows that were written since the cache was read. If the
// two versions do not descend from the same [New] or [Table.Read], any row may differ, and known is false.
func Changes[K Ordered[K], V any](m *Mark, t Table[K, V]) (changed []K, known bool) {
	current := inner(&t).head.share().tree // once it is shared, a write replaces it
	if m.tree.Value() == current {
		return nil, true
	}
	known = m.cached.Value() == current.cached
	var oldKeys []K
	if known {
		oldKeys = m.keys.([]K)
	}
	written := current.written()
	keys := make([]K, len(written))
	items := make([]weak.Pointer[byte], len(written))
	at := 0 // in oldKeys
	for i, w := range written {
		keys[i] = *(*K)(w.key)
		for ; at < len(oldKeys) && oldKeys[at].Compare(keys[i]) < 0; at++ {
			changed = append(changed, oldKeys[at])
		}
		if at < len(oldKeys) && oldKeys[at] == keys[i] {
			items[i] = m.items[at]
			at++
		}
		// Every write allocates, and a row never changes, so the same address means the same row.
		if address := (*byte)(w.key); items[i].Value() != address {
			items[i] = weak.Make(address)
			changed = append(changed, keys[i])
		}
	}
	changed = append(changed, oldKeys[at:]...)
	*m = Mark{tree: weak.Make(current), cached: weak.Make(current.cached), keys: keys, items: items}
	if !known {
		return nil, false
	}
	return changed, true
}

// written returns the rows and tombstones that shadow the cached rows, in order.
//
//go:noinline
func (t *tree) written() []item { return changes(t).Items() }
