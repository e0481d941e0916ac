package web

import (
	"coop/crdt/member"
	"coop/node/desk"
	"coop/ui/api"
)

const (
	helpersPath          = "/helpers"
	helperStatementsPath = "/helpers/statements"
	helperNoticesPath    = "/helpers/notices"
)

// helperSection declares the pages for acting for someone else, and for members without a device.
var helperSection = section{
	routes: []page{
		{helpersPath, showHelpers, nil},
		{"/helpers/{id}", showHelpers, actions{
			"add": addHelper, "renew": renewHelper, "remove": removeHelper, "change": changeMember,
			"accept": countersign, "decline": declineListed,
		}},
		{"/helpers/new", showDevicelessForm, actions{"propose": proposeDeviceless}},
		{helperStatementsPath, showHelperStatements, nil},
		{helperNoticesPath, showHelperNotices, nil},
	},
	tab: peopleMenu,
	errorFields: errorFields{
		"helper/total": {"amount"}, "helper/own-benefit": {"to"}, "helper/no-scope": {"may"},
		"helper/oneself": {"helper"}, "helper/guest": {"helper"}, "helper/own-renewal": {"helper"},
		"deviceless/name-taken": {"names"}, "effect/people": {"names"}, "member/name": {"names"},
		"member/none": {"helper"}, "helper/limit": {namedField}, "deviceless/guest-balance": {"guest"},
	},
	links: func(f frame) []menuLink {
		if !f.Supports(member.Helpers) {
			return nil
		}
		return []menuLink{{peopleMenu, helpersPath, f.say("Helpers")}}
	},
	tasks: helperTaskStyles,
}

func helperTaskStyles(f frame) map[desk.TaskKind]taskStyle {
	helping := f.say("People you help")
	overseeing := taskStyle{heading: f.say("Helpers"), path: func(t api.Task) string {
		return helpersPath + "/" + t.People[0].ID.String()
	}}
	return map[desk.TaskKind]taskStyle{
		desk.TaskHelp: {heading: helping, action: f.say("Use this account"), path: func(t api.Task) string {
			return "/?" + actingField + "=" + t.People[0].ID.String()
		}},
		desk.TaskPrintStatements: {heading: helping, action: f.say("Print statements"), path: func(api.Task) string {
			return helperStatementsPath + "?month=" + startOfMonth(f.now.Local()).AddDate(0, -1, 0).Format(monthValue)
		}},
		desk.TaskPrintNotice: {
			heading: helping, action: f.say("Print notices"), path: fixedPath(helperNoticesPath),
		},
		desk.TaskCountersign: overseeing, desk.TaskRenewHelper: overseeing, desk.TaskConfirmChange: overseeing,
	}
}
