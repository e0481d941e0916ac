package document

import (
	"unicode/utf8"

	"coop/crdt/reason"
)

// Type is the type of a field.
type Type uint8

// The field types. String, Int and Bool are scalars, which are replaced whole. Text is edited
// collaboratively by character. Text and StringList fields exist, empty, from a document's
// creation.
const (
	String Type = iota + 1
	Int
	Bool
	Text
	StringList
)

func (t Type) scalar() bool { return t == String || t == Int || t == Bool }

// Access says who may edit a field.
type Access uint8

// The access levels. A document's creator owns it, and may set every field on creation.
const (
	ByOwner  Access = iota + 1 // the owner's devices
	ByAnyone                   // any device
)

// Field is one field of a schema.
type Field struct {
	Name string
	Type Type
	// MaxLen is the maximum number of characters in a String, a Text or a list item. Concurrent
	// edits can together exceed it, after which the text cannot grow until it is shortened.
	MaxLen   int
	MaxItems int // maximum items in a StringList; concurrent edits can exceed it too
	Write    Access
}

// Schema defines the fields of a kind of document. Schemas are part of the protocol, because
// records are validated against them. Scalars can be added to a schema later. Adding a Text or
// StringList requires a new schema name, since those fields are created with the document.
type Schema struct {
	Name   string
	Fields []Field
	Lasts  bool // documents of this schema are never erased
}

// writtenBy reports whether records of the given kind may use s. For other kinds, the schema is
// treated as unknown.
func (s *Schema) writtenBy(kind string) bool { return s.Lasts != Erasable(kind) }

// index returns the index of the named field, or -1. Schemas are small, so it searches linearly.
func (s *Schema) index(name string) int {
	for i := range s.Fields {
		if s.Fields[i].Name == name {
			return i
		}
	}
	return -1
}

// judge validates the ops of one record. lenOf returns the length that a Text or StringList field
// has before the ops, and is called only for fields that they touch.
func (s *Schema) judge(ops []Op, byOwner bool, lenOf func(field int) int) error {
	was := make([]int, len(s.Fields)) // -1 until lenOf is called
	now := make([]int, len(s.Fields))
	for i := range was {
		was[i] = -1
	}
	for i := range ops {
		op := &ops[i]
		at := s.index(op.Field)
		if at < 0 {
			return reason.New("field/unknown", s.Name, op.Field)
		}
		f := &s.Fields[at]
		if err := f.admits(op, byOwner); err != nil {
			return err
		}
		if f.Type.scalar() {
			continue
		}
		if was[at] < 0 {
			was[at] = lenOf(at)
			now[at] = was[at]
		}
		n, err := f.after(op, now[at])
		if err != nil {
			return err
		}
		now[at] = n
	}
	for i := range s.Fields {
		if f := &s.Fields[i]; now[i] > was[i] && now[i] > f.max() {
			return reason.New("field/too-long", f.Name, now[i], f.max())
		}
	}
	return nil
}

// max returns the limit on f's length: characters for a Text, items for a StringList.
func (f *Field) max() int {
	if f.Type == StringList {
		return f.MaxItems
	}
	return f.MaxLen
}

// admits validates the parts of op that do not depend on the document's content.
func (f *Field) admits(op *Op, byOwner bool) error {
	switch {
	case f.Write == ByOwner && !byOwner:
		return reason.New("field/of-another", f.Name)
	case op.Verb == VerbDelete && !f.Type.scalar(), op.Verb != VerbDelete && f.Type != verbs[op.Verb].on:
		return reason.New("field/other-type", f.Name)
	case op.Verb == VerbPutString || op.Verb == VerbListInsert:
		if n := utf8.RuneCountInString(op.Text); n > f.MaxLen {
			return reason.New("field/too-long", f.Name, n, f.MaxLen)
		}
	}
	return nil
}

// after returns the length of a Text or StringList of length n after op, or an error if op is out
// of range.
func (f *Field) after(op *Op, n int) (int, error) {
	at := int(op.At)
	del := int(op.Del)
	switch {
	case op.Verb == VerbListInsert && at <= n:
		return n + 1, nil
	case op.Verb == VerbListDelete && at < n:
		return n - 1, nil
	case op.Verb == VerbSplice && at <= n && del <= n-at:
		return n - del + utf8.RuneCountInString(op.Text), nil
	}
	return 0, reason.New("field/ends-before", f.Name, at+del)
}
