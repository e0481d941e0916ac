package people

import (
	"coop/crdt/rules/member"
	"coop/node/service/messages"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/kit"
)

const (
	messagesPath   = kit.MessagesTab
	allDetailsPath = "/people/details"
)

// sealedSubject has the pages for messages and private details.
var sealedSubject = kit.Subject{
	Name: "sealed",
	Routes: []kit.Route{
		{Path: messagesPath, Show: listConversations},
		{Path: messagesPath + "/{id}", Show: showConversation, Actions: kit.Actions{
			"send": kit.SignForm[messages.SendMessage]("to"), "erase": kit.SignForm[messages.EraseMessage](kit.NoID),
			"mute": muteMessages, "unmute": muteMessages,
		}},
		{Path: allDetailsPath, Show: listPrivateDetails},
		{Path: "/people/{id}/details", Show: showPrivateDetails, Actions: kit.Actions{
			"save": savePrivateDetails, "erase": kit.SignForm[people.ErasePrivateDetails]("who"),
		}},
	},
	Tab:       kit.PeopleMenu,
	OtherTabs: map[string]string{messagesPath: kit.MessagesTab},
	ErrorFields: kit.ErrorFields{
		"sealed/long": {"text", "message", "legal-name", "address", "phone", "email", "notes"},
		"message":     {"text", "message", "note"},
	},
	Links: func(f kit.Frame) []kit.MenuLink {
		if f.Archive() {
			return nil
		}
		links := []kit.MenuLink{{Menu: kit.MessagesTab, Path: messagesPath, Label: f.Say("Messages")}}
		if f.Holds(member.Sponsor) {
			links = append(links,
				kit.MenuLink{Menu: kit.PeopleMenu, Path: allDetailsPath, Label: f.Say("Private details")})
		}
		return links
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{messages.TaskMessage: {
			Tab: kit.MessagesTab, Heading: f.Say("Messages"), MorePath: messagesPath,
			Describe: func(f kit.Frame, c *kit.TaskCard) {
				c.Title, c.Action = f.Say("{0} has written to you", kit.PlainName(c.People[0])), f.Say("Read message")
				c.Path = messagesPath + "/" + c.People[0].ID.String()
			},
		}}
	},
}
