package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"coop/crdt/history"
	"coop/crdt/record"
)

// Rewrite returns the edit with which device changes a Text field to typed. The user must have
// started from the [Flat] form of the version base, or of the latest version if base is empty.
// Changes that others made since base are kept, and where they touch the same words, both wordings
// remain.
//
// The edit has no ops if nothing changed. Split it with [Edit.Parts] before signing.
func (l *Library) Rewrite(
	device record.Key, doc record.ID, base []record.ID, field, typed string,
) (e Edit, err error) {
	was, err := l.Passages(doc, base, field)
	if err != nil {
		return e, err
	}
	d, named, err := l.version(doc, base)
	if err != nil {
		return e, err
	}
	on := named
	if len(base) > 0 {
		own := slices.Clone(named).join(d.own(d.now(), device))
		if !own.is(named) { // this device has edited since base, for example in another window
			latest := l.passages(d, own, field)
			typed = Merge(Flat(was), typed, Flat(latest))
			was = latest
		}
		on = own
	}
	e = Edit{Doc: doc, Ops: rewrite(field, was, typed, maxPlaces)}
	if !on.is(d.now()) {
		e.Base = record.SortIDs(slices.Clone(base))
	}
	return e, nil
}

// rewrite returns the splices on the merged text that make the passages was read as typed. An edit
// that touches a conflict replaces all of it, which resolves it.
func rewrite(field string, was []Passage, typed string, most int) []Op {
	type end struct{ shown, merged int }
	shown := Flat(was)
	merged := strings.Builder{}
	ends := []end{{}}
	all := coalesceHunks(shown, hunks(shown, typed), most)
	var spaces []int
	for _, p := range was {
		from := ends[len(ends)-1].shown
		to := from + len(p.String())
		switch {
		case p.merged == "" && p.Text == " ": // a space from appendPassages; an adjacent edit makes it real
			spaces = append(spaces, from)
		case p.merged != p.String():
			all = widenHunks(shown, all, from, to, 0)
		}
		merged.WriteString(p.merged)
		ends = append(ends, end{to, merged.Len()})
	}
	for _, at := range spaces {
		all = widenHunks(shown, all, at, at+1, 1)
	}
	there := func(at int) int {
		i, _ := slices.BinarySearchFunc(ends, at, func(e end, at int) int { return e.shown - at })
		return ends[i].merged - (ends[i].shown - at)
	}
	for i, h := range all {
		all[i].from, all[i].to = there(h.from), there(h.to)
	}
	return splices(field, merged.String(), all)
}

// widenHunks merges the hunks that touch text[from:to], or come within beside bytes of it, into one
// hunk that covers the whole range.
func widenHunks(text string, all []hunk, from, to, beside int) []hunk {
	first := slices.IndexFunc(all, func(h hunk) bool { return h.from < to+beside && h.to > from-beside })
	if first < 0 {
		return all
	}
	behind := first
	for behind < len(all) && all[behind].from < to+beside {
		behind++
	}
	h := hunk{from: min(from, all[first].from), to: max(to, all[behind-1].to)}
	h.text = applyHunks(text, all[first:behind], h.from, h.to)
	return slices.Replace(all, first, behind, h)
}

// Typed adapts ops for a document with conflicts. ops must turn the merged text into what a user
// typed after reading the [Flat] form. In the result, each changed Text field is rewritten relative
// to that form instead.
func (l *Library) Typed(doc record.ID, ops []Op) []Op {
	d, ok := l.find(doc)
	if !ok || d.linear {
		return ops
	}
	was := l.value(d)
	is := was.after(ops)
	for i, f := range d.schema.Fields {
		if typed := is.cells[i].text; f.Type == Text && typed != was.cells[i].text {
			ops = slices.DeleteFunc(slices.Clone(ops), func(op Op) bool { return op.Field == f.Name })
			ops = append(ops, rewrite(f.Name, l.passages(d, d.now(), f.Name), typed, maxSplices)...)
		}
	}
	return ops
}

// partLen is the maximum number of text bytes in one of [Edit.Parts].
const partLen = record.MaxBodyLen - 4096

// Parts splits an edit of a single Text field into edits that each fit in a record. Any other edit
// is returned whole. The parts work backward from the end of the text, so each can be validated
// before the preceding ones are signed.
func (e Edit) Parts() (parts []Edit) {
	text := !slices.ContainsFunc(e.Ops, func(op Op) bool { return op.Verb != VerbSplice || op.Field != e.Ops[0].Field })
	if !text || (len(e.Ops) <= MaxOps && len(e.Encode()) <= record.MaxBodyLen) {
		return []Edit{e}
	}
	var back []Op // last position first, with positions in the original text
	moved := 0
	for _, op := range e.Ops {
		at := int(op.At) - moved
		rest := op.Text
		moved += utf8.RuneCountInString(op.Text) - int(op.Del)
		var ops []Op
		for del := int(op.Del); del > 0 || rest != ""; del = 0 {
			from := max(0, len(rest)-partLen)
			for !utf8.RuneStart((rest + "x")[from]) {
				from++
			}
			ops = append(ops, Splice(op.Field, at, del, rest[from:]))
			rest = rest[:from]
		}
		back = append(ops, back...)
	}
	left := 0
	for _, op := range back {
		left -= len(op.Text) + 64
		if left < 0 || len(parts[len(parts)-1].Ops) == MaxOps {
			parts = append(parts, Edit{Doc: e.Doc, Base: e.Base})
			left = partLen - len(op.Text)
		}
		last := &parts[len(parts)-1]
		last.Ops = append(last.Ops, op)
	}
	return parts
}

// Written is a range of text with the edit that inserted it.
type Written struct {
	Text string
	Edit history.Ref
}

// Written attributes each part of a Text field to its edit, in a version from [Library.Version] or,
// if version is empty, in the latest one.
func (l *Library) Written(doc record.ID, version []record.ID, field string) (all []Written, err error) {
	d, in, err := l.version(doc, version)
	if err != nil {
		return nil, err
	}
	if len(d.all) == 1 {
		return []Written{{l.value(d).Text(field), d.created}}, nil
	}
	for _, p := range l.replay(d).pieces(d.schema.index(field), in) {
		by := d.all[p.by].ref
		switch last := len(all) - 1; {
		case !p.shown:
		case last >= 0 && all[last].Edit == by:
			all[last].Text += p.text
		default:
			all = append(all, Written{p.text, by})
		}
	}
	return all, nil
}
