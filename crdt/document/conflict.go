package document

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// Conflict is a scalar field that concurrent edits set to different values. The document shows one
// of them, and users should be told about the others.
type Conflict struct {
	Field   string
	Changes []Change // at least two, not all equal, sorted by depth and ID
}

// Change is the net effect of one edit on a scalar field: a put or a delete.
type Change struct {
	Edit history.Ref
	Op   Op
}

// Value returns the new value as text, or "" for a delete.
func (c Change) Value() string {
	var v cell
	v.run(&c.Op)
	return v.format(verbs[c.Op.Verb].on)
}

// Branched reports whether a document has concurrent edits. It is a cheap test: a document without
// them has no conflicts.
func (l *Library) Branched(doc record.ID) bool {
	created, _ := l.h.Find(doc)
	return l.edited[created].branched()
}

func (g *edits) branched() bool { return g != nil && !g.linear }

// AllBranched returns the sorted IDs of all documents with concurrent edits.
func (l *Library) AllBranched() (all []record.ID) {
	for created, edits := range l.edited {
		if edits.branched() {
			all = append(all, l.h.ID(created))
		}
	}
	return record.SortIDs(all)
}

// Conflicts returns a document's conflicting scalar fields in schema order. A conflict is resolved
// by any change that has seen all of the conflicting ones.
func (l *Library) Conflicts(doc record.ID) (all []Conflict) {
	d, ok := l.find(doc)
	if !ok || d.linear {
		return nil
	}
	r := l.replay(d)
	for i, f := range d.schema.Fields {
		if !f.Type.scalar() {
			continue
		}
		edits := []int32{}
		ops := map[int32]Op{}
		for p := range r.latest(i, d.now()) {
			edits = append(edits, p.edit)
			ops[p.edit] = p.cell.op(&f)
		}
		slices.SortFunc(edits, d.compare)
		c := Conflict{Field: f.Name}
		for _, e := range edits {
			c.Changes = append(c.Changes, Change{d.all[e].ref, ops[e]})
		}
		if slices.ContainsFunc(c.Changes, func(other Change) bool { return other.Op != c.Changes[0].Op }) {
			all = append(all, c)
		}
	}
	return all
}
