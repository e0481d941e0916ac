package market

import (
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// maxListingDeals is how many unfinished deals a listing's page shows.
const maxListingDeals = 10

// listingDeals is the part of a listing's page about its deals, stock and matches.
type listingDeals struct {
	Stock   api.Stock
	Open    api.DealsA    // all unfinished deals for the owner, and otherwise the user's own
	Reviews api.ReviewsA  // of the owner, if that is someone else
	Matches []api.Listing // for the owner
}

func findListingDeals(v *api.View, l api.Listing) (d listingDeals, err error) {
	id := l.ID.String()
	if d.Stock, err = api.StockR.Answer(v, api.IDQ{ID: id}); err != nil || v.Me.ID == (record.ID{}) {
		return d, err
	}
	q := api.DealsQ{Who: v.Me.ID.String(), Listing: id, Open: true, Page: api.Page{Limit: maxListingDeals}}
	if d.Open, err = api.DealsR.Answer(v, q); err != nil {
		return d, err
	}
	if !l.Mine {
		d.Reviews, _ = api.ReviewsR.Answer(v, api.WhoQ{Who: l.Owner.ID.String()}) // the owner may not be a member
		return d, nil
	}
	found, err := api.MatchesR.Answer(v, api.MatchesQ{Listing: id})
	if len(found.Matches) > 0 {
		d.Matches = found.Matches[0].With
	}
	return d, err
}

// maxMatchRows is for how many of the user's listings the page of matches has room.
const maxMatchRows = 20

// searchesPage shows the matches for the user's listings, and their saved searches.
type searchesPage struct {
	api.MatchesA
	api.SearchesA
}

func listSearches(v *api.View, _ *kit.Visit) (out kit.Page, err error) {
	var p searchesPage
	if p.MatchesA, err = api.MatchesR.Answer(v, api.MatchesQ{}); err != nil {
		return out, err
	}
	p.Matches = p.Matches[:min(len(p.Matches), maxMatchRows)]
	p.SearchesA, err = api.SearchesR.Answer(v, api.Nothing{})
	return kit.Page{Template: "searches", Title: "Matches", Data: p, Live: "matches"}, err
}

func saveSearch(v *kit.Visit) (string, error) {
	q := api.SavedSearch{Words: v.Typed("words"), Kind: v.Typed("kind")}
	return kit.AskAndConfirm(v, api.SaveSearchR, q,
		v.Say("Search saved. You’ll be notified of new listings that match it."), "")
}

func deleteSearch(v *kit.Visit) (string, error) {
	_, err := kit.Ask(v, api.DeleteSearchR, api.SavedSearch{Words: v.Typed("search")})
	return "", err
}
