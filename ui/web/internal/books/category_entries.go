package books

import (
	"cmp"
	"html/template"
	"strings"

	"coop/crdt/rules/ledger"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// postedPurpose reads the fields of the template "purpose-fields".
func postedPurpose(v *kit.Request) banking.EntryPurpose {
	return banking.EntryPurpose{
		Categories: postedCategories(v), Shares: v.Typed("shares"), Returned: v.Typed("returned") != "",
		Attached: postedAttached(v),
	}
}

// bookEntriesPage lists recent corrections and the entries between categories, or the results of a search.
type bookEntriesPage struct {
	booksapi.BookEntriesResponse
	Search, Today string
	Chart         []booksapi.Category
	Units         []string
	Unit          string    // the likeliest of them
	Funds         []api.Who // those that an entry can name, besides the treasury
}

func showBookEntries(pr *api.Presenter, r *kit.Request) (_ kit.Page, err error) {
	d := bookEntriesPage{
		Search: r.Query("q"), Today: r.Today(), Chart: booksapi.Categories(pr), Units: view.Units(pr.State),
	}
	if accounts := accounts.BankAccounts(pr.State); len(accounts) > 0 {
		d.Unit = accounts[0].Unit
	}
	d.Funds = ownersOfKind(pr, ledger.OwnerFund)
	q := booksapi.BookEntriesRequest{Search: d.Search, Page: api.Page{After: r.Query("after")}}
	d.BookEntriesResponse, err = booksapi.BookEntriesRoute.Answer(pr, q)
	return kit.Page{Template: "category-entries", Title: "Entries and corrections", Data: d}, err
}

func addBookEntry(v *kit.Request) (string, error) {
	return v.SignAndOpen(entriesPath+"/", banking.AddBookEntry{
		Amount: v.Typed("amount"), Unit: v.Typed("unit"), From: v.Typed("from"), To: v.Typed("to"), Day: v.Typed("day"),
		Fund: v.Typed("fund"), Attached: postedAttached(v),
	})
}

// bookEntryPage shows one entry with its receipts and corrections.
type bookEntryPage struct {
	bankBase
	Entry booksapi.BookEntryResponse
	Note  string // what the bank's statement says, if this computer imported it
}

// IsLine reports whether the entry belongs to a bank account or a cash box.
func (d bookEntryPage) IsLine() bool { return d.Entry.Kind != "payment" && d.Entry.Kind != "journal" }

// Assignment returns the field that says what the line is for.
func (d bookEntryPage) Assignment(c categoryChoice) purposeChoice {
	return d.PurposeChoice(c, *d.Entry.Account, d.Entry.Unit, d.Entry.Amount)
}

func showBookEntry(pr *api.Presenter, r *kit.Request) (_ kit.Page, err error) {
	var d bookEntryPage
	if d.bankBase, err = newBankBase(pr, r); err != nil {
		return kit.Page{}, err
	}
	d.Entry, err = booksapi.BookEntryRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	d.BankNotesResponse = d.notesFor(d.Entry.ID)
	if d.Entry.MayCorrect && d.Entry.Kind == "line" {
		d.Debts = booksapi.DebtChoices(pr, d.Entry.Other.ID, d.Entry.Unit)
		d.OfMember = isMembersMoney(pr, *d.Entry.Other)
	}
	d.Note, d.MayReturn = d.Notes[d.Entry.ID.String()], strings.HasPrefix(d.Entry.Amount, "-")
	return kit.Page{Template: "category-entry", Title: "Entry in the books", Data: d}, err
}

func correctBookEntry(v *kit.Request) (string, error) {
	cmd := banking.CorrectBookEntry{Entry: v.PathValue("id"), Other: postedOther(v), EntryPurpose: postedPurpose(v)}
	return signCorrection(v, cmd, "")
}

func reverseBookEntry(v *kit.Request) (string, error) {
	return signCorrection(v, banking.ReverseBookEntry{Entry: v.PathValue("id"), Reason: v.Typed("reason")}, "")
}

func replaceOpening(v *kit.Request) (string, error) {
	cmd := banking.EnterBankLine{
		Account: v.Typed("account"), Amount: v.Typed("amount"), Out: v.Typed("overdrawn") != "", Day: v.Typed("day"),
		Opening: true,
	}
	return signCorrection(v, cmd, bankAccountPath(cmd.Account))
}

func signCorrection(v *kit.Request, cmd command.Command, next string) (string, error) {
	return v.SignAndConfirm(cmd, v.Say("Correction saved. A second person must confirm it."), next)
}

func reviewBookEntry(v *kit.Request) (string, error) {
	return v.Sign(banking.ReviewBookEntry{ID: v.Typed("id"), Discard: v.Typed("do") == "discard"})
}

func answerEntryCorrection(v *kit.Request) (string, error) {
	return v.Sign(banking.AnswerEntryCorrection{ID: v.Typed("id"), Object: v.Typed("do") == "object"})
}

// entryCorrection is a correction on a [bookEntryPage].
type entryCorrection struct {
	booksapi.EntryCorrection
	names bankBase
}

// Correction returns the data for the template of one correction.
func (d bookEntryPage) Correction(c booksapi.EntryCorrection) entryCorrection {
	return entryCorrection{c, d.bankBase}
}

// entrySide is an entry before or after a correction.
type entrySide struct {
	booksapi.EntrySide
	Account template.HTML // the name of its counter-account, if it has one
}

// Side returns the data for the template of one side.
func (c entryCorrection) Side(side booksapi.EntrySide) entrySide {
	if side.Other == nil && side.PayoutTo == nil {
		return entrySide{EntrySide: side}
	}
	return entrySide{side, c.names.Other(*cmp.Or(side.Other, side.PayoutTo), side.PayoutTo)}
}
