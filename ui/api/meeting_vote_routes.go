package api

import "coop/node/service/decide"

// roomCommands lists the commands for votes at meetings.
var roomCommands = []CommandSpec{
	declareCommand[decide.MoveMeeting]("move-meeting", "change the time, place, title or agenda of a meeting"),
	declareCommand[decide.ConcludeItem]("conclude-item", "end a meeting's vote in the app, as its chair or secretary"),
	declareCommand[decide.AmendItem]("amend-item", "record a meeting's amendment to a motion").
		PreparedBy(withLanguageChecks),
	declareCommand[decide.PostponeItem]("postpone-item", "take a proposal off an agenda, or to another meeting"),
	declareCommand[decide.ReorderItem]("reorder-item", "move a proposal within its meeting's agenda"),
	declareCommand[decide.NominateCandidate]("nominate-candidate", "add or withdraw a candidate at a meeting"),
	declareCommand[decide.VoteByProxy]("vote-by-proxy", "cast a separate ballot for the grantor of a proxy"),
	declareCommand[decide.SignAttendance]("sign-attendance", "sign who is in a meeting's room, as a scrutineer"),
	declareCommand[decide.SignCount]("sign-count", "sign the votes cast in a meeting's room, as a scrutineer"),
	declareCommand[decide.DemandVote]("demand-vote", "demand a vote in the app in place of one in the room"),
	declareCommand[decide.WitnessCount]("witness-count", "confirm a disputed count, or a board's decision"),
}

// MeetingNoticeRoute is the endpoint for the notice of a meeting.
var MeetingNoticeRoute = query(getMeetingNotice, Route[IDRequest, MeetingNotice]{
	Path: "meeting-notice", Guests: true,
	Does: "get the notice of a meeting, to print or to send",
})
