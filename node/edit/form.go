package edit

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/view"
)

// A form is like a computer that has been offline since the form was opened. It states how many records its node held
// then, so no page has to say what it showed.

// Since returns the accepted edits that arrived after the first seen records.
func (all Types) Since(v *view.View, seen int) (refs []history.Ref) {
	h := v.Coop.History()
	for ref := history.Ref(min(seen, h.Len())); int(ref) < h.Len(); ref++ {
		if all.Watches(h.At(ref).Kind) && isAccepted(v, ref) {
			refs = append(refs, ref)
		}
	}
	return refs
}

// A Clash says where a command changes parts that were changed after its form was opened.
type Clash struct {
	By     []record.ID // who changed them
	Things []Comparison
}

// Clashes compares the records of a command with the edits that arrived after the first seen records. It reports false
// if they change different parts.
func (all Types) Clashes(v *view.View, records []command.Unsigned, seen int) (clash Clash, ok bool) {
	mine := map[thing]change{}
	var order []thing
	kinds := map[string]bool{}
	for _, s := range records {
		r, helped := coop.Unwrap(&record.Record{Kind: s.Kind, Body: s.Body})
		kinds[r.Kind] = true
		act := Act{Kind: r.Kind, Body: r.Body, Owner: cmp.Or(helped, v.Me.ID), Text: s.Text}
		for _, c := range all.changesOf(v, act) {
			if !c.Removes && c.of.Versions == nil {
				c.parts = c.partsAgainst(c.of.Stored(v, &v.State.Acts, c.Key))
				mine[c.thing()] = c
				order = append(order, c.thing())
			}
		}
	}
	changed := map[thing][]string{}
	for _, ref := range all.Since(v, seen) {
		if kind := v.Coop.History().At(ref).Kind; !kinds[kind] && kind != coop.KindOnBehalf {
			continue
		}
		s := all.read(v, ref)
		theirs := slices.DeleteFunc(s.changes, func(c change) bool { return mine[c.thing()].Any == nil })
		for i, c := range theirs {
			if !s.hasBase || c.Removes || c.of.Unbased {
				all.inferParts(v, s, theirs[i:i+1])
			}
			names := mine[c.thing()].overlapping(theirs[i].names())
			changed[c.thing()] = append(changed[c.thing()], names...)
			if len(names) > 0 {
				clash.By = append(clash.By, s.by)
			}
		}
	}
	for _, t := range order {
		if len(changed[t]) > 0 {
			o := outcome{change: mine[t], clashes: changed[t]}
			o.present, o.exists = t.of.Stored(v, &v.State.Acts, t.Key)
			clash.Things = append(clash.Things, o.comparison(v))
			delete(changed, t)
		}
	}
	clash.By = record.SortIDs(clash.By)
	return clash, len(clash.Things) > 0
}

// overlapping returns the parts of c that clash with a change of the named ones.
func (c change) overlapping(theirs []string) []string {
	return slices.DeleteFunc(c.names(), func(name string) bool {
		return !slices.ContainsFunc(theirs, func(other string) bool { return c.overlap(name, other) })
	})
}
