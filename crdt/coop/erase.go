package coop

import (
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// KindErase is the act by which members erase their own listing or comment
// (docs/protocol/documents.md 10.7).
const KindErase = "doc/erase"

// EraseBody is the body of [KindErase]. It has no field for a reason, because that
// could never be erased.
type EraseBody struct {
	_   struct{} `cbor:",toarray"`
	Doc record.ID
}

// eraseOwn erases a document that the act's author created, under any of their
// past keys.
func (s *step) eraseOwn(by member.Member, r *record.Record) error {
	var b EraseBody
	if err := record.Unmarshal(r.Body, &b); err != nil {
		return reason.New("act/unreadable", r.Kind, err)
	}
	made, err := s.erasable(b.Doc, s.actOrigin())
	if err != nil {
		return err
	}
	if maker, _ := s.People.Person(made.Owner); maker.ID != by.ID {
		return reason.New("erase/of-another", b.Doc)
	}
	if s.ReliedOn(b.Doc, by.ID) {
		return reason.New("attachment/relied-on")
	}
	whose, _ := s.details.whose.Get(b.Doc)
	if person, _ := s.People.Person(whose); s.Clients.Uses(b.Doc) || (person.ID != by.ID && s.details.uses(b.Doc)) {
		return reason.New("erase/in-use") // its author may have lost the role in which they wrote it
	}
	return s.erase(b.Doc, r.ID, s.actOrigin())
}

// eraseDecided erases a document as the effect of the proposal by.
func (s *step) eraseDecided(doc, by record.ID) error { return s.erase(doc, by, s.decisionOrigin(by)) }

// erase records that an act or proposal erases a document. Bodies are dropped only
// once that is committed.
func (s *step) erase(doc, by record.ID, from origin) error {
	_, err := s.erasable(doc, from)
	if err == nil {
		s.Erasures.Put(doc, by)
		s.erased = append(s.erased, doc)
	}
	return err
}

// erasable returns the record that created doc, if an act or decision with the
// given origin may erase it. It reads only a header, so nodes without the body
// reach the same verdict.
func (s *step) erasable(doc record.ID, from origin) (made history.Vertex, err error) {
	ref, held := s.h.Find(doc)
	if !held || !from.hasSeen(s.h, ref) {
		return made, reason.New("document/unseen", doc)
	}
	made = s.h.At(ref)
	switch {
	case made.Kind != document.KindCreate:
		return made, reason.New("erase/lasts")
	case s.Erasures.Has(doc):
		return made, reason.New("erase/twice")
	}
	return made, nil
}

// finalActs returns the states whose erasures are final. For the current branch of
// the log, that is the committed state. For each earlier branch, it is what was
// committed for a node that had not seen the forced change. Such a node has dropped
// the bodies, whatever becomes of the acts in the new order.
func (c *Coop) finalActs() (all []*Acts) {
	for _, l := range c.branches[1:] {
		all = append(all, c.stateAt(l.below, c.lastCommittedBelow(l)))
	}
	return append(all, c.committed)
}

// settleErased applies the final erasures to the contents. The caller sets rewritten if
// the committed log changed other than by growing.
func (c *Coop) settleErased(rewritten bool) {
	final := c.finalActs()
	count := 0
	for _, a := range final {
		count += a.Erasures.Len()
	}
	before := c.contents.Erased
	fresh := c.committed.erased
	onlyFresh := count == c.erasures+len(fresh) && !rewritten
	c.erasures = count
	c.committed.erased = nil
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
			by, _ := c.committed.Erasures.Get(doc)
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
