package wish

import (
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/desk"
	"coop/node/thread"
)

// continueThread appends the comments that link the item which the last statement creates to an earlier one. typed is
// the ID of the earlier item or a prefix of it, or "" for no link.
func (a *Author) continueThread(all []Unsigned, kind thread.Kind, typed string) ([]Unsigned, error) {
	if typed == "" {
		return all, nil
	}
	id, err := desk.FindSubject(a.State, typed)
	earlier, _, found := thread.Find(a.State, id)
	if err != nil || !found {
		return nil, reason.New("discussion/none", typed)
	}
	later := thread.Item{Kind: kind}
	back := func(created record.ID) []byte {
		later.ID = created // for forward, which is called next and is given the ID of this comment
		return commentBody(created, thread.BackText(earlier))
	}
	forward := func(record.ID) []byte { return commentBody(earlier.ID, thread.ForwardText(later)) }
	for _, naming := range []func(record.ID) []byte{back, forward} {
		all = append(all, Unsigned{Kind: document.KindCreate, Body: naming(record.ID{}), Naming: naming})
	}
	return all, nil
}

// commentBody returns the body that creates a comment. The text must be valid.
func commentBody(about record.ID, text string) []byte {
	ops, _ := listing.NewComment(about, text)
	return createDocument(listing.CommentSchemaName, ops)[0].Body
}
