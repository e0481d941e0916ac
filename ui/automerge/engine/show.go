//go:build cgo

package engine

import (
	"encoding/json"
	"math"
	"slices"
	"time"

	"github.com/automerge/automerge-go"
)

// This file writes checkpoints.

// show gives the settled changes these fields and this text, and returns the checkpoints that it needs for that.
func (d *doc) show(settled []string, fields Fields, text *Text, label Label) (encoded []byte) {
	in := d.settled(settled)
	on := d.at(d.actor, in)
	was := d.shown
	if was == nil || on != d.am {
		was = read(on)
	}
	var edit func()
	if text != nil {
		want := d.expected(in, text)
		edit = planText(on.RootMap(), d.texts.at(in), want)
		d.pending = nil
	} else if len(label.Version) == 0 && d.texts.at(in).isString() { // an app has given an index or a month a text
		edit = func() { check(on.RootMap().Delete(textField)) }
	}
	if edit != nil || !equal(was, fields) || !d.hasLabel(in, label) {
		check(on.SetActorID(d.actor))
		updateMap(on.RootMap(), was, fields)
		if edit != nil {
			edit()
		}
		encoded = d.checkpoint(on, label)
	}
	if edit != nil && text != nil {
		encoded = append(encoded, d.verifyText(text.Value, label)...)
	}
	if on == d.am {
		d.shown = fields
	}
	return encoded
}

// hasLabel reports whether the latest checkpoint in a set names the same versions as label.
func (d *doc) hasLabel(in []bool, label Label) bool {
	return slices.Equal(d.versionOf(in), label.Version) && slices.Equal(d.textVersionOf(in), label.textVersion())
}

// verifyText replaces the text of the latest checkpoint if it is not as wanted. That takes a rare structure, such as
// elements that several apps have overwritten.
func (d *doc) verifyText(want string, label Label) (encoded []byte) {
	in := d.settled(nil)
	on := d.at(d.actor, in)
	is := d.texts.at(in)
	if v := must(on.RootMap().Get(textField)); is.String() == want && v.Text().Len() == is.width {
		return nil
	}
	check(on.SetActorID(d.actor))
	check(on.RootMap().Set(textField, automerge.NewText(want)))
	return d.checkpoint(on, label)
}

func (d *doc) checkpoint(on *automerge.Doc, label Label) (encoded []byte) {
	c := commit(on, string(must(json.Marshal(label))), label.Time)
	if on != d.am {
		check(d.am.Apply(c))
	}
	encoded, _ = d.index()
	return encoded
}

func commit(am *automerge.Doc, message string, unixSeconds int64) *automerge.Change {
	at := time.UnixMilli(unixSeconds) // the binding writes milliseconds where other libraries read seconds
	return must(am.Change(must(am.Commit(message, automerge.CommitOptions{Time: &at, AllowEmpty: true}))))
}

// planText returns the edit that turns the text is into want, or nil if none is needed.
func planText(root *automerge.Map, is, want view) func() {
	text := want.String()
	if is.object == nil || !is.object.isText {
		return func() { check(root.Set(textField, automerge.NewText(text))) }
	}
	if is.String() == text {
		return nil
	}
	splices := is.splicesTo(want)
	return func() {
		t := must(root.Get(textField)).Text()
		for _, s := range slices.Backward(splices) {
			if t.Splice(s.At, s.Del, s.Text) != nil {
				return // verifyText repairs it
			}
		}
	}
}

// splicesTo returns the splices from v to want, all with the binding's positions in v. They keep the characters that
// both have. Where the order differs, they move Coop's, because an app's cursor and its next keys refer to its own.
func (v view) splicesTo(want view) (splices []Splice) {
	places := make(map[*element]int, len(v.chars))
	for i, e := range v.chars {
		places[e] = i
	}
	limits := make([]int, len(want.chars)) // the least place of an app's character after each one
	limit := math.MaxInt
	for i, e := range slices.Backward(want.chars) {
		limits[i] = limit
		if place, ok := places[e]; ok && e.isApps {
			limit = min(limit, place)
		}
	}
	from, start := 0, 0 // where the gap since the last kept character starts, in v and in want
	for i, e := range want.chars {
		place, ok := places[e]
		if ok && place >= from && (e.isApps || place < limits[i]) {
			splices = append(splices, v.fillGap(from, place, want.chars[start:i])...)
			from, start = place+1, i+1
		}
	}
	splices = append(splices, v.fillGap(from, len(v.chars), want.chars[start:])...)
	if len(want.chars) > 0 && want.chars[0].char == '\n' {
		return v.keepFirstBreak(splices)
	}
	return splices
}

// keepFirstBreak adds a line break if the splices delete all that precedes a block marker, which then stands for none.
func (v view) keepFirstBreak(splices []Splice) []Splice {
	if len(splices) == 0 || splices[0].At > 0 || splices[0].Text != "" {
		return splices
	}
	i := slices.IndexFunc(v.chars, func(e *element) bool { return e.position == splices[0].Del })
	if i < 0 || !v.chars[i].isBlock {
		return splices
	}
	return slices.Insert(splices, 1, Splice{At: splices[0].Del + 1, Text: "\n"})
}

// fillGap returns the splices that give v.chars[from:to] the text of want.
func (v view) fillGap(from, to int, want []*element) (splices []Splice) {
	if from == to && len(want) == 0 {
		return nil
	}
	shift := 0
	for _, s := range compare(stringOf(v.chars[from:to]), stringOf(want)) {
		at := from + s.At - shift
		text := []rune(s.Text)
		shift += len(text) - s.Del
		for _, part := range narrow(v.chars[at:at+s.Del], text) {
			splices = append(splices, v.positioned(at+part.At, part.Del, part.Text))
		}
	}
	return splices
}

// narrow returns the splices that replace chars with text, all with positions in chars. It only inserts if that is
// enough, and otherwise keeps the common ends.
func narrow(chars []*element, text []rune) (splices []Splice) {
	matched, start := 0, 0
	for i, char := range text {
		if matched < len(chars) && chars[matched].char == char {
			if i > start {
				splices = append(splices, Splice{At: matched, Text: string(text[start:i])})
			}
			matched++
			start = i + 1
		}
	}
	if matched == len(chars) {
		return append(splices, Splice{At: matched, Text: string(text[start:])})
	}
	from, to := 0, len(chars)
	for from < to && len(text) > 0 && chars[from].char == text[0] {
		from++
		text = text[1:]
	}
	for from < to && len(text) > 0 && chars[to-1].char == text[len(text)-1] {
		to--
		text = text[:len(text)-1]
	}
	return []Splice{{At: from, Del: to - from, Text: string(text)}}
}

// positioned returns a splice of v.chars with the binding's positions.
func (v view) positioned(at, del int, text string) Splice {
	s := Splice{At: v.width, Text: text}
	if at < len(v.chars) {
		s.At = v.chars[at].position
	}
	if del > 0 {
		s.Del = v.chars[at+del-1].position + 1 - s.At
	}
	return s
}
