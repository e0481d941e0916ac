package api

import (
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/wish"
)

// sealedCommands lists the commands for messages and private details.
var sealedCommands = []Wish{
	declareCommand[wish.SendMessage]("send-message", "send a private message"),
	declareCommand[wish.EraseMessage]("erase-message", "permanently erase the user's own message"),
	declareCommand[wish.SavePrivateDetails]("save-private-details", "give a person's details to the membership admins"),
	declareCommand[wish.ErasePrivateDetails]("erase-private-details", "permanently erase a person's private details"),
}

// The endpoints for messages and private details, other than commands.
var (
	MessagesR = query(listMessages, Route[MessagesQ, MessagesA]{Path: "messages", Guarded: true,
		Does: "list or search the user's private messages"})
	ConversationsR = query(listConversations, Route[Nothing, ConversationsA]{Path: "conversations",
		Does: "list the people with whom the user has messages"})
	ReadMessagesR = call((*Server).readMessages, Route[WhoQ, Nothing]{Path: "read-messages", Acts: true, Guarded: true,
		Does: "mark a conversation as read on this computer"})
	MuteMessagesR = call((*Server).muteMessages, Route[MuteQ, Nothing]{Path: "mute-messages", Acts: true, Guarded: true,
		Does: "mute or unmute a person's messages on this computer"})
	PrivateDetailsR = query(getPrivateDetails, Route[WhoQ, PersonDetailsA]{Path: "private-details", Guarded: true,
		Does: "get a person's private details"})
	PrivateRegisterR = query(getPrivateRegister, Route[PrivateRegisterQ, PrivateRegisterA]{Path: "private-register",
		Guarded: true, Does: "get the register of members with the private details that the user may read"})
)

// warnOfKeys says what a command means for sealed texts and their keys, in a co-op that has any.
func warnOfKeys(v *View, w wish.Wish, out *Made) {
	var warning *reason.Reason
	switch w := w.(type) {
	case wish.ChangeMember:
		if w.What == member.ChangeResigned || w.What == member.ChangeDied {
			warning = reason.New("sealed/departure")
		}
	case wish.RevokeDevice:
		warning = reason.New("sealed/removed-device")
	case wish.SavePrivateDetails:
		warning = v.SoleAdmin()
	}
	if warning != nil && v.State.Sealed.Len() > 0 {
		out.Warnings = append(out.Warnings, v.localize(warning))
	}
}
