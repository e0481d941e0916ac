package market

import (
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/kit"
)

// maxListingDeals is how many unfinished deals a listing's page shows.
const maxListingDeals = 10

// listingDeals is the part of a listing's page about its deals, stock and matches.
type listingDeals struct {
	Stock   marketapi.Stock
	Open    marketapi.DealsResponse   // all unfinished deals for the owner, and otherwise the user's own
	Reviews marketapi.ReviewsResponse // of the owner, if that is someone else
	Matches []marketapi.Listing       // for the owner
}

func findListingDeals(pr *api.Presenter, l marketapi.Listing) (d listingDeals, err error) {
	id := l.ID.String()
	if d.Stock, err = marketapi.StockRoute.Answer(pr, api.IDRequest{ID: id}); err != nil || pr.Me.ID == (record.ID{}) {
		return d, err
	}
	q := marketapi.DealsRequest{Who: pr.Me.ID.String(), Listing: id, Open: true, Page: api.Page{Limit: maxListingDeals}}
	if d.Open, err = marketapi.DealsRoute.Answer(pr, q); err != nil {
		return d, err
	}
	if !l.Mine {
		// the owner may not be a member
		d.Reviews, _ = marketapi.ReviewsRoute.Answer(pr, api.WhoRequest{Who: l.Owner.ID.String()})
		return d, nil
	}
	found, err := marketapi.MatchesRoute.Answer(pr, marketapi.MatchesRequest{Listing: id})
	if len(found.Matches) > 0 {
		d.Matches = found.Matches[0].With
	}
	return d, err
}

// maxMatchRows is for how many of the user's listings the page of matches has room.
const maxMatchRows = 20

// searchesPage shows the matches for the user's listings, and their saved searches.
type searchesPage struct {
	marketapi.MatchesResponse
	marketapi.SearchesResponse
}

func listSearches(pr *api.Presenter, _ *kit.Request) (out kit.Page, err error) {
	var p searchesPage
	if p.MatchesResponse, err = marketapi.MatchesRoute.Answer(pr, marketapi.MatchesRequest{}); err != nil {
		return out, err
	}
	p.Matches = p.Matches[:min(len(p.Matches), maxMatchRows)]
	p.SearchesResponse, err = marketapi.SearchesRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "searches", Title: "Matches", Data: p, Live: "matches"}, err
}

func saveSearch(r *kit.Request) (string, error) {
	q := marketapi.SavedSearch{Words: r.Typed("words"), Kind: r.Typed("kind")}
	return kit.CallAndConfirm(r, marketapi.SaveSearchRoute, q,
		r.Say("Search saved. You’ll be notified of new listings that match it."), "")
}

func deleteSearch(r *kit.Request) (string, error) {
	_, err := kit.Call(r, marketapi.DeleteSearchRoute, marketapi.SavedSearch{Words: r.Typed("search")})
	return "", err
}
