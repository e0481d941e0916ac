package coop

import (
	"iter"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sealed"
	"coop/crdt/table"
)

// The sections of the index of sealed documents. Those that end in a slash are followed by a purpose.
const (
	sealedAbout  = "about/"
	sealedBy     = "by/"     // by owner
	sealedNaming = "naming/" // by the [member.MemberID] of a root key, or by what a role is of
	sealedFor    = "for"     // texts and deliveries, by recipient
	sealedKeyOf  = "key"     // deliveries, by text
)

// sealedUnder iterates over one section of the index, newest first.
func (c Contents) sealedUnder(section string, id record.ID) iter.Seq[record.ID] {
	return func(yield func(record.ID) bool) {
		for l := range table.LinkedBackward(c.sealedIndex, aboutKey(section, id)) {
			if !yield(l.ID) {
				return
			}
		}
	}
}

// SealedAbout iterates over the texts of a purpose that are about the given ID and not erased, newest first. Anyone
// can have written them.
func (s *State) SealedAbout(purpose string, about record.ID) iter.Seq[sealed.Text] {
	texts := s.sealedUnder(sealedAbout+purpose, about)
	return func(yield func(sealed.Text) bool) {
		for id := range texts {
			if t, _ := s.Sealed.Get(id); !s.Erasures.Has(id) && !yield(t) {
				return
			}
		}
	}
}

// SealedNaming iterates over the texts of a purpose that name the root key whose [member.MemberID] is given, or a
// role of that ID, newest first.
func (c Contents) SealedNaming(purpose string, root record.ID) iter.Seq[record.ID] {
	return c.sealedUnder(sealedNaming+purpose, root)
}

// SealedFor iterates over the texts and the deliveries that list a key among their recipients.
func (c Contents) SealedFor(recipient record.Key) iter.Seq[record.ID] {
	return c.sealedUnder(sealedFor, record.ID(recipient))
}

// DeliveriesOf iterates over the deliveries that list a text.
func (c Contents) DeliveriesOf(text record.ID) iter.Seq[record.ID] {
	return c.sealedUnder(sealedKeyOf, text)
}

func (c *Contents) isSealed(doc record.ID) bool { return c.Sealed.Has(doc) || c.Deliveries.Has(doc) }

// HasSealed reports whether the co-op has adopted sealed texts, and has any.
func (c *Coop) HasSealed() bool {
	return c.contents.Sealed.Len() > 0 && c.People().Has(member.SealedTexts)
}

// SealedParts returns the first version of a text or a delivery.
func (c *Coop) SealedParts(doc record.ID) sealed.Parts {
	v, _ := c.library.Value(doc)
	return sealed.PartsOf(c.firstVersion(doc, v))
}

// putSealed stores the header of a text or a delivery whose current value is v, unless that header is malformed.
func (c *Coop) putSealed(doc record.ID, v document.Value) {
	header, made := sealed.PartsOf(c.firstVersion(doc, v)).Header, c.h.At(v.Created)
	t, d := sealed.Text{ID: doc, Owner: made.Owner, Device: made.Device, Created: made.Time}, sealed.Delivery{}
	switch {
	case v.Schema == sealed.SchemaName && record.Unmarshal(header, &t.Header) == nil && t.Header.Valid():
		c.contents.Sealed.Put(doc, t)
	case v.Schema == sealed.KeysSchemaName && record.Unmarshal(header, &d) == nil && d.Valid():
		c.contents.Deliveries.Put(doc, d)
	}
	for _, l := range c.sealedLinks(doc) {
		c.contents.sealedIndex.Put(l, true)
	}
}

// deleteSealed undoes putSealed, if doc is a text or a delivery.
func (c *Coop) deleteSealed(doc record.ID) {
	if !c.contents.isSealed(doc) {
		return
	}
	for _, l := range c.sealedLinks(doc) {
		c.contents.sealedIndex.Delete(l)
	}
	c.contents.Sealed.Delete(doc)
	c.contents.Deliveries.Delete(doc)
}

// sealedLinks returns the index entries for the row of a text or a delivery.
func (c *Coop) sealedLinks(doc record.ID) (links []table.Link) {
	depth := int64(c.h.At(c.find(doc)).Depth)
	add := func(section string, id record.ID) {
		links = append(links, table.Link{Under: aboutKey(section, id), Rank: depth, ID: doc})
	}
	d, _ := c.contents.Deliveries.Get(doc)
	if t, ok := c.contents.Sealed.Get(doc); ok {
		d.Recipients = t.Header.Recipients
		add(sealedAbout+t.Header.Purpose, t.Header.About)
		add(sealedBy+t.Header.Purpose, t.Owner)
		for _, root := range t.Header.Roots {
			add(sealedNaming+t.Header.Purpose, member.MemberID(c.h.Coop(), root))
		}
		for _, role := range t.Header.Roles {
			add(sealedNaming+t.Header.Purpose, role.Of)
		}
	}
	for _, key := range d.Recipients {
		add(sealedFor, record.ID(key))
	}
	for _, text := range d.Texts {
		add(sealedKeyOf, text)
	}
	return links
}
