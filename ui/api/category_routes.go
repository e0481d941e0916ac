package api

import (
	"coop/node/service/accounts"
	"coop/node/service/banking"
)

// The routes for categories, entries and corrections.
var (
	CategoriesRoute = query(listCategories, Route[Nothing, CategoriesResponse]{
		Path: "categories",
		Does: "list the categories of the books",
	})
	BookEntriesRoute = query(listBookEntries, Route[BookEntriesRequest, BookEntriesResponse]{
		Path: "entries", Guests: true, Screen: screenBookEntries,
		Does: "list the entries between categories and recent corrections, or search all entries",
	})
	BookEntryRoute = query(getBookEntry, Route[IDRequest, BookEntryResponse]{
		Path: "entry", Guests: true, Screen: screenBookEntry,
		Does: "get an entry of the books with its categories, receipts and corrections",
	})
)

// categoryCommands lists the commands for categories, entries and corrections.
var categoryCommands = []CommandSpec{
	declareCommand[accounts.AddCategory]("add-category", "add a category to the books, as a treasurer"),
	declareCommand[accounts.EditCategory]("edit-category", "rename, number or hide a category, as a treasurer"),
	declareCommand[banking.AddBookEntry]("add-book-entry", "sign an entry between two categories, as a treasurer"),
	declareCommand[banking.CorrectBookEntry]("correct-book-entry", "sign a change to a booked entry, as a treasurer"),
	declareCommand[banking.ReverseBookEntry]("reverse-book-entry", "sign the reversal of an entry, as a treasurer"),
	declareCommand[banking.ReviewBookEntry]("review-book-entry",
		"confirm or discard a correction or an entry between categories"),
	declareCommand[banking.AnswerEntryCorrection]("answer-entry-correction",
		"accept or object to a correction that debits the user"),
}
