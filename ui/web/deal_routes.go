package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
)

// dealSection has the pages for deals.
var dealSection = section{
	routes: []page{
		{"/offers/{id}/request", showDealRequest,
			actions{"look": reviewRequest, "change": redisplay, "sign": sendRequest}},
		{"/offers/{id}/stock", showStockForm, actions{"": saveStock}},
		{"/deals", listDeals, nil},
		{"/deals/{id}", showDeal, dealActions},
		{"/calendar", showCalendar, nil},
		{"/people/{id}/reviews", listReviews, nil},
		{"/searches", listSearches, actions{"save": saveSearch, "delete": deleteSearch}},
	},
	tab:        offersMenu,
	otherTabs:  map[string]string{"/people": peopleMenu},
	forHelpers: []string{"/offers/{id}/request", "/deals", "/deals/{id}"},
	subjects:   map[string]subject{"deal": {"/deals/", "handshake"}},
	errorFields: errorFields{
		"booking": {"from"}, "deal/count": {"count"}, "deal/day": {"day"},
		"deal/moment": {"from", "from-time", "until", "until-time"}, "deal/no-price": {"amount"},
		"deal/period": {"until"}, "deal/period-over": {"from"}, "deal/settle-too-much": {"amount"},
		"request/day": {"day"}, "review/long": {"text"}, "review/no-choice": {"recommends"}, "saved-search": {"words"},
		"stock/short": {"count"},
	},
	parts: map[string]menu.Part{"/deals": menu.Offers, "/searches": menu.Offers},
	links: func(f frame) []menuLink {
		return []menuLink{
			{offersMenu, "/deals", f.say("My deals")},
			{offersMenu, "/searches", f.say("Matches")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		deals := f.say("Deals")
		return map[desk.TaskKind]taskStyle{
			desk.TaskDeal:      {tab: "/offers", heading: deals, action: f.say("View deal")},
			desk.TaskCloseNeed: {tab: "/offers", heading: deals, action: f.say("View deal")},
			desk.TaskMediate:   {tab: "/offers", heading: deals, action: f.say("View deal")},
			desk.TaskReview:    {tab: "/offers", heading: deals, action: f.say("Write a review")},
		}
	},
}
