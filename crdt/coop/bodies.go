package coop

import (
	"cmp"
	"crypto/sha256"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/table"
)

// bodies are records as the fold has them. That of a listing or a comment can lose its body, or get it late, and the
// store hears of that afterwards.
type bodies struct {
	source   Source
	unstored map[history.Ref]*record.Record
	digest   *[32]byte // see HollowDigest; nil: to be computed
}

func (b *bodies) load(ref history.Ref) *record.Record {
	if r, ok := b.unstored[ref]; ok {
		return r
	}
	return b.source(ref)
}

// BodiesChanged reports whether StoreBodies has something to do.
func (b *bodies) BodiesChanged() bool { return len(b.unstored) > 0 }

// StoreBodies hands the records whose body came or went since the last time to a function, if there are any. Once that
// has succeeded, Source must return them so.
func (b *bodies) StoreBodies(store func(map[history.Ref]*record.Record) error) error {
	if !b.BodiesChanged() {
		return nil
	}
	err := store(b.unstored)
	if err == nil {
		clear(b.unstored)
	}
	return err
}

// index is a set of records, each under an id by which they are looked for.
type index = table.Table[entry, bool]

type entry struct {
	_             struct{} `cbor:",toarray"`
	Under, Record record.ID
}

func (e entry) Compare(o entry) int {
	return cmp.Or(e.Under.Compare(o.Under), e.Record.Compare(o.Record))
}

func byOwner(n history.Vertex) entry { return entry{Under: n.Owner, Record: n.ID} }

func (c *Coop) noteHollow(ref history.Ref, hollow bool) {
	c.digest = nil
	if hollow {
		c.contents.hollow.Put(byOwner(c.h.At(ref)), true)
	} else {
		c.contents.hollow.Delete(byOwner(c.h.At(ref)))
	}
}

// Hollow reports whether a record is without its body now. The history only knows how it came.
func (c *Coop) Hollow(ref history.Ref) bool { return c.contents.hollow.Has(byOwner(c.h.At(ref))) }

// HollowOf reports whether some record of an owner is hollow. It may be an edit of any document of theirs.
func (c *Coop) HollowOf(owner record.ID) bool {
	for e := range c.contents.hollow.From(entry{Under: owner}) {
		return e.Under == owner
	}
	return false
}

// mayCountYet reports whether a problem may come of a body that is not here. Then it is held against nobody: whoever
// passed the records on can have left that out.
func (c *Coop) awaitsBody(p Problem) bool {
	return p.Kind == document.KindEdit && c.HollowOf(c.h.At(c.find(p.Record)).Owner)
}

// HollowDigest is equal on nodes where the same records are hollow, and zero where none is.
func (c *Coop) HollowDigest() [32]byte {
	if c.contents.hollow.Len() == 0 {
		return [32]byte{}
	}
	if c.digest == nil {
		h := sha256.New()
		h.Write([]byte(record.DomainHollow))
		for e := range c.contents.hollow.All() {
			h.Write(e.Record[:])
		}
		c.digest = (*[32]byte)(h.Sum(nil))
	}
	return *c.digest
}

// Lacking returns the hollow records that are not known to be erased. Erased edits are among them: only its body says
// which document an edit changes.
func (c *Coop) Lacking() (ids []record.ID) {
	for e := range c.contents.hollow.All() {
		if !c.contents.Erased.Has(e.Record) {
			ids = append(ids, e.Record)
		}
	}
	return ids
}

// fitsBodies reports whether the same of the first records are hollow here as in a history that was just read.
func (c Contents) fitsBodies(h *history.History, records int) bool {
	count := 0
	for _, ref := range h.Hollow() {
		if int(ref) < records {
			if count++; !c.hollow.Has(byOwner(h.At(ref))) {
				return false
			}
		}
	}
	return count == c.hollow.Len()
}

// drop takes the body from a record that stands in no document.
func (c *Coop) dropBody(ref history.Ref) {
	if !c.Hollow(ref) {
		c.unstored[ref] = c.loadCurrent(ref).Erase()
		c.noteHollow(ref, true)
	}
}

// unfold takes a listing or a comment out of the contents. It returns the records that made it or name it, also those
// that do not count; none if there is no such document.
func (c *Coop) removeDocument(doc record.ID) []history.Ref {
	made, held := c.h.Find(doc)
	if !held || c.h.At(made).Kind != document.KindCreate {
		return nil
	}
	refs := append(c.library.History(doc), made)
	for e := range c.contents.void.Clone().From(entry{Under: doc}) {
		if e.Under != doc {
			break
		}
		c.contents.void.Delete(e)
		refs = append(refs, c.find(e.Record))
	}
	for _, ref := range refs {
		c.contents.Problems.Delete(c.h.ID(ref))
		c.noteVoid(ref, false)
	}
	c.library.Forget(doc)
	c.unlist(doc)
	c.contents.Comments.Delete(doc)
	return refs
}

// Fill takes the bodies of those of some records that are held hollow and are not erased. Their documents are judged
// anew: a later edit may count only now. It returns what that cost: how many records were judged, and how many KiB.
func (c *Coop) Fill(rs []*record.Record) (judged int) {
	var refs []history.Ref
	docs := map[record.ID]bool{}
	for _, r := range rs {
		ref, held := c.h.Find(r.ID)
		if !held || r.Hollow || !c.Hollow(ref) {
			continue
		}
		if doc, _ := document.Of(r); !c.contents.Erased.Has(doc) {
			c.unstored[ref], docs[doc], refs = r, true, append(refs, ref)
			c.noteHollow(ref, false)
			c.staleLayer = true // so that Changed tells of it
		}
	}
	for doc := range docs {
		refs = append(refs, c.removeDocument(doc)...)
	}
	slices.Sort(refs)
	refs = slices.Compact(refs)
	lenBytes := 0
	for _, ref := range refs {
		c.foldContent(ref)
		lenBytes += c.h.At(ref).BodyLen
	}
	return len(refs) + lenBytes>>10
}
