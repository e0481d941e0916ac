package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
)

const hoursPath = "/hours"

// hoursSection declares the pages for hours worked.
var hoursSection = section{
	routes: []page{
		{hoursPath, showHours, actions{"add": addHours, "shifts": addShiftHours, "confirm": reviewHours}},
		{"/hours/{id}", showHoursEntry, actions{
			"correct": correctHours, "confirm": reviewHours, "decline": reviewHours,
		}},
	},
	tab:      moneyMenu,
	subjects: map[string]subject{"hours": {"/hours/", "calendar"}},
	errorFields: errorFields{
		"hours/day": {"day"}, "hours/full-day": {"hours"}, "hours/none-selected": {"entry"},
		"hours/not-confirmer": {"who"}, "hours/not-member": {"who"}, "hours/range": {"hours"},
		"hours/unchanged": {"hours"}, "hours/unreadable": {"hours"}, "note": {"reason"},
	},
	parts: map[string]menu.Part{hoursPath: menu.Hours},
	links: func(f frame) []menuLink { return []menuLink{{moneyMenu, hoursPath, f.say("Hours worked")}} },
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{desk.TaskConfirmHours: {
			tab: hoursPath, heading: f.say("Hours worked"), action: f.say("Review hours"),
			path: fixedPath(hoursPath),
		}}
	},
}
