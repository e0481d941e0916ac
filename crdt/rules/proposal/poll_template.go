package proposal

import "coop/crdt/document"

// TemplateSchemaName names the schema of a poll that members can start again and again.
const TemplateSchemaName = "poll-template"

// maxTemplateLen is the most characters in the text of a template, and in its options.
const maxTemplateLen = 10_000

// TemplateSchema returns the schema of a template. No rule reads one, only its owner edits it, and it can be erased.
func TemplateSchema() document.Schema {
	line := func(name string) document.Field {
		return document.Field{Name: name, Type: document.String, MaxLen: MaxTitleLen, Write: document.ByOwner}
	}
	text := func(name string) document.Field {
		return document.Field{Name: name, Type: document.Text, MaxLen: maxTemplateLen, Write: document.ByOwner}
	}
	number := func(name string) document.Field {
		return document.Field{Name: name, Type: document.Int, Write: document.ByOwner}
	}
	return document.Schema{Name: TemplateSchemaName, Fields: []document.Field{
		line("name"), line("type"), line("title"), text("text"), text("options"), number("seats"), number("top"),
		number("days"),
	}}
}
