package api

import (
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// MatchesQ requests matches for the user's open listings.
	MatchesQ struct {
		Listing string `json:"listing,omitempty"` // only for this one
	}

	// MatchesA holds the user's listings that have matches, newest first.
	MatchesA struct {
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

	// SearchesA holds the saved searches, oldest first.
	SearchesA struct {
		Searches []SavedSearch `json:"searches"`
	}
)

func getMatches(v *View, q MatchesQ) (MatchesA, error) {
	var only record.ID
	if q.Listing != "" {
		l, err := desk.FindListing(v.State, q.Listing)
		if err != nil {
			return MatchesA{}, err
		}
		only = l.ID
	}
	out := MatchesA{Matches: []Match{}}
	for _, m := range v.Matches(only) {
		match := Match{Listing: v.listing(m.Mine)}
		match.With = appendEach(match.With, m.Others, v.listing)
		out.Matches = append(out.Matches, match)
	}
	return out, nil
}

func listSearches(v *View, _ Nothing) (SearchesA, error) {
	out := SearchesA{Searches: []SavedSearch{}}
	for _, s := range v.Searches {
		out.Searches = append(out.Searches, SavedSearch{Words: s.Words, Kind: string(s.Kind)})
	}
	return out, nil
}
