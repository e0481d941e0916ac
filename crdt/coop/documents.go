package coop

import (
	"crypto/sha256"
	"iter"
	"slices"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Document describes a document whose schema was added after rules version 1, such as a review or
// a catalogue. Its content may be large, so it is read from [Coop.Library] when it is needed.
type Document struct {
	_       struct{} `cbor:",toarray"`
	ID      record.ID
	Schema  string
	Owner   record.ID // its creator's ID in the history; see [member.State.Person]
	About   record.ID // the ID in its String field "about", or zero
	Created int64     // Unix milliseconds, by its creator's clock
	Sum     [32]byte  // hash of its current value
}

// DocumentsAbout iterates over the documents of a schema that are about the given ID. A document
// comes before any that its creator had seen.
func (c Contents) DocumentsAbout(schema string, about record.ID) iter.Seq[Document] {
	return func(yield func(Document) bool) {
		for l := range table.LinkedBackward(c.about, aboutKey(schema, about)) {
			if d, _ := c.Documents.Get(l.ID); !yield(d) {
				return
			}
		}
	}
}

func aboutKey(schema string, about record.ID) record.ID {
	return sha256.Sum256(append(about[:], schema...))
}

func (c *Coop) aboutLink(d Document) table.Link {
	return table.Link{Under: aboutKey(d.Schema, d.About), Rank: int64(c.h.At(c.find(d.ID)).Depth), ID: d.ID}
}

// putDocument stores the row of a document that has none.
func (c *Coop) putDocument(id record.ID, v document.Value) {
	d := Document{ID: id, Schema: v.Schema, Owner: v.Owner, Created: c.h.At(v.Created).Time}
	if about, err := record.ParseID(v.Text("about")); err == nil {
		d.About = about
	}
	d.Sum = sha256.Sum256(v.Encode())
	c.contents.Documents.Put(id, d)
	c.contents.about.Put(c.aboutLink(d), true)
}

// deleteDocument removes the row of a document, if it has one.
func (c *Coop) deleteDocument(id record.ID) {
	if d, ok := c.contents.Documents.Get(id); ok {
		c.contents.Documents.Delete(id)
		c.contents.about.Delete(c.aboutLink(d))
	}
}

// SchemaSince returns the first version of the rules under which nodes may write documents of a
// schema. Programs without that version would reject them.
func SchemaSince(schema string) int64 {
	for _, sub := range subjects {
		if slices.ContainsFunc(sub.schemas(), func(s document.Schema) bool { return s.Name == schema }) {
			return sub.feature.Since()
		}
	}
	return 1
}
