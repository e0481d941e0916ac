package orders

import (
	"coop/crdt/rules/menu"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/web/internal/kit"
)

// HoursPath is the page of the hours worked.
const HoursPath = "/hours"

// hoursSubject declares the pages for hours worked.
var hoursSubject = kit.Subject{
	Name: "hours",
	Routes: []kit.Route{
		{Path: HoursPath, Show: showHours, Actions: kit.Actions{
			"add": addHours, "shifts": addShiftHours, "confirm": reviewHours, "visit": RecordVisit,
		}},
		{Path: monthPath, Show: showMonth},
		{Path: "/hours/{id}", Show: showHoursEntry, Actions: kit.Actions{
			"correct": correctHours, "confirm": reviewHours, "decline": reviewHours,
		}},
	},
	Tab:   kit.MoneyMenu,
	Items: map[string]kit.ItemPages{"hours": {Path: "/hours/", Icon: "calendar"}},
	ErrorFields: kit.ErrorFields{
		"hours/day": {"day"}, "hours/full-day": {"hours"}, "hours/none-selected": {"entry"},
		"hours/not-confirmer": {"who"}, "hours/not-member": {"who"}, "hours/range": {"hours"},
		"hours/unchanged": {"hours"}, "hours/unreadable": {"hours"}, "note": {"reason"},
		"hours/absent": {"client"}, "hours/kind": {"kind"}, "hours/until": {"until"},
	},
	SkipsStartCheck: []string{HoursPath + " visit"},
	Parts:           map[string]menu.Part{HoursPath: menu.Hours, monthPath: menu.Clients},
	Links: func(f kit.Frame) []kit.MenuLink {
		if f.IsWorkerCoop() {
			return []kit.MenuLink{{Menu: kit.OffersMenu, Path: HoursPath, Label: f.Say("Hours")}}
		}
		return []kit.MenuLink{{Menu: kit.MoneyMenu, Path: HoursPath, Label: f.Say("Hours worked")}}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{work.TaskConfirmHours: {
			Tab: HoursPath, Heading: f.Say("Hours worked"), Action: f.Say("Review hours"),
			Path: kit.FixedPath(HoursPath),
		}}
	},
}
