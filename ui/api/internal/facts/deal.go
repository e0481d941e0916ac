package facts

import (
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/node/desk"
)

// DealsKeepTitle reports whether a request has copied the title of a listing, as older rules require.
func DealsKeepTitle(v *desk.View, listing record.ID) bool {
	for x := range v.State.Deals.OfListing(listing, v.State.Deals.Next()) {
		if x.Title != "" {
			return true
		}
	}
	return false
}

// SeesDeal reports whether the user may see a deal. Members see disputed ones, which they may have to decide.
func SeesDeal(v *desk.View, id record.ID) bool {
	x, _ := v.State.Deals.Deals.Get(id)
	return v.SeesTrade(x.Owner, x.Requester) || (v.SeesAll() && x.Status == deal.Disputed)
}
