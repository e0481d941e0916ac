// Package attachment holds the descriptions and files of entries, claims, invoices, proposals and meetings. See
// docs/protocol/attachments.md.
//
// A [Set] is a document that an act names by ID and no rule reads, so it can be erased. Only its first version
// counts: nobody can swap a receipt after someone else has approved it. The [State] records who named which document.
package attachment

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// KindAdd is the act that attaches a [Set] to a proposal or a meeting.
const KindAdd = "attachment/add"

// MaxPapers is the number of sets that can be attached to one proposal or meeting.
const MaxPapers = 50

// AddBody is the body of a [KindAdd] record.
type AddBody struct {
	To  record.ID `field:"1"` // the proposal or meeting
	Doc record.ID `field:"2"`
}

// Paper is a [Set] on a proposal or a meeting.
type Paper struct {
	_      struct{} `cbor:",toarray"`
	Doc    record.ID
	By     record.ID
	Record record.ID // the act that attached it
}

// Use says what one person attached a document to.
type Use struct {
	_      struct{} `cbor:",toarray"`
	About  record.ID
	Booked bool // whether About is in the books; otherwise it is a proposal or a meeting
}

// State holds the uses of attachments at one position in the log.
type State struct {
	Papers table.Table[record.ID, []Paper] // by proposal or meeting, in log order

	// By document and person. Rules cannot see who wrote a document, and naming someone else's must not take away
	// their right to erase it.
	uses table.Table[table.Link, Use]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any { return []table.Any{table.Of(&s.Papers), table.Of(&s.uses)} }

// Book records that doc, which an act of the person by named, belongs to something that has entered the books. It
// does nothing if doc is zero.
func (s *State) Book(doc, by, about record.ID) {
	if use, _ := s.UseBy(doc, by); doc != (record.ID{}) && !use.Booked {
		s.uses.Put(table.Link{Under: doc, ID: by}, Use{About: about, Booked: true})
	}
}

// Add attaches p to a proposal or a meeting. The caller checks that its author may.
func (s *State) Add(to record.ID, p Paper) error {
	papers, _ := s.Papers.Get(to)
	switch _, used := s.UseBy(p.Doc, p.By); {
	case p.Doc == record.ID{}:
		return reason.New("attachment/no-file")
	case used:
		return reason.New("attachment/twice")
	case len(papers) >= MaxPapers:
		return reason.New("attachment/many-papers", MaxPapers)
	}
	s.Papers.Put(to, append(slices.Clip(papers), p))
	s.uses.Put(table.Link{Under: p.Doc, ID: p.By}, Use{About: to})
	return nil
}

// UseBy returns what a person attached doc to, if anything.
func (s *State) UseBy(doc, by record.ID) (Use, bool) {
	return s.uses.Get(table.Link{Under: doc, ID: by})
}

// Booked reports whether doc belongs to anything in the books.
func (s *State) Booked(doc record.ID) bool {
	for link, use := range s.uses.From(table.Link{Under: doc}) {
		if link.Under != doc || use.Booked {
			return link.Under == doc
		}
	}
	return false
}
