package api

import "coop/node/service/orders"

// shelfCommands lists the commands for the shop shelf.
var shelfCommands = []CommandSpec{
	declareCommand[orders.StockShelf]("stock-shelf",
		"add, change, count or remove items on the shop shelf, as a buyer"),
	declareCommand[orders.ShelveSurplus]("shelve-surplus",
		"put the surplus of a settled order on the shelf, as a buyer"),
	declareCommand[orders.TakeFromShelf]("take-from-shelf", "book goods from the shelf and pay for them"),
	declareCommand[orders.PayBooking]("pay-booking", "pay an unpaid booking"),
	declareCommand[orders.RefundBooking]("refund-booking", "reverse someone else's booking, as a buyer"),
}

// The endpoints for the shop shelf and for QR codes, other than commands.
var (
	ShelfRoute = query(listShelf, Route[Nothing, ShelfResponse]{
		Path: "shelf", Guests: true,
		Does: "list the items on the shop shelf",
	})

	BookingsRoute = query(listShelfBookings, Route[BookingsRequest, BookingsResponse]{
		Path: "shelf-bookings", Guests: true,
		Does: "list the latest bookings from the shelf, with the unpaid ones first",
	})
	BookingRoute = query(getShelfBooking, Route[IDRequest, ShelfBooking]{
		Path: "shelf-booking", Guests: true, Screen: screenShelfBooking,
		Does: "get one booking from the shelf",
	})

	MakeCodeRoute = query(makeCode, Route[MakeCodeRequest, Code]{
		Path: "payment-code", Guests: true,
		Does: "get the text of a QR code that prepares a payment",
	})
	ReadCodeRoute = query(readCode, Route[ReadCodeRequest, Code]{
		Path: "read-code",
		Does: "read the text of a payment code or a shelf label",
	})
)
