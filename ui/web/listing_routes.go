package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/wish"
)

// listingSection has the pages for listings, and the search.
var listingSection = section{
	routes: []page{
		{"/offers", browseListings, nil},
		{"/offers/new", showNewListing, actions{"": addListing}},
		{"/offers/{id}", showListing, withComments(actions{
			"close": signForm[wish.CloseListing]("id"), "reopen": signForm[wish.ReopenListing]("id"),
			"renew": renewListing, "publish": publishListings, "unpublish": publishListings,
		})},
		{"/offers/{id}/edit", showEditListing, actions{"": saveListing}},
		{"/offers/{id}/history", showHistory, nil},
		{"/offers/{id}/history/{edit}", showVersion, actions{"": restoreVersion}},
		{"/erase/{id}", showErasure, actions{"": signForm[wish.Erase]("id")}},
		{"/find", showSearch, nil},
	},
	tab:       offersMenu,
	otherTabs: map[string]string{"/erase": noTab, "/find": noTab},
	parts:     map[string]menu.Part{"/offers": menu.Offers},
	links:     func(f frame) []menuLink { return []menuLink{{offersMenu, "/offers", f.say("Listings")}} },
	subjects:  map[string]subject{"listing": {"/offers/", "store"}},
	errorFields: errorFields{
		"comment": {"text", "new", "reply", "comment"}, "date": {"expires"}, "field/too-long": {namedField},
		"field/wrong": {namedField, "new", "reply", "comment"}, "hide": {"why"}, "listing/ended": {"expires"},
		"photo": {"photo"}, "price": {"price"}, "request/day": {"expires", "from"}, "request/number": {namedField},
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskSettle: {
				tab: offersMenu, heading: f.say("Edit conflicts"), id: "to-settle", more: "/offers?which=mine",
			},
		}
	},
}
