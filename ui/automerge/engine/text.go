//go:build cgo

package engine

import (
	"slices"
	"strings"

	"coop/crdt/document"
	"coop/node/live/guess"
)

// textField is the only string that is written as collaborative text, which costs an operation per character.
const textField = "text"

// texts follows a document's text field character by character. The binding only returns strings, from which nobody
// could tell what was typed where.
type texts struct {
	objects  []*object // every value that the field has had
	byID     map[opID]*object
	elements map[opID]*element // the last character of each operation
	blocks   map[opID]bool     // the block markers
	kinds    map[opID]*Format  // the objects that spell the type of a block, or of its parents
}

// lifetime names the changes that made and deleted something, by their positions in [doc.changes].
type lifetime struct {
	made    int
	deleted []int
}

func (l *lifetime) isIn(changes []bool) bool {
	return changes[l.made] && !slices.ContainsFunc(l.deleted, func(i int) bool { return changes[i] })
}

// object is one value of the text field.
type object struct {
	lifetime
	id       opID
	isText   bool // whether it is collaborative text
	isString bool // whether it is a plain string
	start    element
}

// element is a character, a block marker, or a mark's boundary.
type element struct {
	lifetime
	id      opID
	char    rune
	isBlock bool
	isMark  bool
	isApps  bool     // whether an app wrote it
	next    *element // in the text, including what is deleted
	earlier *element // the preceding character of the same operation

	// The last call of [texts.at] set these.
	rank     int // its place among all elements, from 1
	position int // its position for the binding
}

func newTexts() *texts {
	return &texts{
		byID: map[opID]*object{}, elements: map[opID]*element{}, blocks: map[opID]bool{}, kinds: map[opID]*Format{},
	}
}

// add applies the operations of c, the change with the given position, and describes them in c.
func (t *texts) add(c *change, position int, encoded []byte) {
	for op := range operationsOf(encoded) {
		switch in := t.byID[op.object]; {
		case in != nil:
			t.editText(in, op, c, position)
		case op.object == opID{} && op.key == textField:
			t.setField(op, c, position)
			c.hasFields = true
		case t.blocks[op.object] && (op.key == "type" || op.key == "parents"), t.kinds[op.object] != nil:
			t.noteKind(op, c)
		default:
			c.hasFields = true
		}
	}
}

func (t *texts) setField(op *operation, c *change, position int) {
	for _, id := range op.replaces {
		if old := t.byID[id]; old != nil && op.action != actionAdd {
			old.deleted = append(old.deleted, position)
		}
	}
	if op.action == actionDelete || op.action == actionAdd {
		return
	}
	o := &object{lifetime: lifetime{made: position}, id: op.id, isText: op.action == actionMakeText}
	t.objects = append(t.objects, o)
	t.byID[op.id] = o
	o.isString = op.setsString()
	if o.isString {
		t.insert(&o.start, element{lifetime: o.lifetime, id: op.id, isApps: !c.checkpoint}, string(op.value))
	}
}

func (t *texts) editText(in *object, op *operation, c *change, position int) {
	if !in.isText {
		c.hasFields = true
		return
	}
	if op.action == actionAdd {
		return
	}
	for _, id := range op.replaces {
		for e := t.elements[id]; e != nil; e = e.earlier {
			e.deleted = append(e.deleted, position)
		}
	}
	if op.action == actionDelete {
		return
	}
	e := element{lifetime: lifetime{made: position}, id: op.id, isApps: !c.checkpoint}
	chars := "\n"
	switch {
	case op.action == actionMark:
		e.isMark = true
		if op.valueType == typeString {
			c.formats = append(c.formats, &Format{Name: op.markName, Value: string(op.value)})
		} else if op.valueType != typeNull { // which ends or removes a mark
			c.formats = append(c.formats, &Format{Name: op.markName})
		}
	case op.setsString():
		chars = string(op.value)
		if chars == "" { // it takes no room, like a mark
			e.isMark = true
			chars = " "
		}
	default:
		e.isBlock = true
		t.blocks[op.id] = true
		if op.action != actionMakeMap {
			c.formats = append(c.formats, &Format{Name: "object"})
		}
	}
	after := t.elements[op.element]
	if after == nil {
		after = &in.start
	}
	t.insert(after, e, chars)
}

