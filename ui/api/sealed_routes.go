package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/service/computer"
	"coop/node/service/messages"
	"coop/node/service/people"
)

// sealedCommands lists the commands for messages and private details.
var sealedCommands = []CommandSpec{
	declareCommand[messages.SendMessage]("send-message", "send a private message"),
	declareCommand[messages.EraseMessage]("erase-message", "permanently erase the user's own message"),
	declareCommand[people.SavePrivateDetails]("save-private-details",
		"give a person's details to the membership admins"),
	declareCommand[people.ErasePrivateDetails]("erase-private-details", "permanently erase a person's private details"),
}

// The endpoints for messages and private details, other than commands.
var (
	MessagesRoute = query(listMessages, Route[MessagesRequest, MessagesResponse]{
		Path: "messages", Guarded: true, Guests: true,
		Does: "list or search the user's private messages",
	})
	ConversationsRoute = query(listConversations, Route[Nothing, ConversationsResponse]{
		Path: "conversations", Guests: true,
		Does: "list the people with whom the user has messages",
	})
	ReadMessagesRoute = call((*Server).readMessages, Route[WhoRequest, Nothing]{
		Path: "read-messages", Acts: true, Guarded: true,
		Does: "mark a conversation as read on this computer",
	})
	MuteMessagesRoute = call((*Server).muteMessages, Route[MuteRequest, Nothing]{
		Path: "mute-messages", Acts: true, Guarded: true,
		Does: "mute or unmute a person's messages on this computer",
	})
	PrivateDetailsRoute = query(getPrivateDetails, Route[WhoRequest, PersonDetailsResponse]{
		Path: "private-details", Guarded: true, Guests: true,
		Does: "get a person's private details",
	})
	PrivateRegisterRoute = query(getPrivateRegister, Route[PrivateRegisterRequest, PrivateRegisterResponse]{
		Path: "private-register", Guarded: true,
		Does: "get the register of members with the private details that the user may read",
	})
)

// warnOfKeys says what a command means for sealed texts and their keys, in a co-op that has any.
func warnOfKeys(pr *Presenter, cmd command.Command, out *CommandResult) {
	var warning *reason.Reason
	switch cmd := cmd.(type) {
	case people.ChangeMember:
		if cmd.What == member.ChangeResigned || cmd.What == member.ChangeDied {
			warning = reason.New("sealed/departure")
		}
	case computer.RevokeDevice:
		warning = reason.New("sealed/removed-device")
	case people.SavePrivateDetails:
		warning = people.SoleAdmin(pr.View)
	}
	if warning != nil && pr.State.Sealed.Len() > 0 {
		out.Warnings = append(out.Warnings, pr.localize(warning))
	}
}
