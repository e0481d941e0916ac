package web

import (
	"coop/crdt/member"
	"coop/node/desk"
)

// pagesInUse keeps menus short. A page that is named here is in its menu only while its condition holds, or while it
// is open. More and the search always lead to it.
var pagesInUse = map[string]func(*desk.Desk) bool{
	"/orders": buysInBulk,
	"/shop":   func(d *desk.Desk) bool { return d.State.Shop.Items.Len()+d.State.Shop.Bookings.Len() > 0 },
	"/shifts": func(d *desk.Desk) bool { return d.State.Shifts.Shifts.Len() > 0 },

	"/proxy":    func(d *desk.Desk) bool { return d.State.Proposals.Grants.Len() > 0 },
	"/outcomes": seldomUsed,
	"/rounds":   func(d *desk.Desk) bool { return d.State.Funds.Rounds.Len() > 0 },

	"/top-up":        hasBank,
	"/owed":          func(d *desk.Desk) bool { return d.State.Orders.Debts.Len() > 0 },
	"/expenses":      func(d *desk.Desk) bool { return d.State.Funds.Claims.Len() > 0 },
	"/bills":         func(d *desk.Desk) bool { return d.State.Funds.Bills.Len() > 0 },
	"/money/levies":  func(d *desk.Desk) bool { return d.State.Ledger.Levies.Len() > 0 },
	"/shares":        func(d *desk.Desk) bool { return d.State.Books.Classes.Len() > 0 },
	"/dividends":     func(d *desk.Desk) bool { return d.State.Books.Dividends.Len() > 0 },
	"/hours":         func(d *desk.Desk) bool { return d.State.Hours.Entries.Len() > 0 },
	"/payments/code": seldomUsed,

	"/agreement":      func(d *desk.Desk) bool { return d.Me.Status == member.StatusAssociate },
	"/helpers":        func(d *desk.Desk) bool { return d.State.People.Helped.Len() > 0 },
	"/boards":         func(d *desk.Desk) bool { return d.State.People.Boards.Len() > 0 },
	"/classes":        hasClasses,
	"/probation":      hasClasses,
	"/people/details": seldomUsed,

	"/storefront": func(d *desk.Desk) bool { _, open := d.State.Sales.Storefront(); return open },

	"/entries": seldomUsed, "/books/categories": seldomUsed, "/books/funds": seldomUsed, "/books/costs": seldomUsed,
	"/books/leavers": seldomUsed, "/books/report": seldomUsed, "/books/periods": seldomUsed, "/books/year": seldomUsed,
	"/books/opening": seldomUsed, "/books/move-in": seldomUsed, "/offers/import": seldomUsed,
	"/manage/menus": seldomUsed,
}

func seldomUsed(*desk.Desk) bool   { return false }
func buysInBulk(d *desk.Desk) bool { return d.State.Orders.Suppliers.Len() > 0 }
func hasBank(d *desk.Desk) bool    { return len(d.TopUpUnits()) > 0 }
func hasClasses(d *desk.Desk) bool { return d.State.People.Classes.Len() > 0 }
