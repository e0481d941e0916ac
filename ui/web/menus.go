package web

import (
	"coop/crdt/member"
	"coop/ui/api"
)

// pagesInUse keeps menus short. A page that is named here is in its menu only while its condition holds, or while it
// is open. More and the search always lead to it.
var pagesInUse = map[string]func(*api.View) bool{
	"/orders": buysInBulk,
	"/shop":   func(v *api.View) bool { return v.State.Shop.Items.Len()+v.State.Shop.Bookings.Len() > 0 },
	"/shifts": func(v *api.View) bool { return v.State.Shifts.Shifts.Len() > 0 },

	"/proxy":    func(v *api.View) bool { return v.State.Proposals.Grants.Len() > 0 },
	"/outcomes": seldomUsed,
	"/rounds":   func(v *api.View) bool { return v.State.Funds.Rounds.Len() > 0 },

	"/top-up":        hasBank,
	"/owed":          func(v *api.View) bool { return v.State.Orders.Debts.Len() > 0 },
	"/expenses":      func(v *api.View) bool { return v.State.Funds.Claims.Len() > 0 },
	"/bills":         func(v *api.View) bool { return v.State.Funds.Bills.Len() > 0 },
	"/money/levies":  func(v *api.View) bool { return v.State.Ledger.Levies.Len() > 0 },
	"/shares":        func(v *api.View) bool { return v.State.Books.Classes.Len() > 0 },
	"/dividends":     func(v *api.View) bool { return v.State.Books.Dividends.Len() > 0 },
	"/hours":         func(v *api.View) bool { return v.State.Hours.Entries.Len() > 0 },
	"/payments/code": seldomUsed,

	"/agreement":      func(v *api.View) bool { return v.Me.Status == member.StatusAssociate },
	"/helpers":        func(v *api.View) bool { return v.State.People.Helped.Len() > 0 },
	"/boards":         func(v *api.View) bool { return v.State.People.Boards.Len() > 0 },
	"/classes":        hasClasses,
	"/probation":      hasClasses,
	"/people/details": seldomUsed,

	"/storefront": func(v *api.View) bool { _, open := v.State.Sales.Storefront(); return open },

	"/entries": seldomUsed, "/books/categories": seldomUsed, "/books/funds": seldomUsed, "/books/costs": seldomUsed,
	"/books/leavers": seldomUsed, "/books/report": seldomUsed, "/books/periods": seldomUsed, "/books/year": seldomUsed,
	"/books/opening": seldomUsed, "/books/move-in": seldomUsed, "/offers/import": seldomUsed,
	"/manage/menus": seldomUsed,
}

func seldomUsed(*api.View) bool   { return false }
func buysInBulk(v *api.View) bool { return v.State.Orders.Suppliers.Len() > 0 }
func hasBank(v *api.View) bool    { return len(v.TopUpUnits()) > 0 }
func hasClasses(v *api.View) bool { return v.State.People.Classes.Len() > 0 }
