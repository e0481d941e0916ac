package marketapi

import (
	"context"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// MatchesRequest requests matches for the user's open listings.
	MatchesRequest struct {
		Listing string `json:"listing,omitempty"` // only for this one
	}

	// MatchesResponse holds the user's listings that have matches, newest first.
	MatchesResponse struct {
		Matches []Match `json:"matches"`
	}

	// Match pairs one of the user's listings with up to three of the opposite kind, the best first.
	Match struct {
		Listing Listing   `json:"listing"`
		With    []Listing `json:"with"`
	}

	// SavedSearch is a search for which the user is notified of new listings.
	SavedSearch struct {
		Words string `json:"words"`          // words that must all occur in a listing; they identify the search
		Kind  string `json:"kind,omitempty"` // offer or need; empty for both
	}

	// SearchesResponse holds the saved searches, oldest first.
	SearchesResponse struct {
		Searches []SavedSearch `json:"searches"`
	}
)

func getMatches(pr *api.Presenter, q MatchesRequest) (MatchesResponse, error) {
	var only record.ID
	if q.Listing != "" {
		l, err := view.FindListing(pr.State, q.Listing)
		if err != nil {
			return MatchesResponse{}, err
		}
		only = l.ID
	}
	out := MatchesResponse{Matches: []Match{}}
	for _, m := range market.Matches(pr.View, only) {
		match := Match{Listing: PresentListing(pr, m.Mine)}
		match.With = api.AppendEach(match.With, m.Others, func(l listing.Listing) Listing {
			return PresentListing(pr, l)
		})
		out.Matches = append(out.Matches, match)
	}
	return out, nil
}

func listSearches(pr *api.Presenter, _ api.Nothing) (SearchesResponse, error) {
	out := SearchesResponse{Searches: []SavedSearch{}}
	for _, s := range pr.Searches {
		out.Searches = append(out.Searches, SavedSearch{Words: s.Words, Kind: string(s.Kind)})
	}
	return out, nil
}

func saveSearch(ctx context.Context, s *api.Server, q SavedSearch) (api.Nothing, error) {
	return api.Nothing{}, s.Node.SaveSearch(ctx, q.Words, listing.Kind(q.Kind))
}

func deleteSearch(ctx context.Context, s *api.Server, q SavedSearch) (api.Nothing, error) {
	return api.Nothing{}, s.Node.DeleteSearch(ctx, q.Words)
}
