package web

import (
	"coop/crdt/member"
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/wish"
)

const yearsPath = "/books/year"

// yearSection declares the pages for financial years.
var yearSection = section{
	routes: []page{
		{yearsPath, showYear, nil},
		{yearsPath + "/{id}", showYear, actions{
			"sign": signYear, "withdraw": signForm[wish.WithdrawYearSignature]("year"),
		}},
	},
	tab:      manageTab,
	subjects: map[string]subject{"year": {path: yearsPath + "/"}},
	errorFields: errorFields{
		"year/incomplete": {"incomplete"}, "year/unknown": {"year"}, "year/time-zone": {"value"},
		"year/above-surplus": {"amount"},
	},
	parts: map[string]menu.Part{yearsPath: menu.Books},
	links: func(f frame) []menuLink {
		if !f.Supports(member.FinancialYears) {
			return nil
		}
		return []menuLink{{reportsMenu, yearsPath, f.say("Year end")}}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		style := taskStyle{tab: manageTab, heading: f.say("Year end"), action: f.say("Review the accounts")}
		return map[desk.TaskKind]taskStyle{desk.TaskSignYear: style, desk.TaskAdoptYear: style}
	},
}
