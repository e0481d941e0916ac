package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/node/outside"
)

// IsShared reports whether a listing is an open original that its owner shares with the network.
func IsShared(s *coop.State, l *listing.Listing, now time.Time) bool {
	if !slices.Contains(l.Tags, outside.SharedTag) {
		return false
	}
	owner, _ := s.People.Person(l.Owner)
	_, isCopy := outside.AddressIn(s, l)
	return !isCopy && !owner.Gone() && !s.Hidden.Has(l.ID) && !s.Erasures.Has(l.ID) && !ListingOver(s, l, now)
}

// unsharedWarning tells their owners, the delegates and the officers of listings beyond [outside.MaxShared]. It
// returns nil if there are none.
func (v *View) unsharedWarning(oversees bool) *reason.Reason {
	if v.State.Listings.Len() <= outside.MaxShared {
		return nil
	}
	shared, own := 0, 0
	for _, l := range v.State.Listings.All() { // in the order in which they are copied
		if !IsShared(v.State, &l, v.Now) {
			continue
		}
		shared++
		if shared > outside.MaxShared && v.isMe(l.Owner) {
			own++
		}
	}
	if shared <= outside.MaxShared || (own == 0 && !oversees) {
		return nil
	}
	return reason.New("task/network-unshared", outside.MaxShared, shared-outside.MaxShared, own)
}
