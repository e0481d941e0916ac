package web

import (
	"coop/node/desk"
	"coop/ui/api"
)

// booksSection has the pages for levies, periods and shares.
var booksSection = section{
	routes: []page{
		{"/money/levies", showLevies, nil},
		{"/shares", showShares, acts{"look": reviewShares, "change": editPayment, "sign": signShares}},
		{"/shares/register", showShareRegister, nil},
		{"/dividends", showDividends, nil},
		{"/dividends/{id}", showDividend, nil},
		{"/books/periods", showPeriods, acts{"propose": proposePeriods}},
		{"/books/periods/{id}", showPeriod, acts{"close": closePeriod, "sign": signPeriod}},
		{"/books/leavers", showLeavers, nil},
	},
	links: func(f frame) []menuLink {
		return []menuLink{
			{moneyMenu, "/money/levies", f.say("Dues")},
			{moneyMenu, "/shares", f.say("Shares")},
			{moneyMenu, "/dividends", f.say("Dividends")},
			{booksMenu, "/books/periods", f.say("Periods")},
			{booksMenu, "/books/leavers", f.say("Former members")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		return map[desk.TaskKind]taskStyle{
			desk.TaskAudit: {tab: "/money", heading: f.say("Audit"), action: f.say("Review the books")},
			desk.TaskLimit: {
				tab: "/money", heading: f.say("Your balance"), action: f.say("View account"),
				path: func(t api.Task) string { return "/money/" + t.Amounts[0].Unit },
			},
		}
	},
}