// insert adds an element like e for each of chars. Of two in one place, Automerge puts the later operation first.
func (t *texts) insert(after *element, e element, chars string) {
	for after.next != nil && after.next.id.isAfter(e.id) {
		after = after.next
	}
	for _, char := range chars {
		e.char = char
		e.next = after.next
		after.next = new(e)
		after = after.next
		e.earlier = after
	}
	t.elements[e.id] = after
}

// noteKind notes the type that an operation gives to a block. It is a string, or is spelled by further operations.
func (t *texts) noteKind(op *operation, c *change) {
	f := t.kinds[op.object]
	if f == nil {
		f = &Format{Name: blockFormat}
		c.formats = append(c.formats, f)
	}
	if op.setsString() {
		f.Value += string(op.value)
	} else {
		t.kinds[op.id] = f
	}
}

// blockFormat is the name of a [Format] whose value is the type of a block.
const blockFormat = "block"

// isPlain reports whether a line break says all that f does.
func (f *Format) isPlain() bool {
	return f.Name == blockFormat && (f.Value == "" || f.Value == "paragraph")
}

// A view is a text as Coop reads it, with the identity of each character.
type view struct {
	object *object // nil if the field is absent
	chars  []*element
	width  int // its length for the binding
}

// at returns the text in a set of changes. A block marker is a line break, unless it starts the text.
func (t *texts) at(changes []bool) (v view) {
	for _, o := range t.objects {
		if o.isIn(changes) && (v.object == nil || o.id.isAfter(v.object.id)) {
			v.object = o
		}
	}
	if v.object == nil {
		return v
	}
	rank := 0
	for e := v.object.start.next; e != nil; e = e.next {
		rank++
		e.rank = rank
		if e.isMark || !e.isIn(changes) {
			continue
		}
		e.position = v.width
		v.width++
		switch last := len(v.chars) - 1; {
		case e.isBlock && e.position == 0:
		case e.char == '\n' && last >= 0 && v.chars[last].char == '\r' && v.chars[last].isApps:
			v.chars[last] = e
		default:
			v.chars = append(v.chars, e)
		}
	}
	return v
}

// isString reports whether the field has a string, collaborative or not.
func (v view) isString() bool { return v.object != nil && (v.object.isText || v.object.isString) }

func (v view) String() string { return stringOf(v.chars) }

func stringOf(chars []*element) string {
	var b strings.Builder
	for _, e := range chars {
		b.WriteRune(e.char)
	}
	return b.String()
}

// unwritten returns elements that belong to no change.
func unwritten(text string) (chars []*element) {
	for _, char := range text {
		chars = append(chars, &element{char: char})
	}
	return chars
}

// spliced returns v after splices, or v itself if they do not fit it.
func (v view) spliced(splices []Splice) view {
	chars := slices.Clone(v.chars)
	for _, s := range splices {
		if s.At+s.Del > len(chars) {
			return v
		}
		chars = slices.Replace(chars, s.At, s.At+s.Del, unwritten(s.Text)...)
	}
	v.chars = chars
	return v
}

// become returns v as it reads after a change to Coop's text. It follows the splices if they lead there. Otherwise
// nobody knows what was typed, as after a crash, and it guesses.
func (v view) become(t *Text) view {
	if after := v.spliced(t.Splices); after.String() == t.Value {
		return after
	}
	return v.spliced(fromOps(guess.Splices(textField, v.String(), t.Value)))
}

// reworded returns v with the words of a whole string that has replaced it.
func (v view) reworded(text string) view { return v.spliced(compare(v.String(), text)) }

func compare(from, to string) []Splice { return fromOps(document.Diff(textField, from, to)) }

func fromOps(ops []document.Op) (splices []Splice) {
	for _, op := range ops {
		splices = append(splices, Splice{At: int(op.At), Del: int(op.Del), Text: op.Text})
	}
	return splices
}
