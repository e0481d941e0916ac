package api

import "coop/node/wish"

// menuCommands lists the commands for the parts that a co-op uses.
var menuCommands = []Wish{
	declareCommand[wish.ChooseParts]("choose-parts", "choose the parts that the menus show, as a membership admin"),
}

// The endpoints for the menus and Home.
var (
	PartsR = query(listParts, Route[Nothing, PartsA]{Path: "parts",
		Does: "list the parts of Coop, and say which of them the co-op uses"})
	UpcomingR = query(listUpcoming, Route[Nothing, UpcomingA]{Path: "upcoming",
		Does: "list the user's next deadlines, pickups, shifts, bookings and meetings"})
)
