package coop

import (
	"io"
	"maps"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/listing"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Contents is what the documents say, one row a document.
type Contents struct {
	Listings table.Table[record.ID, listing.Listing]
	Comments table.Table[record.ID, listing.Comment]
	Texts    table.Table[record.ID, proposal.Text]
	Problems table.Table[record.ID, Problem]
	Erased   table.Table[record.ID, record.ID] // those of Acts.Erasures that are final

	hollow index // records without a body, by their owner
	void   index // edits that can be erased and do not count, by the document that they name
}

func (c *Contents) tables() []table.Any {
	return []table.Any{&c.Listings, &c.Comments, &c.Texts, &c.Problems, &c.Erased, &c.hollow, &c.void}
}

func newContents() (c Contents) {
	table.Make(c.tables())
	return c
}

func (c Contents) clone() Contents {
	table.Part(c.tables())
	return c
}

func (c Contents) writeTo(w io.Writer) {
	for _, t := range c.tables() {
		write(w, t)
	}
}

// foldContent gives a record to the documents, if it is a content.
func (c *Coop) foldContent(ref history.Ref) {
	n := c.h.At(ref)
	if !isContent(n.Kind) {
		return
	}
	doc, err := c.library.Add(ref)
	switch {
	case reason.Is(err, "document/hollow"):
		c.noteHollow(ref, true)
	case document.Erasable(n.Kind) && c.contents.Erased.Has(doc):
		c.drop(ref) // an edit of somebody who had not heard of that
	case err != nil:
		if n.Kind == document.KindEdit {
			c.contents.void.Put(entry{Under: doc, Record: n.ID}, true)
		}
		p := Problem{Record: n.ID, Kind: n.Kind, Device: n.Device, Reason: reason.Agreed(err)}
		c.contents.Problems.Put(n.ID, p)
		c.noteVoid(ref, true)
	case document.Creates(n.Kind):
		c.contents.show(c.library, doc)
	default:
		c.edited[doc] = true
	}
}

// showEdited shows anew what was edited since. To read a long text costs as much as a thousand edits of it, so it is
// read once for all that came together.
func (c *Coop) showEdited() {
	for _, doc := range record.SortIDs(slices.Collect(maps.Keys(c.edited))) {
		c.contents.show(c.library, doc)
	}
	clear(c.edited)
}

// show puts what a document says into its row.
func (c Contents) show(library *document.Library, doc record.ID) {
	v, ok := library.Value(doc)
	if !ok {
		return
	}
	switch v.Schema {
	case listing.SchemaName:
		c.Listings.Put(doc, listing.FromValue(doc, v))
	case listing.CommentSchemaName:
		c.Comments.Put(doc, listing.CommentFromValue(doc, v))
	case proposal.TextSchemaName:
		c.Texts.Put(doc, proposal.TextFromValue(doc, v))
	}
}
