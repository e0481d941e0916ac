package web

import (
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// roomSection declares the pages for votes at meetings.
var roomSection = section{
	routes: []page{
		{"/meetings/{id}/edit", showMeetingEdit, actions{"": moveMeeting}},
		{"/meetings/{id}/notice", showMeetingNotice, nil},
		{"/meetings/{id}/election", showMeetingElection, actions{"": addMeetingElection}},
		{"/meetings/{id}/chair", showChair, nil},
		{"/meetings/{id}/roll", showRoll, actions{
			"sign": signRoll, "confirm": signForm[wish.SignAttendance]("meeting"),
		}},
		{"/items/{id}", showItem, actions{
			"close": signForm[wish.ConcludeItem]("proposal"), "demand": signForm[wish.DemandVote]("proposal"),
			"amend": amendItem, "nominate": nominateCandidate, "stand-down": nominateCandidate, "proxy": voteByProxy,
			"postpone": signForm[wish.PostponeItem]("proposal"),
		}},
		{"/items/{id}/count", showRoomCount, actions{
			"sign": signRoomCount, "confirm": signForm[wish.SignCount]("proposal"),
		}},
	},
	tab: decisionsMenu,
	errorFields: errorFields{
		"room/end": {"end"}, "room/raised": {"amount"}, "room/needs-lot": {"lot"}, "room/paper": {"papers"},
		"room/roll-form": {"present"}, "room/candidates": {"candidate"}, "office/unknown": {"role"},
		"meeting/start": {"end"}, "room/total": {"total-*", "again-*"}, "member/none": {"holder-*"},
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		tab, heading := decisionsMenu, f.say("Meetings")
		return map[desk.TaskKind]taskStyle{
			desk.TaskRoomSign:   {tab: tab, heading: heading, action: f.say("Check and sign"), path: roomTaskPath},
			desk.TaskRoomResult: {tab: tab, heading: heading, action: f.say("Check the result"), path: roomTaskPath},
		}
	},
}

func roomTaskPath(t api.Task) string {
	switch {
	case t.Proposal == nil:
		return "/meetings/" + t.About.ID.String() + "/roll"
	case t.What.Code == "task/room-count":
		return "/items/" + t.Proposal.ID.String() + "/count"
	}
	return "/items/" + t.Proposal.ID.String()
}
