package web

import (
	"coop/crdt/menu"
	"coop/node/desk"
)

// Paths of the pages for categories and entries.
const (
	categoriesPath = "/books/categories"
	entriesPath    = "/entries"
)

// categorySection has the pages for categories, entries and their corrections.
var categorySection = section{
	routes: []page{
		{categoriesPath, showCategories, actions{"add": addCategory}},
		{categoriesPath + "/{id}", showCategory, actions{"save": editCategory}},
		{entriesPath, showBookEntries, actions{"enter": addBookEntry}},
		{entriesPath + "/{id}", showBookEntry, actions{
			"correct": correctBookEntry, "reverse": reverseBookEntry, "replace": replaceOpening,
			"confirm": reviewBookEntry, "discard": reviewBookEntry,
			"accept": answerEntryCorrection, "object": answerEntryCorrection,
		}},
	},
	tab:      manageTab,
	subjects: map[string]subject{"entry": {entriesPath + "/", "receipt"}},
	errorFields: errorFields{
		"amount": {"part-*"}, "attachment/long-description": {"description", "reason"},
		"bank/before-opening": {"day"}, "bank/opening-late": {"day"}, "bank/no-top-up": {"returned"},
		"bank/pays-invoice":      {"category"},
		"bank/takes-no-category": {"category"}, "bank/whose-shares": {"other"}, "category/kind": {"kind"},
		"category/name": {"name"}, "category/name-taken": {"name"}, "category/number": {"number"},
		"category/number-taken": {"number"}, "category/other-kind": {"kind"},
		"category/part-amount": {"part-*", "part-1"}, "category/parts-differ": {"part-*", "part-1"},
		"category/twice": {"category"}, "category/unknown": {"category", "from", "to"},
		"category/which-amount": {"part-1"}, "entry/own-benefit": {"other"}, "entry/same-category": {"to"},
		"share/not-whole": {"shares"},
	},
	parts: map[string]menu.Part{entriesPath: menu.Books, categoriesPath: menu.Books},
	links: func(f frame) []menuLink {
		return []menuLink{
			{booksMenu, entriesPath, f.say("Entries and corrections")},
			{booksMenu, categoriesPath, f.say("Categories")},
		}
	},
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		style := taskStyle{tab: manageTab, heading: f.say("Entries and corrections"), action: f.say("View details")}
		debit := style
		debit.tab = moneyMenu
		debit.heading = f.say("Your balance")
		return map[desk.TaskKind]taskStyle{desk.TaskAnswerCorrection: debit, desk.TaskConfirmEntry: style}
	},
}
