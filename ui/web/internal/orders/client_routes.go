package orders

import (
	"coop/crdt/rules/menu"
	"coop/crdt/rules/proposal"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

const (
	clientsPath   = "/clients"
	planPath      = "/jobs"
	weekPath      = planPath + "/week"
	bookPath      = planPath + "/book"
	monthPath     = HoursPath + "/month"
	probationPath = "/probation"
)

// clientSubject declares the pages for clients and their jobs.
var clientSubject = kit.Subject{
	Name: "client",
	Routes: []kit.Route{
		{Path: clientsPath, Show: showClients, Actions: kit.Actions{"offer": offerService, "own": offerService}},
		{Path: "/clients/new", Show: showClientForm, Actions: kit.Actions{"save": saveClient}},
		{Path: "/clients/{id}", Show: showClient, Actions: kit.Actions{
			"rate": setClientRate, "drop": setClientRate, "notes": setClientNotes, "archive": archiveClient,
		}, Checks: kit.Checks{"archive": checkArchiving}},
		{Path: "/clients/{id}/edit", Show: showClientForm, Actions: kit.Actions{"save": saveClient}},
		{Path: planPath, Show: showPlan, Actions: kit.Actions{"accept": acceptBooking, "assign": assignVisit}},
		{Path: weekPath, Show: showWeek},
		{Path: bookPath, Show: showNewBooking, Actions: kit.Actions{"save": bookJob}},
		{Path: "/jobs/requests/{id}", Show: showWaitingBooking, Actions: kit.Actions{
			"accept": acceptBooking, "decline": declineBooking,
		}},
		{Path: "/jobs/new", Show: showNewJob, Actions: kit.Actions{"save": saveJob}},
		{Path: "/jobs/{id}", Show: showJob, Actions: kit.Actions{"save": saveJob}},
		{Path: "/jobs/{id}/{day}", Show: showVisit, Actions: kit.Actions{
			"visit": RecordVisit, "undo": UndoVisit, "save": changeVisit, "cancel": cancelVisit,
			"decline": declineVisit, "price": priceJob, "customer": editJobCustomer, "keep": keepJob,
			"told": markCustomerTold, "discard": kit.DiscardUnsent,
		}},
		{Path: probationPath, Show: showProbation, Actions: kit.Actions{"propose": proposeProbation},
			Checks: kit.Checks{"propose": kit.MaySign(proposal.KindOpen)}},
	},
	Tab:       kit.OffersMenu,
	OtherTabs: map[string]string{probationPath: kit.PeopleMenu},
	Items: map[string]kit.ItemPages{
		"client": {Path: "/clients/", Icon: "users"}, "job": {Path: "/jobs/", Icon: "calendar"},
	},
	ErrorFields: kit.ErrorFields{
		"client/name": {"name"}, "client/twice": {"name"}, "client/days": {"days"},
		"client/language": {"invoice-language"},
		"client/rate":     {"amount"}, "client/from": {"amount"}, "client/which": {"client"}, "client/none": {"client"},
		"client/archived": {"client"}, "job/title": {"title"}, "job/time": {"end"},
		"job/day":    {"day", "from", "last", "since"},
		"job/repeat": {"every"}, "job/once-weekdays": {"every"}, "job/weekday": {"on"}, "job/workers": {"workers"},
		"job/ends-early": {"last"}, "job/before-change": {"day"}, "dividend/option": {"basis"},
		"job/quantity": {"quantity"}, "job/charge": {"quantity", "price", "total"}, "job/total-or-price": {"total"},
		"job/no-customer": {"name"}, "job/request-or-service": {"service"}, "sealed/long": customerFields,
	},
	SkipsStartCheck: []string{"/jobs/{id}/{day} visit", "/jobs/{id}/{day} discard"},
	Parts: map[string]menu.Part{
		planPath: menu.Clients, clientsPath: menu.Clients, probationPath: menu.Clients,
	},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{
			{Menu: kit.OffersMenu, Path: planPath, Label: f.Say("Jobs")},
			{Menu: kit.OffersMenu, Path: monthPath, Label: f.Say("Hours by month")},
			{Menu: kit.OffersMenu, Path: clientsPath, Label: f.Say("Clients")},
			{Menu: kit.PeopleMenu, Path: probationPath, Label: f.Say("Probation")},
		}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{
			work.TaskRecordVisit: {
				Tab: HoursPath, Heading: f.Say("Your visits without hours"), Action: f.Say("Record hours"),
				Path: kit.FixedPath(HoursPath),
			},
			work.TaskStaffVisit: {Tab: planPath, Heading: f.Say("Jobs"), Action: f.Say("View job"), MorePath: planPath},
			work.TaskCloseJobs: {
				Tab: planPath, Heading: f.Say("Jobs"), Action: f.Say("Review jobs"), Path: kit.FixedPath(planPath),
			},
			work.TaskPlanBooking: {
				Tab: planPath, Heading: f.Say("Bookings to plan"), Action: f.Say("Plan job"),
				Path: func(t allapi.Task) string { return "/jobs/new?booking=" + t.About.ID.String() },
			},
		}
	},
}
