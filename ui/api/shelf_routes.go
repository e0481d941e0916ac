package api

import "coop/node/wish"

// shelfCommands lists the commands for the shop shelf.
var shelfCommands = []Wish{
	want[wish.StockShelf]("stock-shelf", "add, change, count or remove items on the shop shelf, as a buyer"),
	want[wish.ShelveSurplus]("shelve-surplus", "put the surplus of a settled order on the shelf, as a buyer"),
	want[wish.TakeFromShelf]("take-from-shelf", "book goods from the shelf and pay for them"),
	want[wish.PayBooking]("pay-booking", "pay an unpaid booking"),
	want[wish.RefundBooking]("refund-booking", "reverse someone else's booking, as a buyer"),
}

// The endpoints for the shop shelf and for QR codes, other than commands.
var (
	ShelfR = Route[Nothing, ShelfA]{Path: "shelf", Does: "list the items on the shop shelf", read: (*View).shelf}

	BookingsR = Route[BookingsQ, BookingsA]{Path: "shelf-bookings",
		Does: "list the latest bookings from the shelf, with the unpaid ones first", read: (*View).shelfBookings}
	BookingR = Route[IDQ, ShelfBooking]{Path: "shelf-booking", Does: "get one booking from the shelf",
		read: (*View).shelfBookingOf}

	MakeCodeR = Route[MakeCodeQ, Code]{Path: "payment-code", Does: "get the text of a QR code that prepares a payment",
		read: (*View).makeCode}
	ReadCodeR = Route[ReadCodeQ, Code]{Path: "read-code", Does: "read the text of a payment code or a shelf label",
		read: (*View).readCode}
)

// shelfRoutes pairs the endpoints for the shop shelf with their handlers.
func (s *Server) shelfRoutes() []served {
	return []served{reads(s, ShelfR), reads(s, BookingsR), reads(s, BookingR), reads(s, MakeCodeR), reads(s, ReadCodeR)}
}
