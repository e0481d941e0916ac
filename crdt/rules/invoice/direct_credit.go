package invoice

import (
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
)

// CanReduce reports whether a credit note can name an invoice. Both are without an order, and were written elsewhere.
func (s *State) CanReduce(note, of Invoice) bool {
	return note.Direct.Total < 0 && of.Direct.Total > 0 && !note.Withdrawn && !of.Withdrawn && note.ID != of.ID &&
		note.Supplier == of.Supplier && note.Direct.Issued == of.Direct.Issued && !s.Bills.Has(of.ID)
}

// linkCredit notes which invoice a stored credit note reduces. One that a concurrent correction has made unfit is
// ignored, because the note counts either way.
func (s *State) linkCredit(note Invoice, invoice record.ID) {
	of, _ := s.Invoices.Get(invoice)
	if s.CanReduce(note, of) && len(slices.Collect(s.CreditsOf(of.ID))) < maxCredits {
		s.reduces.Put(note.ID, of.ID)
		s.credits.Put(table.Link{Under: of.ID, Rank: note.Rank, ID: note.ID}, true)
	}
}

// unlinkCredits removes the link of a new version, and those of the notes that no longer fit it.
func (s *State) unlinkCredits(v Invoice) {
	for _, note := range append(slices.Collect(s.CreditsOf(v.ID)), v) {
		if of, linked := s.reduces.Get(note.ID); linked && !s.CanReduce(note, v) {
			s.reduces.Delete(note.ID)
			s.credits.Delete(table.Link{Under: of, Rank: note.Rank, ID: note.ID})
		}
	}
}
