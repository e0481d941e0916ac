package view

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/internal/wording"
)

// Mentioned returns the IDs that the stored text of a comment mentions, sorted.
func Mentioned(stored string) (ids []record.ID) { return wording.Mentioned(stored) }

// ShowMentions replaces the ID in each mention of a member with the name that name returns.
func ShowMentions(s *coop.State, stored string, name func(record.ID) string) string {
	return wording.Mention.ReplaceAllStringFunc(stored, func(m string) string {
		if id, err := record.ParseID(m[1:]); err == nil && s.People.Members.Has(id) {
			return "@" + name(id)
		}
		return m
	})
}

// StoreMentions replaces each "@Name" in typed with a mention of that member, so that it survives a change of name.
func StoreMentions(s *coop.State, typed string) string {
	if !strings.Contains(typed, "@") {
		return typed
	}
	labels, names := NewLabels(s), map[record.ID]string{}
	for id := range s.People.Members.All() {
		names[id] = labels.Name(id)
	}
	return wording.StoreMentions(typed, names)
}
