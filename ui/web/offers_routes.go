package web

// offersRoutes lists the pages of the Offers section.
var offersRoutes = []page{
	{"/offers", browseListings, nil},
	{"/offers/new", newOffer, acts{"": addOffer}},
	{"/offers/{id}", offer, withTalk(acts{"close": closeOffer, "reopen": reopenOffer, "renew": renewOffer})},
	{"/offers/{id}/edit", editOffer, acts{"": saveOffer}},
	{"/offers/{id}/history", versions, nil},
	{"/offers/{id}/history/{edit}", version, acts{"": restoreVersion}},
	{"/erase/{id}", erasure, acts{"": erase}},
	{"/find", find, nil},
}
