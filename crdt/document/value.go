package document

import (
	"slices"
	"strconv"
	"unicode/utf8"

	"coop/crdt/history"
	"coop/crdt/record"
)

// Value is the immutable content of one version of a document.
type Value struct {
	Schema  string
	Owner   record.ID   // the member who created the document
	Created history.Ref // the creating record
	Edited  history.Ref // the last edit by depth and ID, or Created if there is none

	schema *Schema
	cells  []cell // in schema order
}

// cell holds the value of one field.
type cell struct {
	set   bool // whether a scalar is set
	num   int64
	text  string // valid UTF-8
	items []string
}

func newValue(s *Schema, owner record.ID, created history.Ref) Value {
	return Value{Schema: s.Name, Owner: owner, Created: created, Edited: created, schema: s,
		cells: make([]cell, len(s.Fields))}
}

func (v Value) cell(field string, types ...Type) cell {
	if v.schema != nil {
		if i := v.schema.index(field); i >= 0 && slices.Contains(types, v.schema.Fields[i].Type) {
			return v.cells[i]
		}
	}
	return cell{}
}

// Text returns a String or Text field, or "" if it is unset or has another type.
func (v Value) Text(field string) string { return v.cell(field, String, Text).text }

// Int returns an Int field, or 0 if it is unset or has another type.
func (v Value) Int(field string) int64 { return v.cell(field, Int).num }

// Bool returns a Bool field, or false if it is unset or has another type.
func (v Value) Bool(field string) bool { return v.cell(field, Bool).num != 0 }

// List returns a StringList field, or nil if it has another type. The caller must not modify the
// result.
func (v Value) List(field string) []string { return v.cell(field, StringList).items }

// Has reports whether a scalar field is set.
func (v Value) Has(field string) bool { return v.cell(field, String, Int, Bool).set }

// Again returns an op that sets a scalar field to its current value. That resolves a [Conflict] in
// favour of the value shown.
func (v Value) Again(field string) Op {
	i := v.schema.index(field)
	return v.cells[i].op(&v.schema.Fields[i])
}

// op returns an op that sets the scalar f to c.
func (c cell) op(f *Field) Op {
	switch {
	case !c.set:
		return Delete(f.Name)
	case f.Type == Int:
		return PutInt(f.Name, c.num)
	case f.Type == Bool:
		return PutBool(f.Name, c.num != 0)
	}
	return Put(f.Name, c.text)
}

// Encode returns the canonical encoding of v: its schema, its owner, and [set, integer, text,
// items] for each field in schema order. Nodes with the same records produce the same bytes.
func (v Value) Encode() []byte {
	type field struct {
		_     struct{} `cbor:",toarray"`
		Set   bool
		Int   int64
		Text  string
		Items []string
	}
	type value struct {
		_      struct{} `cbor:",toarray"`
		Schema string
		Owner  record.ID
		Fields []field
	}
	w := value{Schema: v.Schema, Owner: v.Owner}
	for _, c := range v.cells {
		w.Fields = append(w.Fields, field{Set: c.set, Int: c.num, Text: c.text, Items: c.items})
	}
	return record.Marshal(w)
}

// after returns a copy of v with the validated ops applied.
func (v Value) after(ops []Op) Value {
	v.cells = slices.Clone(v.cells)
	v.run(ops)
	return v
}

// run applies validated ops to v in place. v must not have been shared yet.
func (v Value) run(ops []Op) {
	for i := range ops {
		v.cells[v.schema.index(ops[i].Field)].run(&ops[i])
	}
}

func (c *cell) run(op *Op) {
	switch op.Verb {
	case VerbPutString, VerbPutInt, VerbPutBool:
		*c = cell{set: true, num: op.Int, text: op.Text}
	case VerbDelete:
		*c = cell{}
	case VerbListInsert:
		c.items = slices.Insert(slices.Clone(c.items), int(op.At), op.Text)
	case VerbListDelete:
		c.items = slices.Delete(slices.Clone(c.items), int(op.At), int(op.At)+1)
	case VerbSplice:
		from := offset(c.text, int(op.At))
		to := from + offset(c.text[from:], int(op.Del))
		c.text = c.text[:from] + op.Text + c.text[to:]
	}
}

// format returns a scalar as text, or "" if it is unset.
func (c cell) format(of Type) string {
	switch {
	case !c.set:
		return ""
	case of == Int:
		return strconv.FormatInt(c.num, 10)
	case of == Bool:
		return strconv.FormatBool(c.num != 0)
	}
	return c.text
}

// offset returns the byte offset of character n in s.
func offset(s string, n int) int {
	for at := range s {
		if n == 0 {
			return at
		}
		n--
	}
	return len(s)
}

// lenBytes returns the total size of v's strings and texts.
func (v Value) lenBytes() (n int) {
	for _, c := range v.cells {
		n += len(c.text)
	}
	return n
}

// lenOf returns a field's length: characters for a Text, items for a StringList.
func (v Value) lenOf(field int) int {
	if v.schema.Fields[field].Type == StringList {
		return len(v.cells[field].items)
	}
	return utf8.RuneCountInString(v.cells[field].text)
}
