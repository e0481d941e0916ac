package api

import "coop/node/wish"

// meetingCommands lists the commands for meetings, discussions and outcomes.
var meetingCommands = []Wish{
	want[wish.CallMeeting]("call-meeting", "give notice of a meeting, with its agenda"),
	want[wish.AttendMeeting]("attend-meeting", "record or withdraw the user's attendance at a meeting"),
	want[wish.AppointOfficers]("appoint-officers", "replace the chair or the secretary of a meeting"),
	want[wish.CancelMeeting]("cancel-meeting", "cancel a meeting, as its caller"),
	want[wish.WriteMinutes]("write-minutes", "replace the text of the minutes of a meeting"),
	want[wish.SignMinutes]("sign-minutes", "sign the minutes of a meeting, as its chair or secretary"),
	want[wish.Reply]("reply", "reply to a comment"),
	want[wish.React]("react", "set or remove the user's reaction to a comment"),
	want[wish.ReportOutcome]("report-outcome", "report how far a decision has been carried out"),
}

// The endpoints for meetings and outcomes, other than commands.
var (
	MeetingsR = Route[MeetingsQ, MeetingsA]{Path: "meetings", Does: "list meetings, latest first",
		read: (*View).meetings}
	MeetingR = Route[IDQ, Meeting]{Path: "meeting", Does: "get one meeting with its agenda, attendance and polls",
		read: (*View).meetingOf}
	MeetingMinutesR = Route[IDQ, MeetingMinutes]{Path: "meeting-minutes",
		Does: "get the minutes of a meeting, with the hash of their evidence", read: (*View).meetingMinutes}
	MeetingEvidenceR = Route[MeetingEvidenceQ, EvidenceA]{Path: "meeting-evidence", Guarded: true,
		Does: "export the evidence whose hash the minutes of a meeting state", read: (*View).meetingEvidence}
	ICalR = Route[Nothing, ICalA]{Path: "ical", Does: "export meetings and deadlines in iCalendar format",
		read: (*View).iCal}

	OutcomesR = Route[OutcomesQ, OutcomesA]{Path: "outcomes",
		Does: "list the decisions that have an assignee or a report, unfinished first", read: (*View).outcomes}
	OutcomeR = Route[IDQ, Outcome]{Path: "outcome", Does: "get the owner, progress and reports of a decision",
		read: (*View).outcomeOf}
)

// meetingRoutes pairs the endpoints for meetings and outcomes with their handlers.
func (s *Server) meetingRoutes() []served {
	return []served{
		reads(s, MeetingsR), reads(s, MeetingR), reads(s, MeetingMinutesR), reads(s, MeetingEvidenceR),
		reads(s, ICalR), reads(s, OutcomesR), reads(s, OutcomeR),
	}
}
