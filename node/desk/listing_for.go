package desk

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/listing"
	"coop/crdt/record"
)

// A listing that a helper posts for a member without a device names that member in a tag, because released nodes
// reject any other field. The helper stays its owner, and the member is paid directly instead of through a deal.

const forPrefix = "for:"

// TagFor returns the tag that says for whom a listing was posted.
func TagFor(person record.ID) string { return forPrefix + person.String() }

// ListedFor returns the person for whom a listing was posted, or else its owner and false.
func ListedFor(s *coop.State, l *listing.Listing) (person record.ID, ok bool) {
	for _, tag := range l.Tags {
		if typed, found := strings.CutPrefix(tag, forPrefix); found {
			if id, err := record.ParseID(typed); err == nil && s.People.Members.Has(id) {
				return id, true
			}
		}
	}
	return l.Owner, false
}
