package api

import "coop/node/wish"

// roomCommands lists the commands for votes at meetings.
var roomCommands = []CommandSpec{
	declareCommand[wish.MoveMeeting]("move-meeting", "change the time, place, title or agenda of a meeting"),
	declareCommand[wish.ConcludeItem]("conclude-item", "end a meeting's vote in the app, as its chair or secretary"),
	declareCommand[wish.AmendItem]("amend-item", "record a meeting's amendment to a motion"),
	declareCommand[wish.PostponeItem]("postpone-item", "take a proposal off an agenda, or to another meeting"),
	declareCommand[wish.ReorderItem]("reorder-item", "move a proposal within its meeting's agenda"),
	declareCommand[wish.NominateCandidate]("nominate-candidate", "add or withdraw a candidate at a meeting"),
	declareCommand[wish.VoteByProxy]("vote-by-proxy", "cast a separate ballot for the grantor of a proxy"),
	declareCommand[wish.SignAttendance]("sign-attendance", "sign who is in a meeting's room, as a scrutineer"),
	declareCommand[wish.SignCount]("sign-count", "sign the votes cast in a meeting's room, as a scrutineer"),
	declareCommand[wish.DemandVote]("demand-vote", "demand a vote in the app in place of one in the room"),
	declareCommand[wish.WitnessCount]("witness-count", "confirm a disputed count, or a board's decision"),
}

// MeetingNoticeRoute is the endpoint for the notice of a meeting.
var MeetingNoticeRoute = query(getMeetingNotice, Route[IDRequest, MeetingNotice]{Path: "meeting-notice",
	Does: "get the notice of a meeting, to print or to send"})
