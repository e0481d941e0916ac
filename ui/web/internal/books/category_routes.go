package books

import (
	"coop/crdt/rules/menu"
	"coop/node/service/banking"
	"coop/node/view"
	"coop/ui/web/internal/kit"
)

// Paths of the pages for categories and entries.
const (
	categoriesPath = "/books/categories"
	entriesPath    = "/entries"
)

// categorySubject has the pages for categories, entries and their corrections.
var categorySubject = kit.Subject{
	Name: "category",
	Routes: []kit.Route{
		{Path: categoriesPath, Show: showCategories, Actions: kit.Actions{"add": addCategory}},
		{Path: categoriesPath + "/{id}", Show: showCategory, Actions: kit.Actions{"save": editCategory}},
		{Path: entriesPath, Show: showBookEntries, Actions: kit.Actions{"enter": addBookEntry}},
		{Path: entriesPath + "/{id}", Show: showBookEntry, Actions: kit.Actions{
			"correct": correctBookEntry, "reverse": reverseBookEntry, "replace": replaceOpening,
			"confirm": reviewBookEntry, "discard": reviewBookEntry,
			"accept": answerEntryCorrection, "object": answerEntryCorrection,
		}},
	},
	Tab:   kit.ManageTab,
	Items: map[string]kit.ItemPages{"entry": {Path: entriesPath + "/", Icon: "receipt"}},
	ErrorFields: kit.ErrorFields{
		"amount": {"part-*"}, "attachment/long-description": {"description", "reason"},
		"bank/before-opening": {"day"}, "bank/opening-late": {"day"}, "bank/no-top-up": {"returned"},
		"bank/no-fee":            {"returned"},
		"bank/pays-invoice":      {"category"},
		"bank/takes-no-category": {"category"}, "bank/whose-shares": {"other"}, "category/kind": {"kind"},
		"category/name": {"name"}, "category/name-taken": {"name"}, "category/number": {"number"},
		"category/number-taken": {"number"}, "category/other-kind": {"kind"},
		"category/part-amount": {"part-*", "part-1"}, "category/parts-differ": {"part-*", "part-1"},
		"category/twice": {"category"}, "category/unknown": {"category", "from", "to"},
		"category/which-amount": {"part-1"}, "entry/own-benefit": {"other"}, "entry/same-category": {"to"},
		"share/not-whole": {"shares"},
	},
	Parts: map[string]menu.Part{entriesPath: menu.Books, categoriesPath: menu.Books},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{
			{Menu: kit.ManageTab, Path: entriesPath, Label: f.Say("Entries and corrections")},
			{Menu: kit.ManageTab, Path: categoriesPath, Label: f.Say("Categories")},
		}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		style := kit.TaskStyle{
			Tab: kit.ManageTab, Heading: f.Say("Entries and corrections"), Action: f.Say("View details"),
		}
		debit := style
		debit.Tab = kit.MoneyMenu
		debit.Heading = f.Say("Your balance")
		return map[view.TaskKind]kit.TaskStyle{banking.TaskAnswerCorrection: debit, banking.TaskConfirmEntry: style}
	},
}
