package api

import (
	"context"

	"coop/crdt/listing"
	"coop/node/wish"
)

// dealCommands lists the commands for deals.
var dealCommands = []Wish{
	want[wish.RequestDeal]("request-deal", "request what a listing offers, or offer to help with a need"),
	want[wish.AcceptDeal]("accept-deal", "accept a request on the user's listing, which reserves its amount"),
	want[wish.DeclineDeal]("decline-deal", "decline a request on the user's listing"),
	want[wish.CancelDeal]("cancel-deal", "cancel a deal, or ask its provider to"),
	want[wish.DeliverDeal]("deliver-deal", "state that the goods were delivered or the work was done"),
	want[wish.ReceiveDeal]("receive-deal", "confirm the receipt of goods or work, and pay for it"),
	want[wish.ReturnLoan]("return-loan", "record that a lent item was returned"),
	want[wish.DisputeDeal]("dispute-deal", "dispute a deal"),
	want[wish.SettleDeal]("settle-deal", "propose or agree to the amount that settles a dispute"),
	want[wish.ReviewDeal]("review-deal", "review the other party of a completed deal"),
	want[wish.SetStock]("set-stock", "set how many items of the user's listing are available, and on what terms"),
}

// The endpoints for deals, other than commands.
var (
	DealsR = Route[DealsQ, DealsA]{Path: "deals", Does: "list the deals of a person or a listing, newest first",
		read: (*View).deals}
	DealR = Route[IDQ, Deal]{Path: "deal", Does: "get one deal with its history and reviews", read: (*View).dealOf}

	StockR = Route[IDQ, Stock]{Path: "stock", Does: "get the stock and the queue length of a listing",
		read: (*View).stockOf}
	CalendarR = Route[CalendarQ, CalendarA]{Path: "calendar", Does: "list the bookings of a listing or of the user",
		read: (*View).calendar}
	ReviewsR = Route[WhoQ, ReviewsA]{Path: "reviews", Does: "list the latest reviews of a person",
		read: (*View).reviewsOf}
	MatchesR = Route[MatchesQ, MatchesA]{Path: "matches",
		Does: "pair the user's needs with other people's offers, and the reverse", read: (*View).matches}

	SearchesR = Route[Nothing, SearchesA]{Path: "searches", Does: "list the saved searches on this computer",
		read: (*View).searches}
	SaveSearchR = Route[SavedSearch, Nothing]{Path: "save-search", Acts: true,
		Does: "be notified on this computer of new listings that match a search"}
	DeleteSearchR = Route[SavedSearch, Nothing]{Path: "delete-search", Acts: true, Does: "delete a saved search"}
)

// dealRoutes pairs the endpoints for deals with their handlers.
func (s *Server) dealRoutes() []served {
	return []served{
		reads(s, DealsR), reads(s, DealR), reads(s, StockR), reads(s, CalendarR), reads(s, ReviewsR),
		reads(s, MatchesR), reads(s, SearchesR),
		calls(s, SaveSearchR, func(ctx context.Context, q SavedSearch) (Nothing, error) {
			return Nothing{}, s.node.SaveSearch(ctx, q.Words, listing.Kind(q.Kind))
		}),
		calls(s, DeleteSearchR, func(ctx context.Context, q SavedSearch) (Nothing, error) {
			return Nothing{}, s.node.DeleteSearch(ctx, q.Words)
		}),
	}
}
