package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// meetingSection has the pages for meetings and outcomes.
var meetingSection = section{
	routes: []page{
		{"/meetings", meetings, nil},
		{"/meetings/new", newMeeting, acts{"": callMeeting}},
		{"/meetings/calendar", meetingCalendar, nil},
		{"/meetings/{id}", showMeeting, withTalk(acts{
			"attend": attendMeeting, "absent": attendMeeting, "sign": signMinutes, "appoint": appointOfficers,
			"cancel": cancelMeeting,
		})},
		{"/meetings/{id}/minutes", meetingMinutes, nil},
		{"/meetings/{id}/proof", meetingProof, acts{"stay": stay}},
		{"/outcomes", outcomes, nil},
		{"/outcomes/{id}", showOutcome, acts{"": reportOutcome}},
	},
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
