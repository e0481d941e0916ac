package activity

import (
	"iter"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
)

func texts(a *Actor) iter.Seq[record.ID]  { return keys(a.Texts.All()) }
func hidden(a *Actor) iter.Seq[record.ID] { return keys(a.Hidden.All()) }

// erasable returns a listing or a comment, or zero.
func (a *Actor) erasable() record.ID {
	if id, ok := pick(a, keys(a.Comments.All())); ok && !a.chance(4) {
		return id
	}
	id, _ := pick(a, keys(a.Listings.All()))
	return id
}

// typeText returns an edit of the field "text". Now and then its position is beyond the end.
func (a *Actor) typeText() []document.Op {
	return []document.Op{document.Splice("text", oneOf(a, 0, 0, 1000), 0, "Fresh. ")}
}

var documentWriters = map[string]writer{
	document.KindCreate: func(a *Actor) any {
		if about, ok := pick(a, listings(a)); ok && a.Listings.Len() >= maxChoices/2 {
			ops := append(a.typeText(), document.Put("about", about.ID.String()))
			return document.Create{Schema: listing.CommentSchemaName, Ops: ops}.Encode()
		}
		ops := []document.Op{document.Put("kind", string(listing.Offer)), document.Put("title", "Apples")}
		return document.Create{Schema: listing.SchemaName, Ops: ops}.Encode()
	},
	document.KindCreateText: rarely(func(a *Actor) any {
		return document.Create{Schema: proposal.TextSchemaName, Ops: a.typeText()}.Encode()
	}),
	document.KindEdit: func(a *Actor) any { return document.Edit{Doc: a.erasable(), Ops: a.typeText()}.Encode() },
	document.KindEditText: on(texts, func(a *Actor, id record.ID) any {
		return document.Edit{Doc: id, Ops: a.typeText()}.Encode()
	}),
	coop.KindErase: rarely(func(a *Actor) any { return coop.EraseBody{Doc: a.erasable()} }),
	coop.KindHide:  rarely(func(a *Actor) any { return coop.HideBody{Doc: a.erasable(), Why: "Off topic"} }),
	coop.KindShow:  on(hidden, func(_ *Actor, id record.ID) any { return coop.HideBody{Doc: id} }),
}
