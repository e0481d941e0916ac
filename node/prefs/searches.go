package prefs

import (
	"context"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/market"
	"coop/node/view"
)

const searchesName = "searches"

// Searches returns the saved searches. It may only be called from the event loop.
func (a *Prefs) Searches() []view.Search { return a.searches }

// SaveSearch notifies the user of each new listing of a kind, or of any kind if that is empty, that contains the
// words.
func (a *Prefs) SaveSearch(ctx context.Context, words string, kind listing.Kind) error {
	return a.changeSearches(ctx, func(v *view.View) ([]view.Search, error) { return market.WithSearch(v, words, kind) })
}

// DeleteSearch removes the saved search for the words.
func (a *Prefs) DeleteSearch(ctx context.Context, words string) error {
	return a.changeSearches(ctx, func(v *view.View) ([]view.Search, error) { return market.WithoutSearch(v, words) })
}

func (a *Prefs) changeSearches(ctx context.Context, change func(*view.View) ([]view.Search, error)) error {
	return a.do(ctx, func(v *view.View) error {
		searches, err := change(v)
		if err != nil {
			return err
		}
		if err := a.store.SetSmall(searchesName, record.Marshal(searches)); err != nil {
			return err
		}
		a.searches, *v.Cache = searches, view.Cache{} // the cached notifications depend on the searches
		a.changed()
		return nil
	})
}
