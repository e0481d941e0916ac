package api

import (
	"context"

	"coop/crdt/rules/listing"
	"coop/node/service/market"
)

// dealCommands lists the commands for deals.
var dealCommands = []CommandSpec{
	declareCommand[market.RequestDeal]("request-deal", "request what a listing offers, or offer to help with a need"),
	declareCommand[market.AcceptDeal]("accept-deal",
		"accept a request on the user's listing, which reserves its amount"),
	declareCommand[market.DeclineDeal]("decline-deal", "decline a request on the user's listing"),
	declareCommand[market.CancelDeal]("cancel-deal", "cancel a deal, or ask its provider to"),
	declareCommand[market.DeliverDeal]("deliver-deal", "state that the goods were delivered or the work was done"),
	declareCommand[market.ReceiveDeal]("receive-deal", "confirm the receipt of goods or work, and pay for it"),
	declareCommand[market.ReturnLoan]("return-loan", "record that a lent item was returned"),
	declareCommand[market.DisputeDeal]("dispute-deal", "dispute a deal"),
	declareCommand[market.SettleDeal]("settle-deal", "propose or agree to the amount that settles a dispute"),
	declareCommand[market.ReviewDeal]("review-deal", "review the other party of a completed deal"),
	declareCommand[market.SetStock]("set-stock",
		"set how many items of the user's listing are available, and on what terms"),
}

// The endpoints for deals, other than commands.
var (
	DealsRoute = query(listDeals, Route[DealsRequest, DealsResponse]{
		Path: "deals", Guests: true, Screen: screenDeals,
		Does: "list the deals of a person or a listing, newest first",
	})
	DealRoute = query(getDeal, Route[IDRequest, Deal]{
		Path: "deal", Guests: true, Screen: screenDeal,
		Does: "get one deal with its history and reviews",
	})

	StockRoute = query(getStock, Route[IDRequest, Stock]{
		Path: "stock", Guests: true,
		Does: "get the stock and the queue length of a listing",
	})
	CalendarRoute = query(listCalendar, Route[CalendarRequest, CalendarResponse]{
		Path: "calendar", Guests: true, Screen: screenCalendar,
		Does: "list the bookings of a listing or of the user",
	})
	ReviewsRoute = query(listReviews, Route[WhoRequest, ReviewsResponse]{
		Path: "reviews", Guests: true,
		Does: "list the latest reviews of a person",
	})
	MatchesRoute = query(getMatches, Route[MatchesRequest, MatchesResponse]{
		Path: "matches", Guests: true,
		Does: "pair the user's needs with other people's offers, and the reverse",
	})

	SearchesRoute = query(listSearches, Route[Nothing, SearchesResponse]{
		Path: "searches", Guests: true,
		Does: "list the saved searches on this computer",
	})
	SaveSearchRoute = call((*Server).saveSearch, Route[SavedSearch, Nothing]{
		Path: "save-search", Acts: true,
		Does: "be notified on this computer of new listings that match a search",
	})
	DeleteSearchRoute = call((*Server).deleteSearch, Route[SavedSearch, Nothing]{
		Path: "delete-search", Acts: true,
		Does: "delete a saved search",
	})
)

func (s *Server) saveSearch(ctx context.Context, q SavedSearch) (Nothing, error) {
	return Nothing{}, s.node.SaveSearch(ctx, q.Words, listing.Kind(q.Kind))
}

func (s *Server) deleteSearch(ctx context.Context, q SavedSearch) (Nothing, error) {
	return Nothing{}, s.node.DeleteSearch(ctx, q.Words)
}
