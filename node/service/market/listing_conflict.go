package market

import (
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/rules/listing"
	"coop/node/outside"
	"coop/node/view"
)

// UnsettledListing is an active listing of the user's with conflicting edits from two of their devices. It shows one of
// the versions until the user chooses.
type UnsettledListing struct {
	listing.Listing
	Last history.Ref // the conflicting edit that arrived last
}

// UnsettledListings returns the user's listings with conflicting edits, latest first.
func UnsettledListings(v *view.View) []UnsettledListing {
	v = v.Own()
	find := func() []UnsettledListing { return findUnsettled(v) }
	return slices.Clone(view.Derive(v, "unsettled listings", v.Coop.Changed(), find))
}

func findUnsettled(v *view.View) (all []UnsettledListing) {
	library := v.Coop.Library()
	for _, id := range library.AllBranched() {
		l, isListing := v.State.Listings.Get(id)
		_, isCopy := outside.AddressIn(v.State, &l) // two delegates may renew it, and either date will do
		if !isListing || isCopy || !v.IsMe(l.Owner) || l.Over(v.Now.UnixMilli()) {
			continue
		}
		if edits := conflictingEdits(library, l); len(edits) > 0 {
			all = append(all, UnsettledListing{l, slices.Max(edits)})
		}
	}
	slices.SortFunc(all, func(a, b UnsettledListing) int { return int(b.Last) - int(a.Last) })
	return all
}

// conflictingEdits returns the concurrent edits that conflict in a listing's fields or text.
func conflictingEdits(library *document.Library, l listing.Listing) (edits []history.Ref) {
	for _, c := range library.Conflicts(l.ID) {
		for _, put := range c.Changes {
			edits = append(edits, put.Edit)
		}
	}
	passages, _ := library.Passages(l.ID, nil, "text") // cannot fail, because the listing exists
	for _, p := range passages {
		for _, side := range p.Sides {
			edits = append(edits, side.Edits...)
		}
	}
	return edits
}

// EndingListings returns the user's open listings that have an expiry date, also if that has passed. The result is
// cached and must not be modified.
func EndingListings(v *view.View) []listing.Listing {
	v = v.Own()
	return view.Derive(v, "ending listings", v.Coop.Changed(), func() (all []listing.Listing) {
		for l := range v.State.Shelf(listing.Ending) {
			if v.IsMe(l.Owner) && !view.ListingOver(v.State, &l, time.Time{}) {
				all = append(all, l)
			}
		}
		return all
	})
}
