package booksapi

import (
	"math"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/node/search"
	"coop/node/view"
	"coop/ui/api"
)

// FindOwnPayments returns up to limit of the user's payments whose notes have the words, latest first.
func FindOwnPayments(pr *api.Presenter, words string, limit int) (found []api.Payment) {
	books, me := pr.State.Ledger, pr.Me.ID
	source := search.Source[ledger.Payment]{
		Name: "own payments", Table: books.Payments, Version: me,
		Describe: func(_ record.ID, p ledger.Payment) search.Entry {
			if p.Note == "" || (p.From != me && p.To != me) {
				return search.Entry{}
			}
			return search.Entry{Rank: int64(p.Number), Text: listing.SearchText(p.Note)}
		},
		Rows: func(yield func(record.ID, ledger.Payment) bool) {
			for p := range books.LatestOf(me, math.MaxUint64) {
				if !yield(p.ID, p) {
					return
				}
			}
		},
	}
	for e := range view.FirstOf(search.Find(pr.View, source, search.Matching(words)), limit) {
		p, _ := books.Payments.Get(e.ID)
		found = append(found, pr.Payment(p))
	}
	return found
}
