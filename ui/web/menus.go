package web

import (
	"coop/crdt/rules/member"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// sidePages keeps a section to a few pages. Each of these menu entries is a row on the page under which it is named.
var sidePages = map[string][]kit.SidePage{
	"/decisions": {{Path: "/outcomes", Icon: "list-checks"}},
	"/meetings":  {{Path: "/proxy", Icon: "hand"}},
	"/money": {
		{Path: "/top-up", Icon: "plus"},
		{Path: "/owed", Icon: "shopping-basket"},
		{Path: "/wages", Icon: "wallet"},
		{Path: "/hours", Icon: "clock"},
		{Path: "/money/levies", Icon: "repeat"},
		{Path: "/shares", Icon: "award"},
		{Path: "/dividends", Icon: "chart-column"},
		{Path: "/expenses", Icon: "receipt"},
		{Path: "/bills", Icon: "file-text"},
		{Path: "/network", Icon: "handshake"},
		{Path: "/payments/code", Icon: "qr-code"},
		{Path: "/treasury", Icon: "landmark"},
	},
	"/people": {
		{Path: "/agreement", Icon: "signature"},
		{Path: "/people/details", Icon: "lock"},
		{Path: "/helpers", Icon: "handshake"},
		{Path: "/classes", Icon: "tag"},
		{Path: "/probation", Icon: "clock"},
		{Path: "/books/leavers", Icon: "door-open"},
	},
	"/books/bank": {
		{Path: "/books/funds", Icon: "wallet"},
		{Path: "/entries", Icon: "pencil-line"},
		{Path: "/books/categories", Icon: "tag"},
	},
	"/invoices": {{Path: "/books/costs", Icon: "receipt"}},
	"/books": {
		{Path: "/books/report", IsView: true},
		{Path: "/books/periods", Icon: "calendar"},
		{Path: "/books/year", IsView: true},
	},
	kit.SetupPath: {{Path: "/books/move-in", Icon: "upload"}, {Path: "/books/opening", Icon: "scale"}},
	"/settings":   {{Path: "/settings/reminders", Icon: "bell"}},
}

// pagesInUse names the pages that are listed only while a condition holds, or while they are open. The search always
// finds them, and [kit.SetupPath] leads to those that a co-op can start to use.
var pagesInUse = map[string]func(*api.View) bool{
	"/orders": buysInBulk,
	"/shop":   func(v *api.View) bool { return v.State.Shop.Items.Len()+v.State.Shop.Bookings.Len() > 0 },
	"/shifts": func(v *api.View) bool { return v.State.Shifts.Shifts.Len() > 0 },

	"/rounds": func(v *api.View) bool { return v.State.Funds.Rounds.Len() > 0 },

	"/top-up":       hasBank,
	"/owed":         func(v *api.View) bool { return v.State.Orders.Debts.Len() > 0 },
	"/bills":        func(v *api.View) bool { return v.State.Funds.Bills.Len() > 0 },
	"/money/levies": chargesLevies,
	"/shares":       func(v *api.View) bool { return v.State.Books.Classes.Len() > 0 },
	"/dividends":    func(v *api.View) bool { return v.State.Books.Dividends.Len() > 0 },
	"/hours":        func(v *api.View) bool { return v.State.Hours.Entries.Len() > 0 },

	"/agreement": func(v *api.View) bool { return v.Me.Status == member.StatusAssociate },
	"/boards":    func(v *api.View) bool { return v.State.People.Boards.Len() > 0 },
	"/classes":   hasClasses,
	"/probation": hasClasses,

	"/storefront": func(v *api.View) bool { _, open := v.State.Sales.Storefront(); return open },

	kit.SetupPath: func(v *api.View) bool { return v.State.People.IsOfficer(v.Me) },
}

func buysInBulk(v *api.View) bool { return v.State.Orders.Suppliers.Len() > 0 }
func hasBank(v *api.View) bool    { return len(v.TopUpUnits()) > 0 }
func hasClasses(v *api.View) bool { return v.State.People.Classes.Len() > 0 }

func chargesLevies(v *api.View) bool {
	return v.State.Ledger.Levies.Len() > 0 || v.State.People.ClassOf(v.Me.ID).Dues > 0
}
