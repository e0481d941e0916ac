package decideapi

import (
	"coop/node/service/decide"
	"coop/ui/api"
)

// RoomCommands lists the commands for votes at meetings.
var RoomCommands = []api.CommandSpec{
	api.DeclareCommand[decide.MoveMeeting]("move-meeting", "change the time, place, title or agenda of a meeting"),
	api.DeclareCommand[decide.ConcludeItem]("conclude-item",
		"end a meeting's vote in the app, as its chair or secretary"),
	api.DeclareCommand[decide.AmendItem]("amend-item", "record a meeting's amendment to a motion").
		PreparedBy(withLanguageChecks),
	api.DeclareCommand[decide.PostponeItem]("postpone-item", "take a proposal off an agenda, or to another meeting"),
	api.DeclareCommand[decide.ReorderItem]("reorder-item", "move a proposal within its meeting's agenda"),
	api.DeclareCommand[decide.NominateCandidate]("nominate-candidate", "add or withdraw a candidate at a meeting"),
	api.DeclareCommand[decide.VoteByProxy]("vote-by-proxy", "cast a separate ballot for the grantor of a proxy"),
	api.DeclareCommand[decide.SignAttendance]("sign-attendance", "sign who is in a meeting's room, as a scrutineer"),
	api.DeclareCommand[decide.SignCount]("sign-count", "sign the votes cast in a meeting's room, as a scrutineer"),
	api.DeclareCommand[decide.DemandVote]("demand-vote", "demand a vote in the app in place of one in the room"),
	api.DeclareCommand[decide.WitnessCount]("witness-count", "confirm a disputed count, or a board's decision"),
}

// MeetingNoticeRoute is the endpoint for the notice of a meeting.
var MeetingNoticeRoute = api.DeclareQuery(getMeetingNotice, api.Route[api.IDRequest, MeetingNotice]{
	Path: "meeting-notice", Guests: true,
	Does: "get the notice of a meeting, to print or to send",
})
