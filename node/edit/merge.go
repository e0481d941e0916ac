package edit

import (
	"bytes"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/edit/internal/lines"
	"coop/node/view"
)

// An outcome is a change that has not taken effect, compared with the present value.
type outcome struct {
	change
	present any
	exists  bool

	merges  []string // the parts that can be applied unasked
	clashes []string // the parts about which a person must decide
	err     error    // why the values cannot be compared on this device
}

func (o outcome) isDone() bool { return len(o.merges)+len(o.clashes) == 0 && o.err == nil }

// with returns the value to save if the named parts are applied.
func (o outcome) with(names []string) Merged[any] {
	return Merged[any]{Key: o.Key, Value: o.combine(o.Value, o.present, names), Present: o.present, Exists: o.exists}
}

// compare sorts the parts of a change by what the present value has in their place. A part that already has the new
// value is left out.
func (c change) compare(v *view.View) outcome {
	o := outcome{change: c, err: c.Err}
	if reason.Is(o.err, "sealed/gone") {
		o.err = reason.New("edit/text-gone")
	}
	o.present, o.exists = c.of.Stored(v, &v.State.Acts, c.Key)
	if o.err == nil && c.of.Unreadable != nil {
		o.err = c.of.Unreadable(v, c.Key)
	}
	if o.err != nil || c.Removes || len(c.parts) == 0 {
		return o
	}
	for _, p := range c.parts {
		if declared, _, _ := c.part(p.Name); declared.ByLine {
			field := declared.Fields[0]
			merged := lines.Merge(c.field(c.Value, field).String(), p.Old, c.field(o.present, field).String())
			c.Value = c.withText(c.Value, field, merged)
			o.Value = c.Value
		}
	}
	isWhole := c.parts[0].Name == whole
	if !isWhole && (!o.exists || c.isReplaced(v, o.present)) {
		o.clashes = []string{whole}
		return o
	}
	for _, p := range c.parts {
		_, _, known := c.part(p.Name)
		switch {
		case p.Name == whole && o.exists && len(c.differences(c.Value, o.present)) == 0:
		case p.Name != whole && !known:
			o.clashes = []string{whole}
			o.merges = nil
			return o
		case p.Name != whole && c.same(c.Value, o.present, p.Name):
		case !c.of.Asks && bytes.Equal(p.Old, c.hash(o.present, o.exists, p.Name)):
			o.merges = append(o.merges, p.Name)
		default:
			o.clashes = append(o.clashes, p.Name)
		}
	}
	return o
}

// isReplaced reports whether the key of c has come to mean another thing. Only the parts that c leaves alone show what
// its author saw.
func (c change) isReplaced(v *view.View, present any) bool {
	isChanged := func(name string) bool { return slices.Contains(c.names(), name) }
	untouched := slices.DeleteFunc(c.partNames(c.Value), isChanged)
	return c.of.Replaced(v, c.Key, c.combine(c.Value, present, untouched), present)
}

// laterEdit names the parts that one of the author's later acts changes. It holds no values.
type laterEdit struct {
	redoes record.ID
	parts  map[thing][]string
}

// laterEdits returns the edits of the same kind that the author of s has signed after seeing it.
func (all Types) laterEdits(v *view.View, s signed) map[history.Ref]laterEdit {
	h := v.Coop.History()
	// An import has dozens of large acts, each of which would otherwise read all that follow it.
	known := view.Derive(v, "later edits", s.by, func() map[record.ID]laterEdit { return map[record.ID]laterEdit{} })
	found := map[history.Ref]laterEdit{}
	author, _ := v.State.People.Members.Get(s.by)
	for _, device := range author.Devices {
		for _, ref := range h.Wrote(device, s.ref+1, history.Ref(h.Len())) {
			if h.At(ref).Kind != h.At(s.ref).Kind || !h.InPast(s.ref, ref) {
				continue
			}
			if _, ok := known[h.ID(ref)]; !ok {
				known[h.ID(ref)] = all.readLater(v, ref)
			}
			found[ref] = known[h.ID(ref)]
		}
	}
	return found
}

func (all Types) readLater(v *view.View, ref history.Ref) laterEdit {
	s := all.read(v, ref)
	if !s.hasBase {
		all.inferParts(v, s, s.changes)
	}
	later := laterEdit{redoes: s.redoes, parts: map[thing][]string{}}
	for _, c := range s.changes {
		later.parts[c.thing()] = c.names()
		if c.Removes {
			later.parts[c.thing()] = []string{whole}
		}
	}
	return later
}

// dropSuperseded removes from the outcomes of s what its author has since changed again.
func (all Types) dropSuperseded(v *view.View, s signed, outcomes []outcome) {
	for ref, later := range all.laterEdits(v, s) {
		// The redo of an earlier edit descends from s, but does not build on it.
		if later.redoes != (record.ID{}) && later.redoes != s.id {
			continue
		}
		// A later edit that waits too was made on top of s, and can be merged only after it.
		tookOver := isAccepted(v, ref) || later.redoes == s.id
		for i := range outcomes {
			o := &outcomes[i]
			names, touched := later.parts[o.thing()]
			isChanged := func(name string) bool {
				isRedone := name == whole && touched && later.redoes == s.id
				return isRedone || slices.Contains(names, name) || slices.Contains(names, whole)
			}
			o.clashes = slices.DeleteFunc(o.clashes, isChanged)
			if tookOver {
				o.merges = slices.DeleteFunc(o.merges, isChanged)
			}
			if touched && tookOver && reason.Is(o.err, "edit/text-gone") { // they have typed it again
				o.err = nil
			}
		}
	}
}

// outcomesOf compares the changes of s with the present values, and returns those that are not done.
func (all Types) outcomesOf(v *view.View, s signed, changes []change) (outcomes []outcome) {
	for _, c := range changes {
		if o := c.compare(v); !o.isDone() {
			outcomes = append(outcomes, o)
		}
	}
	if len(outcomes) > 0 {
		all.dropSuperseded(v, s, outcomes)
	}
	return slices.DeleteFunc(outcomes, outcome.isDone)
}
