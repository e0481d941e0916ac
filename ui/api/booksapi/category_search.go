package booksapi

import (
	"bytes"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/text"
	"coop/node/search"
	"coop/ui/api"
)

// searchBookEntries offers the entries between categories and the payments that have all folded words. It offers a line
// of a bank account once, however many payments it has.
func searchBookEntries(pr *api.Presenter, words []string, page *api.Pager[api.RankedID]) {
	s, matches := pr.State, entryMatcher(pr, words)
	api.OfferFound(page, search.Find(pr.View, journalSource(s), matches), func(id record.ID) (record.ID, bool) {
		return id, true
	})
	offered := map[record.ID]bool{}
	api.OfferFound(page, search.Find(pr.View, bookingSource(s), matches), func(id record.ID) (record.ID, bool) {
		if b, _ := s.Bank.Bookings.Get(id); b.Line.Day != 0 {
			id = s.Bank.PaymentOf(b.Line)
		}
		isFirst := !offered[id]
		offered[id] = true
		return id, isFirst
	})
}

func journalSource(s *coop.State) search.Source[bank.Entry] {
	return search.Source[bank.Entry]{
		Name: "entries between categories", Table: s.Bank.Entries, Related: []search.Related{search.ByID(s.Attached)},
		Describe: func(_ record.ID, e bank.Entry) search.Entry {
			if e.Status == bank.StatusDiscarded {
				return search.Entry{}
			}
			return indexedPurpose(s, e.Day, e.Document, category.Split{{Category: e.Debit}, {Category: e.Credit}})
		},
	}
}

func bookingSource(s *coop.State) search.Source[bank.Booking] {
	return search.Source[bank.Booking]{
		Name: "bookings", Table: s.Bank.Bookings, Related: []search.Related{search.ByID(s.Attached)},
		Describe: func(_ record.ID, b bank.Booking) search.Entry {
			if b.Cancelled() {
				return search.Entry{}
			}
			return indexedPurpose(s, b.Day, b.Document, b.Split)
		},
	}
}

// indexedPurpose has categories as keys and not as text, because their titles depend on the reader's language.
func indexedPurpose(s *coop.State, day bank.Day, doc record.ID, split category.Split) search.Entry {
	e := search.Entry{Rank: int64(day), Keys: search.KeysOf(doc)}
	if set, ok := s.Attached.Get(doc); ok {
		e.Text = attachedText(set)
	}
	for _, p := range split {
		e.Keys = append(e.Keys, search.KeyOf(p.Category))
	}
	return e
}

// attachedText returns a description and the names of its files, folded.
func attachedText(set attachment.Set) []byte {
	all := set.Description
	for _, f := range set.Files {
		all += " " + f.Name
	}
	return []byte(text.Fold(all))
}

// entryMatcher returns a test for whether a description, its receipts' names and categories have all folded words.
func entryMatcher(pr *api.Presenter, words []string) func(*search.Entry) bool {
	type sought struct {
		text       []byte
		categories map[search.Key]bool // those whose title has it
	}
	all := api.ConvertAll(words, func(word string) sought { return sought{[]byte(word), map[search.Key]bool{}} })
	for _, c := range Categories(pr) {
		title := text.Fold(c.Title.Text + " " + c.Number)
		for i, word := range words {
			if strings.Contains(title, word) {
				all[i].categories[search.KeyOf(category.Code(c.Code))] = true
			}
		}
	}
	return func(e *search.Entry) bool {
		for _, word := range all {
			if !bytes.Contains(e.Text, word.text) && !e.Has(word.categories) {
				return false
			}
		}
		return true
	}
}
