package document

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
)

// Conflict is a String, Int or Bool that people changed at the same time. The
// document shows one of what they put; they should be told of the others.
type Conflict struct {
	Field   string
	Changes []Change // at least two, not all alike, by (depth, id)
}

// Change is what one edit did to a field in the end: a put or a delete.
type Change struct {
	Edit history.Ref
	Op   Op
}

// Value returns what a change put, "" where it unset the field.
func (c Change) Value() string {
	var v cell
	v.run(&c.Op)
	return v.format(verbs[c.Op.Verb].on)
}

// Branched reports whether a document has edits that did not know one another. Else nothing of it was changed apart,
// and this costs nothing.
func (l *Library) Branched(doc record.ID) bool {
	created, _ := l.h.Find(doc)
	return l.edited[created].branched()
}

func (g *edits) branched() bool { return g != nil && !g.linear }

// AllBranched returns the documents of which Branched says so, sorted.
func (l *Library) AllBranched() (all []record.ID) {
	for created, edits := range l.edited {
		if edits.branched() {
			all = append(all, l.h.ID(created))
		}
	}
	return record.SortIDs(all)
}

// Conflicts returns, in the order of the schema, the fields of a document whose
// last changes do not have one another in their past. A conflict ends with the
// next change that has all of them in its past.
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
		edits, ops := []int32{}, map[int32]Op{}
		for p := range r.latest(i, d.now()) {
			edits, ops[p.edit] = append(edits, p.edit), p.cell.op(&f)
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
