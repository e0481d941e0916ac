package member

import "coop/crdt/document"

// The schemas of the erasable documents in which people describe themselves. No rule reads them.
const (
	ProfileSchemaName     = "profile"
	ApplicationSchemaName = "application" // a guest's answers to the [JoinQuestions]
)

// Limits of those documents, in Unicode code points.
const (
	MaxProfileLen     = 500 // for each field
	MaxApplicationLen = 4000

	idTextLen = 52
)

// PersonalSchemas returns the schemas of profiles and applications. Their field "about" holds the
// person's ID. A reader must ignore a document that is about anyone but its owner.
func PersonalSchemas() []document.Schema {
	field := func(name string, maxLen int) document.Field {
		return document.Field{Name: name, Type: document.String, MaxLen: maxLen, Write: document.ByOwner}
	}
	about := field("about", idTextLen)
	return []document.Schema{
		{Name: ProfileSchemaName, Fields: []document.Field{
			about, field("bio", MaxProfileLen), field("skills", MaxProfileLen), field("contact", MaxProfileLen),
		}},
		{Name: ApplicationSchemaName, Fields: []document.Field{about, field("text", MaxApplicationLen)}},
	}
}
