package service

import (
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/view"
)

// FindItems returns up to limit items whose titles contain all the words.
func FindItems(v *view.View, words string, limit int) (found []view.Item) {
	query := listing.NewQuery(words, "")
	for _, subject := range v.Subjects {
		var ids []record.ID
		if subject.Search != nil {
			ids = subject.Search(v, words)
		} else if subject.Searchable != nil {
			ids = subject.Searchable(v)
		}
		for _, id := range ids {
			if len(found) >= limit {
				return found
			}
			if item := subject.Identify(v.State, id); query.Finds(item.Title) {
				found = append(found, item)
			}
		}
	}
	return found
}
