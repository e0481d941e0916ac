package command

import (
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sealed"
	"coop/node/seal"
)

// Unsigned is the kind and body of a record that is yet to be signed.
type Unsigned struct {
	Kind string
	Body []byte

	// Naming, if set, builds the final body from the ID of the preceding record, which is known
	// only once that is signed. Until then Body stands in for it, with a zero ID.
	Naming func(before record.ID) []byte

	// SignOfLife is set by [Author.GatedRecords] if the record is meant to contradict a departure notice.
	SignOfLife bool

	// Text is the value that the document which the act names will hold, while that is not signed yet. See [Edits].
	Text any

	// Redoes is the edit that the act makes again, or zero. Attempt counts how often the program has done so unasked.
	Redoes  record.ID
	Attempt int

	inOwnName bool // whether a helper signs it as themselves, also while acting for someone else
}

// SingleRecord returns one record of a kind, whose body is encoded with [record.Marshal].
func SingleRecord(kind string, body any) []Unsigned {
	return []Unsigned{{Kind: kind, Body: record.Marshal(body)}}
}

// FieldRecord is like [SingleRecord] for a body that is a field list.
func FieldRecord(kind string, body any) []Unsigned {
	return []Unsigned{{Kind: kind, Body: record.MarshalFields(body)}}
}

// NamingInField returns an act whose body gets the ID of the preceding record in field.
func NamingInField(kind string, body any, field *record.ID) Unsigned {
	return Unsigned{Kind: kind, Body: record.MarshalFields(body), Naming: func(doc record.ID) []byte {
		*field = doc
		return record.MarshalFields(body)
	}}
}

// WithText returns s with a value for [Unsigned.Text].
func (s Unsigned) WithText(value any) Unsigned {
	s.Text = value
	return s
}

// CreateDocument returns the record that creates a document of a schema from ops.
func CreateDocument(schema string, ops []document.Op) []Unsigned {
	return []Unsigned{{Kind: document.KindCreate, Body: document.Create{Schema: schema, Ops: ops}.Encode()}}
}

// EditDocument returns the record that applies the result of ops to a document. It
// refuses an edit that changes nothing.
func (a *Author) EditDocument(doc record.ID, ops func(document.Value) ([]document.Op, error)) ([]Unsigned, error) {
	v, ok := a.Coop.Library().Value(doc)
	if !ok {
		return nil, reason.New("document/none", doc.Short())
	}
	list, err := ops(v)
	if err != nil {
		return nil, err
	}
	if list = a.Coop.Library().Typed(doc, list); len(list) == 0 {
		return nil, reason.New("document/nothing-changed")
	}
	return []Unsigned{a.EditRecord(doc, list)}, nil
}

// EditRecord returns an edit of a listing or comment. If the bodies of some of the
// owner's records are still missing, the edit names its base version, because its
// meaning could otherwise change when they arrive.
func (a *Author) EditRecord(doc record.ID, ops []document.Op) Unsigned {
	e := document.Edit{Doc: doc, Ops: ops}
	if version := a.Coop.Library().Version(doc); a.Coop.HasHeaderOnly(a.Owner()) && len(version) <= record.MaxParents {
		e.Base = version
	}
	return Unsigned{Kind: document.KindEdit, Body: e.Encode()}
}

// Seal returns the record that creates a sealed text. A helper signs it in their own name. See [seal.Text].
func (a *Author) Seal(to sealed.Address, text string, leaving ...record.ID) ([]Unsigned, error) {
	body, err := seal.Text(a.Coop, a.Device, to, text, leaving...)
	if err != nil {
		return nil, err
	}
	return []Unsigned{{Kind: document.KindCreate, Body: body, inOwnName: true}}, nil
}
