package meeting

import (
	"coop/crdt/document"
	"coop/crdt/record"
)

// The names of this package's document schemas.
const (
	// OutcomeSchema is a report on how a decision is being carried out.
	OutcomeSchema = "outcome"
	// ReplySchema places a reply in a discussion. It names the discussion's subject and the comment that is
	// answered, and the reply is a comment about this document. A reply thus outlives the erasure of that comment.
	ReplySchema = "reply"
	// ReactionSchema is one person's reaction to a comment.
	ReactionSchema = "reaction"
)

// MaxOutcomeLen is the maximum number of characters in the text of an outcome.
const MaxOutcomeLen = 2000

// Schemas returns the document schemas of this package. Only a document's owner can edit it.
func Schemas() []document.Schema {
	line := func(name string, maxLen int) document.Field {
		return document.Field{Name: name, Type: document.String, MaxLen: maxLen, Write: document.ByOwner}
	}
	idLen := len(record.ID{}.String())
	return []document.Schema{
		{Name: OutcomeSchema, Lasts: true, Fields: []document.Field{
			line("about", idLen), line("text", MaxOutcomeLen), line("state", 16),
			{Name: "progress", Type: document.Int, Write: document.ByOwner}, line("review", len("2006-01-02")),
		}},
		{Name: ReplySchema, Fields: []document.Field{line("about", idLen), line("to", idLen)}},
		{Name: ReactionSchema, Fields: []document.Field{line("about", idLen), line("emoji", 8)}},
	}
}
