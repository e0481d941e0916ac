package decideapi

import (
	"coop/node/service/decide"
	"coop/ui/api"
)

// MeetingCommands lists the commands for meetings, discussions and outcomes.
var MeetingCommands = []api.CommandSpec{
	api.DeclareCommand[decide.CallMeeting]("call-meeting", "give notice of a meeting, with its agenda"),
	api.DeclareCommand[decide.AttendMeeting]("attend-meeting", "record or withdraw the user's attendance at a meeting"),
	api.DeclareCommand[decide.AppointOfficers]("appoint-officers", "replace the chair or the secretary of a meeting"),
	api.DeclareCommand[decide.CancelMeeting]("cancel-meeting", "cancel a meeting, as its caller"),
	api.DeclareCommand[decide.WriteMinutes]("write-minutes", "replace the text of the minutes of a meeting"),
	api.DeclareCommand[decide.SignMinutes]("sign-minutes", "sign the minutes of a meeting, as its chair or secretary"),
	api.DeclareCommand[decide.CorrectMinutes]("correct-minutes",
		"add a dated correction to the signed minutes of a meeting"),
	api.DeclareCommand[decide.Reply]("reply", "reply to a comment"),
	api.DeclareCommand[decide.React]("react", "set or remove the user's reaction to a comment"),
	api.DeclareCommand[decide.ReportOutcome]("report-outcome", "report how far a decision has been carried out"),
}

// The endpoints for meetings and outcomes, other than commands.
var (
	MeetingsRoute = api.DeclareQuery(listMeetings, api.Route[MeetingsRequest, MeetingsResponse]{
		Path: "meetings", Guests: true,
		Does: "list meetings, latest first",
	})
	MeetingRoute = api.DeclareQuery(getMeeting, api.Route[api.IDRequest, Meeting]{
		Path: "meeting", Guests: true,
		Does: "get one meeting with its agenda, attendance and polls",
	})
	MeetingMinutesRoute = api.DeclareQuery(getMeetingMinutes, api.Route[api.IDRequest, MeetingMinutes]{
		Path: "meeting-minutes", Guests: true,
		Does: "get the minutes of a meeting, with the hash of their evidence",
	})
	MeetingEvidenceRoute = api.DeclareQuery(getMeetingEvidence, api.Route[MeetingEvidenceRequest, EvidenceResponse]{
		Path: "meeting-evidence", Guarded: true, Guests: true,
		Does: "export the evidence whose hash the minutes of a meeting state",
	})

	OutcomesRoute = api.DeclareQuery(listOutcomes, api.Route[OutcomesRequest, OutcomesResponse]{
		Path: "outcomes", Guests: true,
		Does: "list the decisions that have an assignee or a report, unfinished first",
	})
	OutcomeRoute = api.DeclareQuery(getOutcome, api.Route[api.IDRequest, Outcome]{
		Path: "outcome", Guests: true,
		Does: "get the owner, progress and reports of a decision",
	})
)
