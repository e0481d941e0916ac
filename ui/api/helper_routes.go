package api

import "coop/node/service/people"

// helperCommands lists the commands for acting for someone else.
var helperCommands = []CommandSpec{
	declareCommand[people.AddHelper]("add-helper", "let someone act on an account"),
	declareCommand[people.RenewHelper]("renew-helper", "make a helper's whole total available again"),
	declareCommand[people.RemoveHelper]("remove-helper", "end a helper's authorization"),
	declareCommand[people.ProposeWithoutDevice]("propose-without-device", "propose people without a device as members"),
	declareCommand[people.ChangeMember]("change-member",
		"sign the first device, departure, return or corrected name of a member without a device"),
	declareCommand[people.ObjectToLink]("object-to-link", "object to a member's first device before it is confirmed"),
}

// The endpoints for acting for someone else.
var (
	HelpersRoute = query(listHelpers, Route[WhoRequest, HelpersResponse]{
		Path: "helpers", Guests: true, Screen: screenHelpers,
		Does: "list who may act for a person, by default the user, and for whom that person may act",
	})
	InviteHouseholdRoute = call((*Server).inviteHousehold, Route[people.Powers, InviteResponse]{
		Path: "invite-household", Acts: true, Guarded: true,
		Does: "create an invitation for someone who will share the user's account",
	})
)
