package facts

import (
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/node/desk"
)

// DealsKeepTitle reports whether a request has copied the title of a listing, as older rules require.
func DealsKeepTitle(d *desk.Desk, listing record.ID) bool {
	for x := range d.State.Deals.OfListing(listing, d.State.Deals.Next()) {
		if x.Title != "" {
			return true
		}
	}
	return false
}

// SeesDeal reports whether the user may see a deal. Members see disputed ones, which they may have to decide.
func SeesDeal(d *desk.Desk, id record.ID) bool {
	x, _ := d.State.Deals.Deals.Get(id)
	return d.SeesTrade(x.Owner, x.Requester) || (d.SeesAll() && x.Status == deal.Disputed)
}
