package prefs

import (
	"context"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/desk"
)

const searchesName = "searches"

// Searches returns the saved searches. It may only be called from the event loop.
func (a *Attention) Searches() []desk.Search { return a.searches }

// SaveSearch notifies the user of each new listing of a kind, or of any kind if that is empty, that contains the
// words.
func (a *Attention) SaveSearch(ctx context.Context, words string, kind listing.Kind) error {
	return a.changeSearches(ctx, func(d *desk.Desk) ([]desk.Search, error) { return d.WithSearch(words, kind) })
}

// DeleteSearch removes the saved search for the words.
func (a *Attention) DeleteSearch(ctx context.Context, words string) error {
	return a.changeSearches(ctx, func(d *desk.Desk) ([]desk.Search, error) { return d.WithoutSearch(words) })
}

func (a *Attention) changeSearches(ctx context.Context, change func(*desk.Desk) ([]desk.Search, error)) error {
	return a.do(ctx, func(d *desk.Desk) error {
		searches, err := change(d)
		if err != nil {
			return err
		}
		if err := a.store.SetSmall(searchesName, record.Marshal(searches)); err != nil {
			return err
		}
		a.searches, *d.Lately = searches, desk.Lately{} // the cached notifications depend on the searches
		a.news()
		return nil
	})
}
