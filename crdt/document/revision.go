package document

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/text"
)

// Revision is one edit of a document with the changes that it made.
type Revision struct {
	Edit        history.Ref
	Differences []Difference
}

// Difference is one change to a scalar, a list item or a range of text.
type Difference struct {
	Field         string
	Was, Is       string // the old and new content; empty if absent
	Before, After string // for a Text field, the surrounding text, with an ellipsis where it is cut
}

// besideLen is the number of context characters on each side of a change, about half a line.
const besideLen = 30

// Revisions returns up to most of a document's edits by depth and ID, skipping the first behind.
// The creating record counts as the first edit. Differences are relative to the version that each
// author saw, and exclude concurrent changes.
func (l *Library) Revisions(doc record.ID, behind, most int) (all []Revision) {
	d, ok := l.find(doc)
	if !ok {
		return nil
	}
	list := d.sorted()
	last := version{value: newValue(d.schema, record.ID{}, d.created)}
	for _, e := range list[min(behind, len(list)):min(behind+most, len(list))] {
		ref := d.all[e].ref
		past := d.before(e)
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

// version pairs a document's value with the edits that produce it.
type version struct {
	value Value
	edits clock
}

// differences returns the changes that the validated ops make to v.
func (v Value) differences(ops []Op) (all []Difference) {
	v = v.after(nil)
	for i := range ops {
		op := &ops[i]
		at := v.schema.index(ops[i].Field)
		was := v.cells[at]
		of := v.schema.Fields[at].Type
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

// spliced applies a splice to before, and returns the change and the new text.
func spliced(before string, op *Op) (d Difference, after string) {
	from := offset(before, int(op.At))
	to := from + offset(before[from:], int(op.Del))
	return Difference{
		Field: op.Field, Was: before[from:to], Is: op.Text,
		Before: text.End(before[:from], besideLen), After: text.Begin(before[to:], besideLen),
	}, before[:from] + op.Text + before[to:]
}

// Between returns the differences between two texts.
func Between(before, after string) (all []Difference) {
	for _, op := range Diff("text", before, after) {
		var d Difference
		d, before = spliced(before, &op)
		all = append(all, d)
	}
	return all
}

// Piece is a section of a two-way diff: either common text (Both), or old text (Was) and its
// replacement (Is).
type Piece struct{ Both, Was, Is string }

// Compare returns a word-level diff that covers both texts in full.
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

// Since returns the differences from before to v in all fields except Text fields. If before is the
// zero Value, everything in v counts as new.
func (v Value) Since(before Value) (all []Difference) {
	for i, f := range v.schema.Fields {
		is := v.cells[i]
		was := cell{}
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
