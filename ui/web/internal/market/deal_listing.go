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
	Open    api.DealsResponse   // all unfinished deals for the owner, and otherwise the user's own
	Reviews api.ReviewsResponse // of the owner, if that is someone else
	Matches []api.Listing       // for the owner
}

func findListingDeals(pr *api.Presenter, l api.Listing) (d listingDeals, err error) {
	id := l.ID.String()
	if d.Stock, err = api.StockRoute.Answer(pr, api.IDRequest{ID: id}); err != nil || pr.Me.ID == (record.ID{}) {
		return d, err
	}
	q := api.DealsRequest{Who: pr.Me.ID.String(), Listing: id, Open: true, Page: api.Page{Limit: maxListingDeals}}
	if d.Open, err = api.DealsRoute.Answer(pr, q); err != nil {
		return d, err
	}
	if !l.Mine {
		// the owner may not be a member
		d.Reviews, _ = api.ReviewsRoute.Answer(pr, api.WhoRequest{Who: l.Owner.ID.String()})
		return d, nil
	}
	found, err := api.MatchesRoute.Answer(pr, api.MatchesRequest{Listing: id})
	if len(found.Matches) > 0 {
		d.Matches = found.Matches[0].With
	}
	return d, err
}

// maxMatchRows is for how many of the user's listings the page of matches has room.
const maxMatchRows = 20

// searchesPage shows the matches for the user's listings, and their saved searches.
type searchesPage struct {
	api.MatchesResponse
	api.SearchesResponse
}

func listSearches(pr *api.Presenter, _ *kit.Request) (out kit.Page, err error) {
	var p searchesPage
	if p.MatchesResponse, err = api.MatchesRoute.Answer(pr, api.MatchesRequest{}); err != nil {
		return out, err
	}
	p.Matches = p.Matches[:min(len(p.Matches), maxMatchRows)]
	p.SearchesResponse, err = api.SearchesRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "searches", Title: "Matches", Data: p, Live: "matches"}, err
}

func saveSearch(v *kit.Request) (string, error) {
	q := api.SavedSearch{Words: v.Typed("words"), Kind: v.Typed("kind")}
	return kit.CallAndConfirm(v, api.SaveSearchRoute, q,
		v.Say("Search saved. You’ll be notified of new listings that match it."), "")
}

func deleteSearch(v *kit.Request) (string, error) {
	_, err := kit.Call(v, api.DeleteSearchRoute, api.SavedSearch{Words: v.Typed("search")})
	return "", err
}
