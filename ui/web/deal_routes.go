package web

import "coop/node/desk"

// dealSection has the pages for deals.
var dealSection = section{
	routes: []page{
		{"/offers/{id}/request", dealRequest, acts{"look": reviewRequest, "change": editPayment, "sign": sendRequest}},
		{"/offers/{id}/stock", stockForm, acts{"": saveStock}},
		{"/deals", listDeals, nil},
		{"/deals/{id}", showDeal, dealActs},
		{"/calendar", showCalendar, nil},
		{"/people/{id}/reviews", listReviews, nil},
		{"/searches", listSearches, acts{"save": saveSearch, "delete": deleteSearch}},
	},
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
			desk.TaskReview:    {tab: "/offers", heading: deals, action: f.say("Write a review")},
		}
	},
}
