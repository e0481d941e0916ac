package coop

import (
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// KindErase is the kind of the act by which somebody erases a listing or a comment of their own.
const KindErase = "doc/erase"

// EraseBody names a document. It gives no reason: that would stay.
type EraseBody struct {
	_   struct{} `cbor:",toarray"`
	Doc record.ID
}

// eraseOwn erases a document that the author of the act made, with whatever keys they had then.
func (s *step) eraseOwn(by member.Member, r *record.Record) error {
	var b EraseBody
	if err := record.Unmarshal(r.Body, &b); err != nil {
		return reason.New("act/unreadable", r.Kind, err)
	}
	made, err := s.erasable(b.Doc, r.ID)
	if err != nil {
		return err
	}
	if maker, _ := s.People.Person(made.Owner); maker.ID != by.ID {
		return reason.New("erase/of-another", b.Doc)
	}
	return s.erase(b.Doc, r.ID)
}

// erase notes that an act or a proposal erases a document. No body goes before that is in the minutes.
func (s *step) erase(doc, by record.ID) error {
	_, err := s.erasable(doc, by)
	if err == nil {
		s.Erasures.Put(doc, by)
		s.erased = append(s.erased, doc)
	}
	return err
}

// erasable returns the record that made a document, if another may erase it. It reads nothing but a header in the past
// of that other, so the verdict is the same where the body is gone. What is only tried has all in its past.
func (s *step) erasable(doc, by record.ID) (made history.Vertex, err error) {
	ref, held := s.h.Find(doc)
	at, signed := s.h.Find(by)
	if !held || signed && !s.h.InPast(ref, at) {
		return made, reason.New("document/unseen", doc)
	}
	switch made = s.h.At(ref); {
	case made.Kind != document.KindCreate:
		return made, reason.New("erase/lasts")
	case s.Erasures.Has(doc):
		return made, reason.New("erase/twice")
	}
	return made, nil
}

// finalActs returns the acts of each course as far as their erasures hold: of the last course its minutes, of one
// below what was final for somebody who had not heard of the re-seating. Their bodies are gone, whatever comes of the
// acts in the new order.
func (c *Coop) finalActs() (all []*Acts) {
	for _, l := range c.courses[1:] {
		all = append(all, c.stateAt(l.below, l.below.minutes.LastWithout(c.find(l.by.After), l.by.ref)))
	}
	return append(all, c.minuted)
}

// settleErased lets the contents follow the erasures that are final. Anew says that the minutes did more than grow.
func (c *Coop) settleErased(anew bool) {
	final, count := c.finalActs(), 0
	for _, a := range final {
		count += a.Erasures.Len()
	}
	before, fresh := c.contents.Erased, c.minuted.erased
	onlyFresh := count == c.erasures+len(fresh) && !anew
	c.erasures, c.minuted.erased = count, nil
	follow := func(doc, by record.ID) {
		if !before.Has(doc) {
			for _, ref := range c.removeDocument(doc) {
				c.dropBody(ref)
			}
		}
		c.contents.Erased.Put(doc, by)
	}
	if onlyFresh {
		for _, doc := range fresh {
			by, _ := c.minuted.Erasures.Get(doc)
			follow(doc, by)
		}
		return
	}
	c.contents.Erased = table.New[record.ID, record.ID]()
	for _, a := range final {
		for doc, by := range a.Erasures.All() {
			follow(doc, by)
		}
	}
}
