package search

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
	"coop/node/view"
)

// indexes holds the indexes that successive views share.
type indexes struct {
	byName    map[string]*index
	described int // see [Work]
}

func indexesOf(v *view.View) *indexes {
	return view.Derive(v, "search indexes", nil, func() *indexes { return &indexes{byName: map[string]*index{}} })
}

// Work returns how many rows were indexed for v and the views before it. Tests count that instead of time.
func Work(v *view.View) int { return indexesOf(v).described }

// An index has the entries of one [Source].
type index struct {
	entries []Entry // in ascending order, because new ones usually have the highest rank
	version any
	table   table.Mark
	related []table.Mark
}

func compareEntries(a, b Entry) int {
	if a.Rank != b.Rank {
		return cmp.Compare(a.Rank, b.Rank)
	}
	return a.ID.Compare(b.ID)
}

// Find yields the entries of a source that match, by descending rank and then by descending ID. They are valid for as
// long as the view is.
func Find[V any](v *view.View, s Source[V], matches func(*Entry) bool) iter.Seq[*Entry] {
	all := indexesOf(v)
	x := all.byName[s.Name]
	if x == nil {
		x = &index{related: make([]table.Mark, len(s.Related))}
		all.byName[s.Name] = x
	}
	var fresh []Entry
	for id, row := range outdatedRows(x, s) {
		all.described++
		if e := s.Describe(id, row); len(e.Text) > 0 || len(e.Keys) > 0 {
			e.ID = id
			fresh = append(fresh, e)
		}
	}
	x.insert(fresh)
	return x.matching(matches)
}

// outdatedRows removes the entries of x that may differ from the source, and returns the rows to index in their place.
func outdatedRows[V any](x *index, s Source[V]) iter.Seq2[record.ID, V] {
	// Every mark must advance, also if the whole index is built.
	changed, known := table.Changes(&x.table, s.Table)
	keys, relatedKnown := x.changedKeys(s.Related)
	if !known || !relatedKnown || x.version != s.Version {
		x.entries = nil
		x.version = s.Version
		if s.Rows != nil {
			return s.Rows
		}
		return table.Scan(s.Table)
	}
	outdated := x.remove(changed, keys)
	return func(yield func(record.ID, V) bool) {
		for id := range outdated {
			if row, ok := s.Table.Get(id); ok && !yield(id, row) {
				return
			}
		}
	}
}

// changedKeys returns the keys of the related rows that have changed since the last call.
func (x *index) changedKeys(related []Related) (keys map[Key]bool, known bool) {
	keys = map[Key]bool{}
	known = true
	for i, changes := range related {
		ids, ok := changes(&x.related[i])
		known = known && ok
		for _, id := range ids {
			keys[KeyOf(id)] = true
		}
	}
	return keys, known
}

// remove deletes the entries that have one of ids or one of keys. It returns their IDs, together with all of ids.
func (x *index) remove(ids []record.ID, keys map[Key]bool) map[record.ID]bool {
	if len(ids) == 0 && len(keys) == 0 {
		return nil
	}
	outdated := map[record.ID]bool{}
	for _, id := range ids {
		outdated[id] = true
	}
	x.entries = slices.DeleteFunc(x.entries, func(e Entry) bool {
		if e.Has(keys) {
			outdated[e.ID] = true
		}
		return outdated[e.ID]
	})
	return outdated
}

// insert merges fresh into the entries. It works from the end, and so moves only those that sort after a fresh one.
func (x *index) insert(fresh []Entry) {
	slices.SortFunc(fresh, compareEntries)
	pack(fresh)
	old := len(x.entries) - 1
	x.entries = append(x.entries, fresh...)
	for to, next := len(x.entries)-1, len(fresh)-1; next >= 0; to-- {
		if old >= 0 && compareEntries(x.entries[old], fresh[next]) > 0 {
			x.entries[to] = x.entries[old]
			old--
		} else {
			x.entries[to] = fresh[next]
			next--
		}
	}
}

// pack moves the texts and the keys of entries side by side. They were allocated in the order of their table, so a
// search would otherwise miss the processor's cache at every entry.
func pack(entries []Entry) {
	var textLen, keysLen int
	for _, e := range entries {
		textLen += len(e.Text)
		keysLen += len(e.Keys)
	}
	texts := make([]byte, 0, textLen)
	keys := make([]Key, 0, keysLen)
	for i, e := range entries {
		texts = append(texts, e.Text...)
		keys = append(keys, e.Keys...)
		entries[i].Text = texts[len(texts)-len(e.Text):]
		entries[i].Keys = keys[len(keys)-len(e.Keys):]
	}
}

func (x *index) matching(matches func(*Entry) bool) iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) {
		for i := len(x.entries) - 1; i >= 0; i-- {
			if e := &x.entries[i]; matches(e) && !yield(e) {
				return
			}
		}
	}
}
