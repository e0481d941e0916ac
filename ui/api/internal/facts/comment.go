package facts

import (
	"iter"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// RefsOfComments iterates over the records that created the comments on a subject.
func RefsOfComments(v *desk.View, about record.ID) iter.Seq[history.Ref] {
	return func(yield func(history.Ref) bool) {
		var ids []record.ID
		add := func(about record.ID) {
			for c := range v.State.CommentsAbout(about) {
				ids = append(ids, c.ID)
			}
		}
		if c, _ := v.State.Comments.Get(about); desk.OpensDiscussion(v.State, c) {
			ids = append(ids, about)
		}
		for _, subject := range desk.SubjectsOf(v.State, about) {
			add(subject)
			for _, schema := range []string{meeting.ReplySchema, proposal.AmendmentSchemaName} { // see [desk.SubjectOf]
				for doc := range v.State.DocumentsAbout(schema, subject) {
					add(doc.ID)
				}
			}
		}
		for _, id := range slices.Compact(record.SortIDs(ids)) {
			if ref, held := v.Coop.History().Find(id); held && !yield(ref) {
				return
			}
		}
	}
}
