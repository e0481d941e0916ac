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
func postedPurpose(r *kit.Request) banking.EntryPurpose {
	return banking.EntryPurpose{
		Categories: postedCategories(r), Shares: r.Typed("shares"), Returned: r.Typed("returned") != "",
		Attached: postedAttached(r),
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

func addBookEntry(r *kit.Request) (string, error) {
	return r.SignAndOpen(entriesPath+"/", banking.AddBookEntry{
		Amount: r.Typed("amount"), Unit: r.Typed("unit"), From: r.Typed("from"), To: r.Typed("to"), Day: r.Typed("day"),
		Fund: r.Typed("fund"), Attached: postedAttached(r),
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
	return d.PurposeChoice(c, *d.Entry.Account, d.Entry.Unit, d.Entry.Amount, d.Note)
}

func showBookEntry(pr *api.Presenter, r *kit.Request) (_ kit.Page, err error) {
	var d bookEntryPage
	if d.bankBase, err = newBankForm(pr, r); err != nil {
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

func correctBookEntry(r *kit.Request) (string, error) {
	cmd := banking.CorrectBookEntry{Entry: r.PathValue("id"), Other: postedOther(r), EntryPurpose: postedPurpose(r)}
	return signCorrection(r, cmd, "")
}

func reverseBookEntry(r *kit.Request) (string, error) {
	return signCorrection(r, banking.ReverseBookEntry{Entry: r.PathValue("id"), Reason: r.Typed("reason")}, "")
}

func replaceOpening(r *kit.Request) (string, error) {
	cmd := banking.EnterBankLine{
		Account: r.Typed("account"), Amount: r.Typed("amount"), Out: r.Typed("overdrawn") != "", Day: r.Typed("day"),
		Opening: true,
	}
	return signCorrection(r, cmd, bankAccountPath(cmd.Account))
}

func signCorrection(r *kit.Request, cmd command.Command, next string) (string, error) {
	return r.SignAndConfirm(cmd, r.Say("Correction saved. A second person must confirm it."), next)
}

func reviewBookEntry(r *kit.Request) (string, error) {
	return r.Sign(banking.ReviewBookEntry{ID: r.Typed("id"), Discard: r.Typed("do") == "discard"})
}

func answerEntryCorrection(r *kit.Request) (string, error) {
	return r.Sign(banking.AnswerEntryCorrection{ID: r.Typed("id"), Object: r.Typed("do") == "object"})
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
