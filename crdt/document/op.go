package document

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// The kinds of record that create and edit documents. There are no other content records. Erasable
// and permanent documents use different kinds, so that the header alone says whether a body may be
// absent.
const (
	KindCreate = "doc/create"
	KindEdit   = "doc/edit"

	KindCreateText = "text/create"
	KindEditText   = "text/edit"
)

// Creates reports whether records of the given kind create a document.
func Creates(kind string) bool { return kind == KindCreate || kind == KindCreateText }

// Edits reports whether records of the given kind edit a document.
func Edits(kind string) bool { return kind == KindEdit || kind == KindEditText }

// Erasable reports whether records of the given kind may be header-only.
func Erasable(kind string) bool { return kind == KindCreate || kind == KindEdit }

// MaxOps is the maximum number of ops in a record. It limits the work that one signature can cause
// on every node. [Diff] returns at most half as many.
const MaxOps = 256

// Verb is the type of an [Op].
type Verb uint8

// The verbs. Scalars are replaced whole, and one of several concurrent values wins. Lists and texts
// are edited by position, and all concurrent changes take effect.
const (
	VerbPutString  Verb = iota + 1 // set Field to Text
	VerbPutInt                     // set Field to Int
	VerbPutBool                    // set Field to Int == 1; Int must be 0 or 1
	VerbDelete                     // unset Field, whether or not it is set
	VerbListInsert                 // insert Text at index At, which may equal the length
	VerbListDelete                 // delete the item at index At
	VerbSplice                     // replace Del characters at At with Text
)

// Op is one change to one field. A record's ops apply in order, so each position refers to the
// result of the preceding ops. Positions in text count Unicode code points. Fields that the verb
// does not use must be zero.
type Op struct {
	_     struct{} `cbor:",toarray"`
	Verb  Verb
	Field string
	At    uint32
	Del   uint32
	Int   int64
	Text  string
}

// Put returns an op that sets a String field.
func Put(field, s string) Op { return Op{Verb: VerbPutString, Field: field, Text: s} }

// PutInt returns an op that sets an Int field.
func PutInt(field string, n int64) Op { return Op{Verb: VerbPutInt, Field: field, Int: n} }

// PutBool returns an op that sets a Bool field.
func PutBool(field string, b bool) Op {
	op := Op{Verb: VerbPutBool, Field: field}
	if b {
		op.Int = 1
	}
	return op
}

// Delete returns an op that unsets a scalar field.
func Delete(field string) Op { return Op{Verb: VerbDelete, Field: field} }

// ListInsert returns an op that inserts item at index at, which may equal the list's length.
func ListInsert(field string, at int, item string) Op {
	return Op{Verb: VerbListInsert, Field: field, At: uint32(at), Text: item}
}

// ListDelete returns an op that deletes the item at index at.
func ListDelete(field string, at int) Op {
	return Op{Verb: VerbListDelete, Field: field, At: uint32(at)}
}

// Splice returns an op that replaces del characters at position at with s.
func Splice(field string, at, del int, s string) Op {
	return Op{Verb: VerbSplice, Field: field, At: uint32(at), Del: uint32(del), Text: s}
}

// verbs gives each verb's field type and the parts of an [Op] that it uses. VerbDelete applies to
// any scalar.
var verbs = [...]struct {
	on                 Type
	at, del, num, text bool
}{
	VerbPutString:  {on: String, text: true},
	VerbPutInt:     {on: Int, num: true},
	VerbPutBool:    {on: Bool, num: true},
	VerbDelete:     {},
	VerbListInsert: {on: StringList, at: true, text: true},
	VerbListDelete: {on: StringList, at: true},
	VerbSplice:     {on: Text, at: true, del: true, text: true},
}

// check validates what does not depend on a schema or a document.
func (op *Op) check() error {
	if op.Verb == 0 || int(op.Verb) >= len(verbs) {
		return fmt.Errorf("verb %d is unknown", op.Verb)
	}
	u := verbs[op.Verb]
	switch {
	case !u.at && op.At != 0, !u.del && op.Del != 0, !u.num && op.Int != 0, !u.text && op.Text != "":
		return errors.New("op carries what its verb does not use")
	case op.Verb == VerbPutBool && op.Int != 0 && op.Int != 1:
		return fmt.Errorf("boolean is %d, not 0 or 1", op.Int)
	case op.Verb == VerbSplice && op.Del == 0 && op.Text == "":
		return errors.New("splice changes nothing")
	}
	return nil
}

func checkOps(ops []Op) error {
	if len(ops) > MaxOps {
		return fmt.Errorf("%d ops, more than %d", len(ops), MaxOps)
	}
	for i := range ops {
		if err := ops[i].check(); err != nil {
			return err
		}
	}
	return nil
}

// Create is the body of a record that creates a document. The record's ID becomes the document's
// ID.
type Create struct {
	_      struct{} `cbor:",toarray"`
	Schema string
	Ops    []Op
}

// Edit is the body of a record that edits a document.
type Edit struct {
	_    struct{} `cbor:",toarray"`
	Doc  record.ID
	Base []record.ID // the version edited, sorted; if empty, everything that the author had seen
	Ops  []Op        // at least one
}

// Encode returns the canonical encoding of c.
func (c Create) Encode() []byte { return record.Marshal(c) }

// Encode returns the canonical encoding of e.
func (e Edit) Encode() []byte { return record.Marshal(e) }

// DecodeCreate decodes a [Create] and validates what does not depend on a schema.
func DecodeCreate(body []byte) (Create, error) {
	var c Create
	if err := record.Unmarshal(body, &c); err != nil {
		return Create{}, unreadable(err)
	}
	return c, unreadable(checkOps(c.Ops))
}

// DecodeEdit decodes an [Edit] and validates what does not depend on a schema or a document.
func DecodeEdit(body []byte) (Edit, error) {
	var e Edit
	if err := record.Unmarshal(body, &e); err != nil {
		return Edit{}, unreadable(err)
	}
	sorted := record.SortIDs(slices.Clone(e.Base))
	switch {
	case len(e.Ops) == 0:
		return Edit{}, unreadable(errors.New("edit changes nothing"))
	case len(e.Base) > record.MaxParents || !slices.Equal(sorted, e.Base):
		return Edit{}, unreadable(fmt.Errorf("%d ids of a version, not sorted or more than %d", len(e.Base),
			record.MaxParents))
	}
	if err := checkOps(e.Ops); err != nil {
		return Edit{}, unreadable(err)
	}
	return e, nil
}

// unreadable wraps a non-nil error about a malformed body. Only a faulty program writes one, so the
// details are addressed to engineers.
func unreadable(err error) error {
	if err == nil {
		return nil
	}
	return reason.New("document/unreadable", err)
}

// Of returns the ID of the document that r creates or edits, or zero if it names none, and whatever
// ops can be decoded. It does not check that r is valid.
func Of(r *record.Record) (doc record.ID, ops []Op) {
	if Creates(r.Kind) {
		c, _ := DecodeCreate(r.Body)
		return r.ID, c.Ops
	}
	if Edits(r.Kind) {
		e, _ := DecodeEdit(r.Body)
		return e.Doc, e.Ops
	}
	return doc, nil
}
