package web

import "coop/node/desk"

// shiftSection has the pages for work shifts.
var shiftSection = section{
	routes: []page{
		{"/shifts", shifts, shiftActs},
		{"/shifts/new", newShift, acts{"": openShift}},
		{"/shifts/{id}", showShift, shiftActs},
	},
	links: func(f frame) []menuLink { return []menuLink{{offersMenu, "/shifts", f.say("Shifts")}} },
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskShiftSoon:       {tab: offersMenu, heading: f.say("Shifts"), action: f.say("View shift")},
			desk.TaskShiftAttendance: {tab: offersMenu, heading: f.say("Shifts"), action: f.say("Confirm attendance")},
		}
	},
}

var shiftActs = acts{"join": joinShift, "leave": leaveShift, "cancel": cancelShift, "confirm": confirmShift}
