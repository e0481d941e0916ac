package proposal

import (
	"coop/crdt/document"
	"coop/crdt/record"
)

// AmendmentSchemaName names the schema of an amendment's document.
const AmendmentSchemaName = "amendment"

// AmendmentSchema returns the schema of a document that proposes another text for a motion. No rule
// reads it. The motion changes only when its author signs a [KindAmend] record.
func AmendmentSchema() document.Schema {
	return document.Schema{Name: AmendmentSchemaName, Lasts: true, Fields: []document.Field{
		{Name: "about", Type: document.String, MaxLen: len(record.ID{}.String()), Write: document.ByOwner},
		{Name: "base", Type: document.Int, Write: document.ByOwner},
		{Name: "text", Type: document.Text, MaxLen: MaxTextLen, Write: document.ByOwner},
		{Name: "reason", Type: document.String, MaxLen: MaxReasonLen, Write: document.ByOwner},
	}}
}

// Amendment is the content of a document with [AmendmentSchema].
type Amendment struct {
	ID     record.ID
	Owner  record.ID // the person who created the document
	Poll   record.ID
	Base   int64  // the revision of the motion that it changes
	Text   string // the complete new text, in Markdown
	Reason string
}

// AmendmentFromValue converts a document with [AmendmentSchema] to an [Amendment].
func AmendmentFromValue(id record.ID, v document.Value) Amendment {
	poll, _ := record.ParseID(v.Text("about")) // an amendment that names no poll is never shown
	return Amendment{
		ID: id, Owner: v.Owner, Poll: poll, Base: v.Int("base"), Text: v.Text("text"), Reason: v.Text("reason"),
	}
}

// Create returns the body of the record that creates a's document.
func (a Amendment) Create() document.Create {
	ops := []document.Op{
		document.Put("about", a.Poll.String()), document.PutInt("base", a.Base), document.Put("reason", a.Reason),
	}
	return document.Create{Schema: AmendmentSchemaName, Ops: append(ops, document.Diff("text", "", a.Text)...)}
}
