package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
	"coop/ui/api"
)

// booksSection has the pages for levies, periods and shares.
var booksSection = section{
	routes: []page{
		{"/money/levies", showLevies, nil},
		{"/shares", showShares, actions{"look": reviewShares, "change": redisplay, "sign": signShares}},
		{"/shares/register", showShareRegister, nil},
		{"/dividends", showDividends, nil},
		{"/dividends/{id}", showDividend, nil},
		{"/books/periods", showPeriods, actions{"propose": proposePeriods}},
		{"/books/periods/{id}", showPeriod, actions{"close": closePeriod, "sign": signPeriod}},
		{"/books/leavers", showLeavers, nil},
	},
	tab:       moneyMenu,
	otherTabs: map[string]string{"/books": manageTab},
	subjects:  map[string]subject{"period": {path: "/books/periods/"}, "dividend": {path: "/dividends/"}},
	errorFields: errorFields{
		"period/long-ago": {"first"}, "period/month": {"first"}, "share/count": {"count"}, "share/not-member": {"to"},
		"share/to-oneself": {"to"}, "share/too-few": {"count"},
	},
	parts: map[string]menu.Part{"/money/levies": menu.Dues, "/shares": menu.Shares, "/dividends": menu.Dividends},
	links: func(f frame) []menuLink {
		return []menuLink{
			{moneyMenu, "/money/levies", f.say("Dues")},
			{moneyMenu, "/shares", f.say("Shares")},
			{moneyMenu, "/dividends", f.say("Dividends")},
			{reportsMenu, "/books/periods", f.say("Periods")},
			{booksMenu, "/books/leavers", f.say("Former members")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskAudit:         {tab: manageTab, heading: f.say("Audit"), action: f.say("Review the books")},
			desk.TaskWitnessPeriod: {tab: manageTab, heading: f.say("Periods"), action: f.say("Review the books")},
			desk.TaskLimit: {
				tab: "/money", heading: f.say("Your balance"), action: f.say("View account"),
				path: func(t api.Task) string { return "/money/" + t.Amounts[0].Unit },
			},
		}
	},
}
