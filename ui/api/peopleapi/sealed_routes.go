package peopleapi

import (
	"coop/node/service/messages"
	"coop/node/service/people"
	"coop/ui/api"
)

// sealedCommands lists the commands for messages and private details.
var sealedCommands = []api.CommandSpec{
	api.DeclareCommand[messages.SendMessage]("send-message", "send a private message"),
	api.DeclareCommand[messages.EraseMessage]("erase-message", "permanently erase the user's own message"),
	api.DeclareCommand[people.SavePrivateDetails]("save-private-details",
		"give a person's details to the membership admins"),
	api.DeclareCommand[people.ErasePrivateDetails]("erase-private-details",
		"permanently erase a person's private details"),
}

// The endpoints for messages and private details, other than commands.
var (
	MessagesRoute = api.DeclareQuery(listMessages, api.Route[MessagesRequest, MessagesResponse]{
		Path: "messages", Guarded: true, Guests: true,
		Does: "list or search the user's private messages",
	})
	ConversationsRoute = api.DeclareQuery(listConversations, api.Route[api.Nothing, ConversationsResponse]{
		Path: "conversations", Guests: true,
		Does: "list the people with whom the user has messages",
	})
	ReadMessagesRoute = api.DeclareCall(readMessages, api.Route[api.WhoRequest, api.Nothing]{
		Path: "read-messages", Acts: true, Guarded: true,
		Does: "mark a conversation as read on this computer",
	})
	MuteMessagesRoute = api.DeclareCall(muteMessages, api.Route[MuteRequest, api.Nothing]{
		Path: "mute-messages", Acts: true, Guarded: true,
		Does: "mute or unmute a person's messages on this computer",
	})
	PrivateDetailsRoute = api.DeclareQuery(getPrivateDetails, api.Route[api.WhoRequest, PersonDetailsResponse]{
		Path: "private-details", Guarded: true, Guests: true,
		Does: "get a person's private details",
	})
	PrivateRegisterRoute = api.DeclareQuery(getPrivateRegister,
		api.Route[PrivateRegisterRequest, PrivateRegisterResponse]{
			Path: "private-register", Guarded: true,
			Does: "get the register of members with the private details that the user may read",
		})
)
