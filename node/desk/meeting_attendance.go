package desk

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
)

// FindAttendees is [FindMember] for a long list, in time that grows only with its length and the membership. It
// returns the IDs in the order of the list.
func FindAttendees(s *coop.State, list []string) (ids []record.ID, err error) {
	byName, byID := map[string][]member.Member{}, map[string][]member.Member{}
	for id, m := range s.People.Members.All() {
		for _, name := range m.Names() {
			folded := text.Fold(name)
			byName[folded] = append(byName[folded], m)
		}
		start := id.String()[:parse.MinPrefix]
		byID[start] = append(byID[start], m)
	}
	for _, typed := range list {
		typed = strings.TrimSpace(typed)
		found, prefix := slices.Clip(byName[text.Fold(typed)]), parse.Prefix(typed)
		for _, m := range byID[prefix[:min(len(prefix), parse.MinPrefix)]] {
			if parse.MatchesID(m.ID, typed) {
				found = append(found, m)
			}
		}
		if len(found) != 1 || isFormerName(found[0], typed) { // FindMember decides, or says what is wrong
			m, err := FindMember(s, typed)
			found = []member.Member{m}
			if err != nil {
				return nil, err
			}
		}
		ids = append(ids, found[0].ID)
	}
	return ids, nil
}
