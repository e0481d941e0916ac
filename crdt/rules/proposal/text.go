package proposal

import (
	"coop/crdt/document"
	"coop/crdt/record"
)

// A proposal's text is a shared document. Members vote on the version that the proposal
// names, so later edits do not affect the vote.
const (
	TextSchemaName = "proposal"
	MaxTextLen     = 300_000 // characters, enough for a handbook of 200 pages
)

// TextSchema returns the schema of a proposal's document. Any member may edit the text,
// but only the owner may edit the title.
func TextSchema() document.Schema {
	return document.Schema{Name: TextSchemaName, Lasts: true, Fields: []document.Field{
		{Name: "title", Type: document.String, MaxLen: MaxTitleLen, Write: document.ByOwner},
		{Name: "text", Type: document.Text, MaxLen: MaxTextLen, Write: document.ByAnyone},
	}}
}

// Text is the content of a document with [TextSchema].
type Text struct {
	_     struct{} `cbor:",toarray"`
	ID    record.ID
	Owner record.ID // the person who created the document
	Title string
	Text  string // Markdown
}

// TextFromValue converts a document with [TextSchema] to a [Text].
func TextFromValue(id record.ID, v document.Value) Text {
	return Text{ID: id, Owner: v.Owner, Title: v.Text("title"), Text: v.Text("text")}
}

// NewText returns the operations that create a document with [TextSchema].
func NewText(title, text string) []document.Op {
	return append([]document.Op{document.Put("title", title)}, document.Diff("text", "", text)...)
}

// EditText returns the operations that change v to the given title and text. Anyone but
// the owner must pass the current title.
func EditText(v document.Value, title, text string) []document.Op {
	var ops []document.Op
	if title != v.Text("title") {
		ops = append(ops, document.Put("title", title))
	}
	return append(ops, document.Diff("text", v.Text("text"), text)...)
}
