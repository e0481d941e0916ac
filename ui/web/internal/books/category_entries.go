package books

import (
	"cmp"
	"html/template"
	"strings"

	"coop/crdt/rules/ledger"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// postedPurpose reads the fields of the template "purpose-fields".
func postedPurpose(v *kit.Visit) wish.EntryPurpose {
	return wish.EntryPurpose{
		Categories: postedCategories(v), Shares: v.Typed("shares"), Returned: v.Typed("returned") != "",
		Attached: postedAttached(v),
	}
}

// bookEntriesPage lists recent corrections and the entries between categories, or the results of a search.
type bookEntriesPage struct {
	api.BookEntriesA
	Search, Today string
	Chart         []api.Category
	Units         []string
	Unit          string    // the likeliest of them
	Funds         []api.Who // those that an entry can name, besides the treasury
}

func showBookEntries(v *api.View, r *kit.Visit) (_ kit.Page, err error) {
	d := bookEntriesPage{
		Search: r.Query("q"), Today: r.Today(), Chart: v.Categories(), Units: desk.Units(v.State),
	}
	if accounts := desk.BankAccounts(v.State); len(accounts) > 0 {
		d.Unit = accounts[0].Unit
	}
	d.Funds = ownersOfKind(v, ledger.OwnerFund)
	q := api.BookEntriesQ{Search: d.Search, Page: api.Page{After: r.Query("after")}}
	d.BookEntriesA, err = api.BookEntriesR.Answer(v, q)
	return kit.Page{Template: "category-entries", Title: "Entries and corrections", Data: d}, err
}

func addBookEntry(v *kit.Visit) (string, error) {
	return v.SignAndOpen(entriesPath+"/", wish.AddBookEntry{
		Amount: v.Typed("amount"), Unit: v.Typed("unit"), From: v.Typed("from"), To: v.Typed("to"), Day: v.Typed("day"),
		Fund: v.Typed("fund"), Attached: postedAttached(v),
	})
}

// bookEntryPage shows one entry with its receipts and corrections.
type bookEntryPage struct {
	bankBase
	Entry api.BookEntryA
	Note  string // what the bank's statement says, if this computer imported it
}

// IsLine reports whether the entry belongs to a bank account or a cash box.
func (d bookEntryPage) IsLine() bool { return d.Entry.Kind != "payment" && d.Entry.Kind != "journal" }

// Assignment returns the field that says what the line is for.
func (d bookEntryPage) Assignment(c categoryChoice) purposeChoice {
	return d.PurposeChoice(c, *d.Entry.Account, d.Entry.Unit, d.Entry.Amount)
}

func showBookEntry(v *api.View, r *kit.Visit) (_ kit.Page, err error) {
	var d bookEntryPage
	if d.bankBase, err = newBankBase(v, r); err != nil {
		return kit.Page{}, err
	}
	d.Entry, err = api.BookEntryR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d.BankNotesA = d.notesFor(d.Entry.ID)
	if d.Entry.MayCorrect && d.Entry.Kind == "line" {
		d.Debts = v.DebtChoices(d.Entry.Other.ID, d.Entry.Unit)
		d.OfMember = isMembersMoney(v, *d.Entry.Other)
	}
	d.Note, d.MayReturn = d.Notes[d.Entry.ID.String()], strings.HasPrefix(d.Entry.Amount, "-")
	return kit.Page{Template: "category-entry", Title: "Entry in the books", Data: d}, err
}

func correctBookEntry(v *kit.Visit) (string, error) {
	w := wish.CorrectBookEntry{Entry: v.PathValue("id"), Other: postedOther(v), EntryPurpose: postedPurpose(v)}
	return signCorrection(v, w, "")
}

func reverseBookEntry(v *kit.Visit) (string, error) {
	return signCorrection(v, wish.ReverseBookEntry{Entry: v.PathValue("id"), Reason: v.Typed("reason")}, "")
}

func replaceOpening(v *kit.Visit) (string, error) {
	w := wish.EnterBankLine{
		Account: v.Typed("account"), Amount: v.Typed("amount"), Out: v.Typed("overdrawn") != "", Day: v.Typed("day"),
		Opening: true,
	}
	return signCorrection(v, w, bankAccountPath(w.Account))
}

func signCorrection(v *kit.Visit, w wish.Wish, next string) (string, error) {
	return v.SignAndConfirm(w, v.Say("Correction saved. A second person must confirm it."), next)
}

func reviewBookEntry(v *kit.Visit) (string, error) {
	return v.Sign(wish.ReviewBookEntry{ID: v.Typed("id"), Discard: v.Typed("do") == "discard"})
}

func answerEntryCorrection(v *kit.Visit) (string, error) {
	return v.Sign(wish.AnswerEntryCorrection{ID: v.Typed("id"), Object: v.Typed("do") == "object"})
}

// entryCorrection is a correction on a [bookEntryPage].
type entryCorrection struct {
	api.EntryCorrection
	names bankBase
}

// Correction returns the data for the template of one correction.
func (d bookEntryPage) Correction(c api.EntryCorrection) entryCorrection {
	return entryCorrection{c, d.bankBase}
}

// entrySide is an entry before or after a correction.
type entrySide struct {
	api.EntrySide
	Account template.HTML // the name of its counter-account, if it has one
}

// Side returns the data for the template of one side.
func (c entryCorrection) Side(side api.EntrySide) entrySide {
	if side.Other == nil && side.PayoutTo == nil {
		return entrySide{EntrySide: side}
	}
	return entrySide{side, c.names.Other(*cmp.Or(side.Other, side.PayoutTo), side.PayoutTo)}
}
