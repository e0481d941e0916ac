package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// meetingSection has the pages for meetings and outcomes.
var meetingSection = section{
	routes: []page{
		{"/meetings", showMeetings, nil},
		{"/meetings/new", showMeetingForm, actions{"": callMeeting}},
		{"/meetings/calendar", downloadCalendar, nil},
		{"/meetings/{id}", showMeeting, withComments(actions{
			"attend": attendMeeting, "absent": attendMeeting, "sign": signMinutes,
			"appoint": signForm[wish.AppointOfficers]("meeting"),
			"cancel":  signForm[wish.CancelMeeting]("meeting"),
		})},
		{"/meetings/{id}/minutes", showMinutes, nil},
		{"/meetings/{id}/proof", downloadMeetingProof, actions{"stay": reloadPage}},
		{"/outcomes", showOutcomes, nil},
		{"/outcomes/{id}", showOutcome, actions{"": reportOutcome}},
	},
	tab:      decisionsMenu,
	subjects: map[string]subject{"meeting": {"/meetings/", "calendar"}},
	errorFields: errorFields{
		"field/too-long": {"agenda"}, "meeting/no-agenda": {"agenda"}, "meeting/nobody-ticked": {"present"},
		"meeting/one-signer": {"secretary"}, "meeting/place": {"place"}, "meeting/present": {"present"},
		"meeting/start": {"day", "start"}, "meeting/start-range": {"day"}, "meeting/title": {"title"},
		"outcome/progress": {"progress"}, "outcome/review": {"review"},
	},
	parts: map[string]menu.Part{"/meetings": menu.Meetings},
	links: func(f frame) []menuLink {
		return []menuLink{
			{decisionsMenu, "/meetings", f.say("Meetings")}, {decisionsMenu, "/outcomes", f.say("Outcomes")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		tab, heading := decisionsMenu, f.say("Meetings")
		return map[desk.TaskKind]taskStyle{
			desk.TaskMeetingSoon:   {tab: tab, heading: heading, action: f.say("View agenda")},
			desk.TaskMeetingAttend: {tab: tab, heading: heading, action: f.say("Record attendance")},
			desk.TaskMeetingSign:   {tab: tab, heading: heading, action: f.say("Review the minutes")},
			desk.TaskOutcome: {
				tab: tab, heading: f.say("Outcomes"), action: f.say("Report progress"),
				path: func(t api.Task) string { return "/outcomes/" + t.Proposal.ID.String() },
			},
		}
	},
}
