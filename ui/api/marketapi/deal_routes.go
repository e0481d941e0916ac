package marketapi

import (
	"coop/node/service/market"
	"coop/ui/api"
)

// dealCommands lists the commands for deals.
var dealCommands = []api.CommandSpec{
	api.DeclareCommand[market.RequestDeal]("request-deal",
		"request what a listing offers, or offer to help with a need"),
	api.DeclareCommand[market.AcceptDeal]("accept-deal",
		"accept a request on the user's listing, which reserves its amount"),
	api.DeclareCommand[market.DeclineDeal]("decline-deal", "decline a request on the user's listing"),
	api.DeclareCommand[market.CancelDeal]("cancel-deal", "cancel a deal, or ask its provider to"),
	api.DeclareCommand[market.DeliverDeal]("deliver-deal", "state that the goods were delivered or the work was done"),
	api.DeclareCommand[market.ReceiveDeal]("receive-deal", "confirm the receipt of goods or work, and pay for it"),
	api.DeclareCommand[market.ReturnLoan]("return-loan", "record that a lent item was returned"),
	api.DeclareCommand[market.DisputeDeal]("dispute-deal", "dispute a deal"),
	api.DeclareCommand[market.SettleDeal]("settle-deal", "propose or agree to the amount that settles a dispute"),
	api.DeclareCommand[market.ReviewDeal]("review-deal", "review the other party of a completed deal"),
	api.DeclareCommand[market.SetStock]("set-stock",
		"set how many items of the user's listing are available, and on what terms"),
}

// The endpoints for deals, other than commands.
var (
	DealsRoute = api.DeclareQuery(listDeals, api.Route[DealsRequest, DealsResponse]{
		Path: "deals", Guests: true, Screen: screenDeals,
		Does: "list the deals of a person or a listing, newest first",
	})
	DealRoute = api.DeclareQuery(getDeal, api.Route[api.IDRequest, Deal]{
		Path: "deal", Guests: true, Screen: screenDeal,
		Does: "get one deal with its history and reviews",
	})

	StockRoute = api.DeclareQuery(getStock, api.Route[api.IDRequest, Stock]{
		Path: "stock", Guests: true,
		Does: "get the stock and the queue length of a listing",
	})
	CalendarRoute = api.DeclareQuery(listCalendar, api.Route[CalendarRequest, CalendarResponse]{
		Path: "calendar", Guests: true, Screen: screenCalendar,
		Does: "list the bookings of a listing or of the user",
	})
	ReviewsRoute = api.DeclareQuery(listReviews, api.Route[api.WhoRequest, ReviewsResponse]{
		Path: "reviews", Guests: true,
		Does: "list the latest reviews of a person",
	})
	MatchesRoute = api.DeclareQuery(getMatches, api.Route[MatchesRequest, MatchesResponse]{
		Path: "matches", Guests: true,
		Does: "pair the user's needs with other people's offers, and the reverse",
	})

	SearchesRoute = api.DeclareQuery(listSearches, api.Route[api.Nothing, SearchesResponse]{
		Path: "searches", Guests: true,
		Does: "list the saved searches on this computer",
	})
	SaveSearchRoute = api.DeclareCall(saveSearch, api.Route[SavedSearch, api.Nothing]{
		Path: "save-search", Acts: true,
		Does: "be notified on this computer of new listings that match a search",
	})
	DeleteSearchRoute = api.DeclareCall(deleteSearch, api.Route[SavedSearch, api.Nothing]{
		Path: "delete-search", Acts: true,
		Does: "delete a saved search",
	})
)
