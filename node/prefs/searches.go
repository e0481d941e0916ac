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
func (p *Prefs) Searches() []view.Search { return p.searches }

// SaveSearch notifies the user of each new listing of a kind, or of any kind if that is empty, that contains the
// words.
func (p *Prefs) SaveSearch(ctx context.Context, words string, kind listing.Kind) error {
	return p.changeSearches(ctx, func(v *view.View) ([]view.Search, error) { return market.WithSearch(v, words, kind) })
}

// DeleteSearch removes the saved search for the words.
func (p *Prefs) DeleteSearch(ctx context.Context, words string) error {
	return p.changeSearches(ctx, func(v *view.View) ([]view.Search, error) { return market.WithoutSearch(v, words) })
}

func (p *Prefs) changeSearches(ctx context.Context, change func(*view.View) ([]view.Search, error)) error {
	return p.do(ctx, func(v *view.View) error {
		searches, err := change(v)
		if err != nil {
			return err
		}
		if err := p.store.SetSmall(searchesName, record.Marshal(searches)); err != nil {
			return err
		}
		p.searches, *v.Cache = searches, view.Cache{} // the cached notifications depend on the searches
		p.changed()
		return nil
	})
}
