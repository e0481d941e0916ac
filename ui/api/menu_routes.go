package api

import "coop/node/service"

// menuCommands lists the commands for the parts that a co-op uses.
var menuCommands = []CommandSpec{
	declareCommand[service.ChooseParts]("choose-parts", "choose the parts that the menus show, as a membership admin"),
}

// The endpoints for the menus and Home.
var (
	PartsRoute = query(listParts, Route[Nothing, PartsResponse]{
		Path: "parts", Guests: true,
		Does: "list the parts of Coop, and say which of them the co-op uses",
	})
	UpcomingRoute = query(listUpcoming, Route[Nothing, UpcomingResponse]{
		Path: "upcoming", Guests: true,
		Does: "list the user's next deadlines, pickups, shifts, bookings and meetings",
	})
)
