package booksapi

import (
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/ui/api"
)

// The routes for categories, entries and corrections.
var (
	CategoriesRoute = api.DeclareQuery(listCategories, api.Route[api.Nothing, CategoriesResponse]{
		Path: "categories",
		Does: "list the categories of the books",
	})
	BookEntriesRoute = api.DeclareQuery(listBookEntries, api.Route[BookEntriesRequest, BookEntriesResponse]{
		Path: "entries", Guests: true, Screen: screenBookEntries,
		Does: "list the entries between categories and recent corrections, or search all entries",
	})
	BookEntryRoute = api.DeclareQuery(getBookEntry, api.Route[api.IDRequest, BookEntryResponse]{
		Path: "entry", Guests: true, Screen: screenBookEntry,
		Does: "get an entry of the books with its categories, receipts and corrections",
	})
)

// categoryCommands lists the commands for categories, entries and corrections.
var categoryCommands = []api.CommandSpec{
	api.DeclareCommand[accounts.AddCategory]("add-category", "add a category to the books, as a treasurer"),
	api.DeclareCommand[accounts.EditCategory]("edit-category", "rename, number or hide a category, as a treasurer"),
	api.DeclareCommand[banking.AddBookEntry]("add-book-entry", "sign an entry between two categories, as a treasurer"),
	api.DeclareCommand[banking.CorrectBookEntry]("correct-book-entry",
		"sign a change to a booked entry, as a treasurer"),
	api.DeclareCommand[banking.ReverseBookEntry]("reverse-book-entry", "sign the reversal of an entry, as a treasurer"),
	api.DeclareCommand[banking.ReviewBookEntry]("review-book-entry",
		"confirm or discard a correction or an entry between categories"),
	api.DeclareCommand[banking.AnswerEntryCorrection]("answer-entry-correction",
		"accept or object to a correction that debits the user"),
}
