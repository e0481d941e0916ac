package service

import (
	"coop/crdt/rules/listing"
	"coop/node/view"
)

// FindItems returns up to limit things whose titles contain all the words.
func FindItems(v *view.View, words string, limit int) (found []view.Item) {
	query := listing.NewQuery(words, "")
	for _, t := range v.Subjects {
		if t.Searchable == nil {
			continue
		}
		for _, id := range t.Searchable(v) {
			if len(found) >= limit {
				return found
			}
			if item := t.Identify(v.State, id); query.Finds(item.Title) {
				found = append(found, item)
			}
		}
	}
	return found
}
