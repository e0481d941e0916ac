package web

import (
	"strings"

	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// postedPurpose reads the fields of the template "purpose-fields".
func (v *visit) postedPurpose() wish.EntryPurpose {
	return wish.EntryPurpose{
		Categories: v.postedCategories(), Shares: v.typed("shares"), Returned: v.typed("returned") != "",
		Attached: v.postedAttached(),
	}
}

// bookEntriesPage lists recent corrections and the entries between categories, or the results of a search.
type bookEntriesPage struct {
	api.BookEntriesA
	Search, Today string
	Chart         []api.Category
	Units         []string
	Unit          string // the likeliest of them
}

func showBookEntries(v *api.View, r *visit) (_ pageResult, err error) {
	d := bookEntriesPage{
		Search: r.query("q"), Today: r.today(), Chart: v.Categories(), Units: desk.Units(v.State),
	}
	if accounts := desk.BankAccounts(v.State); len(accounts) > 0 {
		d.Unit = accounts[0].Unit
	}
	q := api.BookEntriesQ{Search: d.Search, Page: api.Page{After: r.query("after")}}
	d.BookEntriesA, err = api.BookEntriesR.Answer(v, q)
	return pageResult{file: "category-entries", title: "Entries and corrections", data: d}, err
}

func addBookEntry(v *visit) (string, error) {
	return v.signAndOpen(entriesPath+"/", wish.AddBookEntry{
		Amount: v.typed("amount"), Unit: v.typed("unit"), From: v.typed("from"), To: v.typed("to"), Day: v.typed("day"),
		Attached: v.postedAttached(),
	})
}

// bookEntryPage shows one entry with its receipts and corrections.
type bookEntryPage struct {
	bankBase
	Entry api.BookEntryA
	Note  string // what the bank's statement says, if this computer imported it
}

// IsLine reports whether the entry belongs to a bank account or a cash box.
func (d bookEntryPage) IsLine() bool { return d.Entry.Kind == "line" || d.Entry.Kind == "opening" }

func showBookEntry(v *api.View, r *visit) (_ pageResult, err error) {
	var d bookEntryPage
	if d.bankBase, err = newBankBase(v, r); err != nil {
		return pageResult{}, err
	}
	d.Entry, err = api.BookEntryR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d.Note, d.MayReturn = d.Notes[d.Entry.ID.String()], strings.HasPrefix(d.Entry.Amount, "-")
	return pageResult{file: "category-entry", title: "Entry in the books", data: d}, err
}

func correctBookEntry(v *visit) (string, error) {
	w := wish.CorrectBookEntry{Entry: v.PathValue("id"), Other: v.typed("other"), EntryPurpose: v.postedPurpose()}
	return v.signCorrection(w, "")
}

func reverseBookEntry(v *visit) (string, error) {
	return v.signCorrection(wish.ReverseBookEntry{Entry: v.PathValue("id"), Reason: v.typed("reason")}, "")
}

func replaceOpening(v *visit) (string, error) {
	w := wish.EnterBankLine{
		Account: v.typed("account"), Amount: v.typed("amount"), Out: v.typed("overdrawn") != "", Day: v.typed("day"),
		Opening: true,
	}
	return v.signCorrection(w, bankAccountPath(w.Account))
}

func (v *visit) signCorrection(w wish.Wish, next string) (string, error) {
	return v.signAndConfirm(w, v.say("Correction saved. A second person must confirm it."), next)
}

func reviewBookEntry(v *visit) (string, error) {
	return v.sign(wish.ReviewBookEntry{ID: v.typed("id"), Discard: v.typed("do") == "discard"})
}

func answerEntryCorrection(v *visit) (string, error) {
	return v.sign(wish.AnswerEntryCorrection{ID: v.typed("id"), Object: v.typed("do") == "object"})
}
