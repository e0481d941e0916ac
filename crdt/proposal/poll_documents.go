package proposal

import "coop/crdt/document"

// The document schemas of rules version 3. No rule reads them, only their owners edit them, and they can be erased.
const (
	TemplateSchemaName   = "poll-template" // a poll that members can start again and again
	DiscussionSchemaName = "discussion"    // a subject for comments that is not a proposal
)

// maxNoteLen is the most characters in the text of a template or a discussion, and in a template's options.
const maxNoteLen = 10_000

// LaterSchemas returns the schemas of templates and discussions.
func LaterSchemas() []document.Schema {
	line := func(name string) document.Field {
		return document.Field{Name: name, Type: document.String, MaxLen: MaxTitleLen, Write: document.ByOwner}
	}
	text := func(name string) document.Field {
		return document.Field{Name: name, Type: document.Text, MaxLen: maxNoteLen, Write: document.ByOwner}
	}
	number := func(name string) document.Field {
		return document.Field{Name: name, Type: document.Int, Write: document.ByOwner}
	}
	return []document.Schema{
		{Name: TemplateSchemaName, Fields: []document.Field{
			line("name"), line("type"), line("title"), text("text"), text("options"), number("seats"), number("top"),
			number("days"),
		}},
		{Name: DiscussionSchemaName, Fields: []document.Field{line("title"), text("text")}},
	}
}
