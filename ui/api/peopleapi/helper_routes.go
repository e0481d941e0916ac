package peopleapi

import (
	"coop/node/service/people"
	"coop/ui/api"
)

// helperCommands lists the commands for acting for someone else.
var helperCommands = []api.CommandSpec{
	api.DeclareCommand[people.AddHelper]("add-helper", "let someone act on an account"),
	api.DeclareCommand[people.RenewHelper]("renew-helper", "make a helper's whole total available again"),
	api.DeclareCommand[people.RemoveHelper]("remove-helper", "end a helper's authorization"),
	api.DeclareCommand[people.ProposeWithoutDevice]("propose-without-device",
		"propose people without a device as members"),
	api.DeclareCommand[people.ChangeMember]("change-member",
		"sign the first device, departure, return or corrected name of a member without a device"),
	api.DeclareCommand[people.ObjectToLink]("object-to-link",
		"object to a member's first device before it is confirmed"),
}

// The endpoints for acting for someone else.
var (
	HelpersRoute = api.DeclareQuery(listHelpers, api.Route[api.WhoRequest, HelpersResponse]{
		Path: "helpers", Guests: true, Screen: screenHelpers,
		Does: "list who may act for a person, by default the user, and for whom that person may act",
	})
	InviteHouseholdRoute = api.DeclareCall(inviteHousehold, api.Route[people.Powers, InviteResponse]{
		Path: "invite-household", Acts: true, Guarded: true,
		Does: "create an invitation for someone who will share the user's account",
	})
)
