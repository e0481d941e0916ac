package api

import "coop/node/service/decide"

// meetingCommands lists the commands for meetings, discussions and outcomes.
var meetingCommands = []CommandSpec{
	declareCommand[decide.CallMeeting]("call-meeting", "give notice of a meeting, with its agenda"),
	declareCommand[decide.AttendMeeting]("attend-meeting", "record or withdraw the user's attendance at a meeting"),
	declareCommand[decide.AppointOfficers]("appoint-officers", "replace the chair or the secretary of a meeting"),
	declareCommand[decide.CancelMeeting]("cancel-meeting", "cancel a meeting, as its caller"),
	declareCommand[decide.WriteMinutes]("write-minutes", "replace the text of the minutes of a meeting"),
	declareCommand[decide.SignMinutes]("sign-minutes", "sign the minutes of a meeting, as its chair or secretary"),
	declareCommand[decide.CorrectMinutes]("correct-minutes",
		"add a dated correction to the signed minutes of a meeting"),
	declareCommand[decide.Reply]("reply", "reply to a comment"),
	declareCommand[decide.React]("react", "set or remove the user's reaction to a comment"),
	declareCommand[decide.ReportOutcome]("report-outcome", "report how far a decision has been carried out"),
}

// The endpoints for meetings and outcomes, other than commands.
var (
	MeetingsRoute = query(listMeetings, Route[MeetingsRequest, MeetingsResponse]{
		Path: "meetings", Guests: true,
		Does: "list meetings, latest first",
	})
	MeetingRoute = query(getMeeting, Route[IDRequest, Meeting]{
		Path: "meeting", Guests: true,
		Does: "get one meeting with its agenda, attendance and polls",
	})
	MeetingMinutesRoute = query(getMeetingMinutes, Route[IDRequest, MeetingMinutes]{
		Path: "meeting-minutes", Guests: true,
		Does: "get the minutes of a meeting, with the hash of their evidence",
	})
	MeetingEvidenceRoute = query(getMeetingEvidence, Route[MeetingEvidenceRequest, EvidenceResponse]{
		Path: "meeting-evidence", Guarded: true, Guests: true,
		Does: "export the evidence whose hash the minutes of a meeting state",
	})
	ICalRoute = query(getICal, Route[Nothing, ICalResponse]{
		Path: "ical", Guests: true,
		Does: "export meetings and deadlines in iCalendar format",
	})

	OutcomesRoute = query(listOutcomes, Route[OutcomesRequest, OutcomesResponse]{
		Path: "outcomes", Guests: true,
		Does: "list the decisions that have an assignee or a report, unfinished first",
	})
	OutcomeRoute = query(getOutcome, Route[IDRequest, Outcome]{
		Path: "outcome", Guests: true,
		Does: "get the owner, progress and reports of a decision",
	})
)
