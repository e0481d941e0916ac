package shared

import (
	"coop/ui/api"
	"coop/ui/api/marketapi"
)

// SearchOrCorrect calls search with words and, if that finds nothing, again with the closest known spelling. It
// returns that spelling if it found something. Spellings come from listings and, if everywhere is set, also from
// people and proposals.
func SearchOrCorrect(
	pr *api.Presenter, words string, everywhere bool, search func(string) (bool, error),
) (string, error) {
	if found, err := search(words); found || err != nil || words == "" {
		return "", err
	}
	corrected := marketapi.SuggestSpelling(pr, words, everywhere)
	if corrected == "" {
		return "", nil
	}
	if found, err := search(corrected); !found || err != nil {
		return "", err
	}
	return corrected, nil
}
