package desk

import (
	"slices"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
)

// Limits on saved searches. Every new listing is compared with all of them.
const (
	maxSearches  = 50
	maxSearchLen = 200 // characters
)

// Search is a saved search. The user is notified of each new listing that matches it.
type Search struct {
	_     struct{} `cbor:",toarray"`
	Words string
	Kind  listing.Kind // empty for both offers and needs
}

// Finds reports whether a listing matches the search.
func (s Search) Finds(l listing.Listing) bool {
	return (s.Kind == "" || s.Kind == l.Kind) && listing.NewQuery(s.Words, "").Match(l)
}

// isFor reports whether the search is for words, ignoring case and accents.
func (s Search) isFor(words string) bool {
	return listing.Fold(s.Words) == listing.Fold(text.Line(words))
}

// WithSearch returns [View.Searches] with a new search, which replaces any for the same words. The caller stores the
// result.
func (v *View) WithSearch(words string, kind listing.Kind) ([]Search, error) {
	words = text.Line(words)
	rest := slices.DeleteFunc(slices.Clone(v.Searches), func(s Search) bool { return s.isFor(words) })
	switch {
	case listing.NewQuery(words, "").Finds(): // a query without words finds everything
		return nil, reason.New("saved-search/empty")
	case utf8.RuneCountInString(words) > maxSearchLen:
		return nil, reason.New("saved-search/long", maxSearchLen)
	case kind != "" && kind != listing.Offer && kind != listing.Need:
		return nil, reason.New("saved-search/kind", string(kind))
	case len(rest) >= maxSearches:
		return nil, reason.New("saved-search/many", maxSearches)
	}
	return append(rest, Search{Words: words, Kind: kind}), nil
}

// WithoutSearch is like [View.WithSearch], but removes the search for words.
func (v *View) WithoutSearch(words string) ([]Search, error) {
	rest := slices.DeleteFunc(slices.Clone(v.Searches), func(s Search) bool { return s.isFor(words) })
	if len(rest) == len(v.Searches) {
		return nil, reason.New("saved-search/none", words)
	}
	return rest, nil
}

// searchFor returns the first saved search that matches a listing.
func (v *View) searchFor(l listing.Listing) (Search, bool) {
	for _, s := range v.Searches {
		if s.Finds(l) {
			return s, true
		}
	}
	return Search{}, false
}
