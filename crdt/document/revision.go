package document

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/text"
)

// Revision is one edit of a document, and what it changed.
type Revision struct {
	Edit        history.Ref
	Differences []Difference
}

// Difference is one place that an edit changed, as it found it and as it left it: a String, Int
// or Bool, an item of a list, or characters of a text with some of what stands beside them.
type Difference struct {
	Field         string
	Was, Is       string // "": nothing
	Before, After string // of a text alone: what stands beside it, with … where there is more
}

// besideLen is how many characters of a text are shown on each side of a change: half a line.
const besideLen = 30

// Revisions returns up to most edits of a document behind the first ones, by (depth, id), with the
// record that made it. What an edit found is what its author had seen, not what others wrote meanwhile.
func (l *Library) Revisions(doc record.ID, behind, most int) (all []Revision) {
	d, ok := l.find(doc)
	if !ok {
		return nil
	}
	list := d.sorted()
	last := version{value: newValue(d.schema, record.ID{}, d.created)}
	for _, e := range list[min(behind, len(list)):min(behind+most, len(list))] {
		ref, past := d.all[e].ref, d.before(e)
		found := last.value
		if !past.is(last.edits) { // most people go on from the latest edit
			found = l.valueAt(d, past)
		}
		ops := l.ops(ref)
		all = append(all, Revision{Edit: ref, Differences: found.differences(ops)})
		last = version{found.after(ops), d.after(e)}
	}
	return all
}

// version is what a document says where it has these edits.
type version struct {
	value Value
	edits clock
}

// differences returns what ops change that were judged.
func (v Value) differences(ops []Op) (all []Difference) {
	v = v.after(nil)
	for i := range ops {
		op, at := &ops[i], v.schema.index(ops[i].Field)
		was, of := v.cells[at], v.schema.Fields[at].Type
		v.cells[at].run(op)
		d := Difference{Field: op.Field, Was: was.format(of), Is: v.cells[at].format(of)}
		switch op.Verb {
		case VerbListInsert:
			d.Is = op.Text
		case VerbListDelete:
			d.Was = was.items[op.At]
		case VerbSplice:
			d, _ = spliced(was.text, op)
		}
		all = append(all, d)
	}
	return all
}

// spliced returns what a splice changes in a text, and the text with it.
func spliced(before string, op *Op) (d Difference, after string) {
	from := offset(before, int(op.At))
	to := from + offset(before[from:], int(op.Del))
	return Difference{
		Field: op.Field, Was: before[from:to], Is: op.Text,
		Before: text.End(before[:from], besideLen), After: text.Begin(before[to:], besideLen),
	}, before[:from] + op.Text + before[to:]
}

// Between returns the places in which a text says something else than one before it.
func Between(before, after string) (all []Difference) {
	for _, op := range Diff("text", before, after) {
		var d Difference
		d, before = spliced(before, &op)
		all = append(all, d)
	}
	return all
}

// Piece is a part of two versions of a text: what both say, or what one said and the other says in its place.
type Piece struct{ Both, Was, Is string }

// Compare returns two versions of a text as one, piece by piece.
func Compare(before, after string) (all []Piece) {
	at := 0
	both := func(to int) {
		if at < to {
			all = append(all, Piece{Both: before[at:to]})
		}
	}
	for _, h := range hunks(before, after) {
		both(h.from)
		all = append(all, Piece{Was: before[h.from:h.to], Is: h.text})
		at = h.to
	}
	both(len(before))
	return all
}

// Since returns in which fields, but for Texts, a document says something else than in a version before it; than in
// none: all that it says there.
func (v Value) Since(before Value) (all []Difference) {
	for i, f := range v.schema.Fields {
		is, was := v.cells[i], cell{}
		if before.cells != nil {
			was = before.cells[i]
		}
		for _, item := range was.items {
			if !slices.Contains(is.items, item) {
				all = append(all, Difference{Field: f.Name, Was: item})
			}
		}
		for _, item := range is.items {
			if !slices.Contains(was.items, item) {
				all = append(all, Difference{Field: f.Name, Is: item})
			}
		}
		if !f.Type.scalar() {
			continue
		}
		if d := (Difference{Field: f.Name, Was: was.format(f.Type), Is: is.format(f.Type)}); d.Was != d.Is {
			all = append(all, d)
		}
	}
	return all
}
