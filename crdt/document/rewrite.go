package document

import (
	"slices"
	"strings"
	"unicode/utf8"

	"coop/crdt/history"
	"coop/crdt/record"
)

// Rewrite returns the edit by which a device makes a Text say what somebody typed into a version of it, as Flat shows
// that; of none: into the latest. Its Parts fit records. It has no ops where nothing changed. What others wrote since
// stays, and where they changed the same words, both stand.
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
		if !own.is(named) { // typed into two windows of one computer, which knows what it wrote
			latest := l.passages(d, own, field)
			typed, was = Merge(Flat(was), typed, Flat(latest)), latest
		}
		on = own
	}
	e = Edit{Doc: doc, Ops: rewrite(field, was, typed, maxPlaces)}
	if !on.is(d.now()) {
		e.Base = record.SortIDs(slices.Clone(base))
	}
	return e, nil
}

// rewrite returns the splices of the merged text by which its passages say what was typed. What was changed apart is
// replaced as a whole: whoever writes there settles it.
func rewrite(field string, was []Passage, typed string, most int) []Op {
	type end struct{ shown, merged int }
	shown, merged, ends := Flat(was), strings.Builder{}, []end{{}}
	all := coalesceHunks(shown, hunks(shown, typed), most)
	var spaces []int
	for _, p := range was {
		from := ends[len(ends)-1].shown
		to := from + len(p.String())
		switch {
		case p.merged == "" && p.Text == " ": // between two numbers, see followed: who writes beside it writes it too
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

// wholly makes one hunk of those that change a place of a text, or so many bytes beside it, and of the place.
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

// Typed returns the ops by which the Texts of a document say what somebody typed who had read them as Flat shows them,
// of ops that make so of the merged text.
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

// partLen is how much text an edit has that is a part of a longer one, in bytes.
const partLen = record.MaxBodyLen - 4096

// Parts returns edits that do together what e does to a Text, each of which fits a record. They begin at the end of
// the text, so each can be judged before those that come first are signed.
func (e Edit) Parts() (parts []Edit) {
	text := !slices.ContainsFunc(e.Ops, func(op Op) bool { return op.Verb != VerbSplice || op.Field != e.Ops[0].Field })
	if !text || len(e.Ops) <= MaxOps && len(e.Encode()) <= record.MaxBodyLen {
		return []Edit{e}
	}
	var back []Op // from the end on, at places as they are before
	moved := 0
	for _, op := range e.Ops {
		at, rest := int(op.At)-moved, op.Text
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
		if left -= len(op.Text) + 64; left < 0 || len(parts[len(parts)-1].Ops) == MaxOps {
			parts, left = append(parts, Edit{Doc: e.Doc, Base: e.Base}), partLen-len(op.Text)
		}
		last := &parts[len(parts)-1]
		last.Ops = append(last.Ops, op)
	}
	return parts
}

// Written is a part of a text that one edit put in.
type Written struct {
	Text string
	Edit history.Ref
}

// Written returns who wrote which words of a Text in a version that Version named; of none: now.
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
