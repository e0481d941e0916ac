package ordersapi

import (
	"coop/node/service/orders"
	"coop/ui/api"
)

// shelfCommands lists the commands for the shop shelf.
var shelfCommands = []api.CommandSpec{
	api.DeclareCommand[orders.StockShelf]("stock-shelf",
		"add, change, count or remove items on the shop shelf, as a buyer"),
	api.DeclareCommand[orders.ShelveSurplus]("shelve-surplus",
		"put the surplus of a settled order on the shelf, as a buyer"),
	api.DeclareCommand[orders.TakeFromShelf]("take-from-shelf", "book goods from the shelf and pay for them"),
	api.DeclareCommand[orders.PayBooking]("pay-booking", "pay an unpaid booking"),
	api.DeclareCommand[orders.RefundBooking]("refund-booking", "reverse someone else's booking, as a buyer"),
}

// The endpoints for the shop shelf and for QR codes, other than commands.
var (
	ShelfRoute = api.DeclareQuery(listShelf, api.Route[api.Nothing, ShelfResponse]{
		Path: "shelf", Guests: true,
		Does: "list the items on the shop shelf",
	})

	BookingsRoute = api.DeclareQuery(listShelfBookings, api.Route[BookingsRequest, BookingsResponse]{
		Path: "shelf-bookings", Guests: true,
		Does: "list the latest bookings from the shelf, with the unpaid ones first",
	})
	BookingRoute = api.DeclareQuery(getShelfBooking, api.Route[api.IDRequest, ShelfBooking]{
		Path: "shelf-booking", Guests: true, Screen: screenShelfBooking,
		Does: "get one booking from the shelf",
	})

	MakeCodeRoute = api.DeclareQuery(makeCode, api.Route[MakeCodeRequest, Code]{
		Path: "payment-code", Guests: true,
		Does: "get the text of a QR code that prepares a payment",
	})
	ReadCodeRoute = api.DeclareQuery(readCode, api.Route[ReadCodeRequest, Code]{
		Path: "read-code",
		Does: "read the text of a payment code or a shelf label",
	})
)
