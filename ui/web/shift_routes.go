package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/wish"
)

// shiftSection has the pages for work shifts.
var shiftSection = section{
	routes: []page{
		{"/shifts", showShifts, shiftActions},
		{"/shifts/new", showShiftForm, actions{"": openShift}},
		{"/shifts/{id}", showShift, shiftActions},
		{"/shifts/{id}/edit", showShiftEdit, actions{"save": editShift, "move": moveShiftDate}},
	},
	tab:        offersMenu,
	forHelpers: []string{"/shifts", "/shifts/{id}"},
	subjects:   map[string]subject{"shift": {"/shifts/", "calendar"}},
	errorFields: errorFields{
		"shift/attendees": {"who"}, "shift/end": {"end"}, "shift/own-attendance": {"who"}, "shift/places": {"places"},
		"shift/points": {"points"}, "shift/slots": {"dates", "add"}, "shift/start": {"day", "start"},
		"shift/times": {"end"}, "shift/title": {"title"}, "shift/note": {"note"}, "shift/order": {"day"},
	},
	parts: map[string]menu.Part{"/shifts": menu.Shifts},
	links: func(f frame) []menuLink { return []menuLink{{offersMenu, "/shifts", f.say("Shifts")}} },
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskShiftSoon:       {tab: offersMenu, heading: f.say("Shifts"), action: f.say("View shift")},
			desk.TaskShiftAttendance: {tab: offersMenu, heading: f.say("Shifts"), action: f.say("Confirm attendance")},
		}
	},
}

var shiftActions = actions{
	"join": signForm[wish.JoinShift](noID), "leave": signForm[wish.LeaveShift](noID),
	"cancel": signForm[wish.CancelShift](noID), "confirm": confirmShift,
}
