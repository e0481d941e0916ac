package books

import (
	"coop/crdt/rules/menu"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/web/internal/kit"
)

const (
	yearsPath   = "/books/year"
	openingPath = "/books/opening"
)

// yearSubject declares the pages for financial years.
var yearSubject = kit.Subject{
	Name: "year",
	Routes: []kit.Route{
		{Path: yearsPath, Show: showYear},
		{Path: yearsPath + "/{id}", Show: showYear, Actions: kit.Actions{
			"sign": signYear, "withdraw": kit.SignForm[years.WithdrawYearSignature]("year"),
		}},
		{Path: openingPath, Show: showOpening, Actions: kit.Actions{
			"read": readOpeningFile, "edit": editOpening, "look": reviewOpening, "propose": proposeOpening,
		}},
	},
	Tab:   kit.ManageTab,
	Items: map[string]kit.ItemPages{"year": {Path: yearsPath + "/"}},
	ErrorFields: kit.ErrorFields{
		"year/incomplete": {"incomplete"}, "year/unknown": {"year"}, "year/time-zone": {"value", "zone"},
		"year/above-surplus": {"amount"}, "opening/which-day": {"day"}, "opening/audited": {"day"},
		"opening/other-day": {"day"},
		"table":             {"file"}, "import/row": {"file"}, "opening/columns": {"file"},
		"opening/unknown": {"name-*"}, "opening/shares": {"shares-*"}, "amount": {"amount-*"},
	},
	StreamedFields: map[string]string{openingPath: "file"},
	Parts:          map[string]menu.Part{yearsPath: menu.Books, openingPath: menu.Books},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{
			{Menu: kit.ManageTab, Path: yearsPath, Label: f.Say("Year end")},
			{Menu: kit.ManageTab, Path: openingPath, Label: f.Say("Opening balance sheet")},
		}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		style := kit.TaskStyle{Tab: kit.ManageTab, Heading: f.Say("Year end"), Action: f.Say("Review the accounts")}
		return map[view.TaskKind]kit.TaskStyle{years.TaskSignYear: style, years.TaskAdoptYear: style}
	},
}
