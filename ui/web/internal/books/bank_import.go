package books

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	bankfile "coop/node/format/statement"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// statementUpload is a statement file between the steps of an import.
type statementUpload struct {
	Packed  string // the file, compressed for a hidden field
	Choices string // see readingChoices
	Format  string
	booksapi.BankReading
	Preview *booksapi.BankImportResponse // nil if the file cannot be imported as it is
}

// bankImportPage is the form for uploading a statement, and then its preview.
type bankImportPage struct {
	bankBase
	statementUpload
	Check   []booksapi.BankLine // the lines that need a decision
	Matched []booksapi.BankLine // the other lines that the import signs
	Skipped []booksapi.BankLine // the lines that are not in the books, and that the import cannot add
	More    int                 // number of imported lines that are not shown
}

func showBankImport(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d bankImportPage
	d.bankBase, err = newBankForm(pr, r)
	d.statementUpload, _ = r.Result.(statementUpload)
	if d.Preview != nil {
		for _, l := range d.Preview.Lines {
			list := &d.Matched
			switch {
			case l.Status == "skipped" || (l.Status == "closed" && l.Doubt == nil && l.Resembles == ""):
				list = &d.Skipped
			case l.Resembles != "" || l.Reversed || l.Doubt != nil:
				list = &d.Check
			case l.Status == "known":
				continue
			case l.Match == "" || l.Match == "choice" || l.Guess || l.Status == "conflicting" || l.Status == "waiting":
				list = &d.Check
			}
			if len(*list) < maxBankRows {
				*list = append(*list, l)
			} else if list != &d.Skipped {
				d.More++
			}
		}
	}
	return kit.Page{Template: "bank-import", Title: "Import a statement", Data: d, Style: "bank-import"}, err
}

// statementRequest returns the import that a form describes.
func statementRequest(r *kit.Request) (q booksapi.BankImportRequest, err error) {
	q = booksapi.BankImportRequest{
		Account: r.Typed("account"), Number: r.Typed("number"), Forget: r.Typed("forget") != "",
	}
	q.Confirmed = true // the preview shows what a confirmation allows, and checkConfirmed requires it
	q.Layout = bankfile.Layout{Columns: map[string]string{}, Words: map[string]string{}, Dates: r.Typed("dates"),
		Decimal: r.Typed("decimals"), Signs: r.Typed("signs"), Sheet: r.PostForm.Get("sheet"),
		Encoding: r.Typed("encoding")}
	first := !r.PostForm.Has("described") // only a preview has the fields for names and categories
	q.Names, q.Texts = first || r.Typed("names") != "", r.Typed("texts") != ""
	q.Categories = map[string]string{}
	q.MatchCategories = first
	q.GuessMembers = true
	for _, f := range r.PostedFields() {
		kind, about, _ := strings.Cut(f.Name, "-")
		value := strings.TrimSpace(f.Value)
		switch line, err := strconv.Atoi(about); {
		case value == "":
		case kind == "column":
			q.Layout.Columns[about] = value
		case kind == "word":
			word, _ := hex.DecodeString(about) // a damaged name explains no word, which is then asked about again
			q.Layout.Words[string(word)] = value
		case kind == "means":
			word, _ := hex.DecodeString(about)
			q.Categories[string(word)] = value
		case err == nil && kind != "guessed":
			q.Assign = append(q.Assign, postedChoice(r, line))
		}
	}
	q.File, err = shared.PostedImportFile(r, func(head []byte) (int64, error) {
		return bankfile.MaxBytes, bankfile.TooLarge(head)
	})
	q.LimitMemory(r.Context())
	return q, err
}

// readingChoices describes the choices on which the lines of a preview and their numbers depend.
func readingChoices(q booksapi.BankImportRequest) string {
	return fmt.Sprint(q.Layout, q.Account, q.Number, q.Forget)
}

// dropStaleChoices removes what the form says about lines if the file is now read differently, and reports that.
// Their numbers may mean other lines now.
func dropStaleChoices(r *kit.Request, q *booksapi.BankImportRequest) bool {
	if shown := r.Typed("reading"); shown == "" || shown == readingChoices(*q) {
		return false
	}
	q.Assign = nil
	maps.DeleteFunc(r.PostForm, func(name string, _ []string) bool {
		kind, _, numbered := strings.Cut(name, "-")
		return numbered && kind != "column" && kind != "word" && kind != "means"
	})
	return true
}

// postedChoice returns what the form says about a line. A typed account overrides one that is ticked as correct.
func postedChoice(r *kit.Request, line int) booksapi.BankChoice {
	typed := func(name string) string { return r.Typed(name + "-" + strconv.Itoa(line)) }
	category, other := splitPurpose(typed("category"))
	if other = cmp.Or(other, typed("pays"), typed("to")); other == "" && typed("agree") != "" {
		category = cmp.Or(category, typed("guessed"))
	}
	category = withTaxRate(category, typed("tax"))
	return booksapi.BankChoice{Line: line, Other: cmp.Or(other, typed("agree")), Category: category,
		Description: typed("description"), Separate: typed("separate") != "", Unnamed: typed("unnamed") != ""}
}

// previewBankImport keeps the file and its preview for the page. If only an assignment is wrong, the preview is
// made without the assignments, so that the user can correct them.
func previewBankImport(r *kit.Request, q booksapi.BankImportRequest) error {
	q.DryRun = true
	preview, err := kit.Call(r, booksapi.BankImportRoute, q)
	if shared.AsksEncoding(r, err) {
		r.PostForm.Set("packed", kit.PackFile(q.File))
		return err
	}
	failed := err
	if failed != nil && q.Assign != nil {
		q.Assign = nil
		preview, failed = kit.Call(r, booksapi.BankImportRoute, q)
	}
	upload := statementUpload{Choices: readingChoices(q)}
	if failed == nil {
		upload.Preview = &preview
	} else {
		q.Inspect = true
		preview, failed = kit.Call(r, booksapi.BankImportRoute, q)
	}
	if failed == nil {
		upload.Packed = kit.PackFile(q.File)
		upload.Format = preview.Format
		upload.BankReading = preview.Reading
	}
	r.Result = upload
	return err
}

func previewStatement(r *kit.Request) (string, error) {
	q, err := statementRequest(r)
	if err != nil {
		return "", err
	}
	dropStaleChoices(r, &q)
	return kit.ShowAgain, previewBankImport(r, q)
}

// checkConfirmed fails if the statement may be for another account or has guesses, unless the user has confirmed that.
func checkConfirmed(r *kit.Request, q booksapi.BankImportRequest) error {
	q.DryRun = true
	switch preview, err := kit.Call(r, booksapi.BankImportRoute, q); {
	case err != nil:
		return err
	case preview.Questioned && r.Typed("confirmed") != preview.Account.ID.String():
		return reason.New("bank/unconfirmed")
	case r.Typed("guesses") == "" && hasOpenGuess(r, preview.Lines):
		return reason.New("bank/guesses")
	}
	return nil
}

func isGuess(l booksapi.BankLine) bool { return l.Guess }

func hasOpenGuess(r *kit.Request, lines []booksapi.BankLine) bool {
	return slices.ContainsFunc(lines, func(l booksapi.BankLine) bool {
		return l.Guess && r.Typed("divided-"+strconv.Itoa(l.Line)) == ""
	})
}

// IsDivided reports whether the guess about a line is its division among several accounts or categories.
// Ticking that must assign it to none of them.
func (bankImportPage) IsDivided(l booksapi.BankLine) bool {
	divisions := []string{"doubt/several-parties", "doubt/several-sales", "doubt/split-before", "doubt/whole-pay-list"}
	return l.Guess && l.Doubt != nil && slices.Contains(divisions, l.Doubt.Code)
}

// HasGuesses reports whether the preview has a guess that the user has not answered.
func (d bankImportPage) HasGuesses() bool { return slices.ContainsFunc(d.Preview.Lines, isGuess) }

// importStatement signs the import. Repeating it signs nothing, because the lines are then known.
func importStatement(r *kit.Request) (string, error) {
	q, err := statementRequest(r)
	if err != nil {
		return "", err
	}
	if dropStaleChoices(r, &q) {
		return kit.ShowAgain, previewBankImport(r, q)
	}
	var done booksapi.BankImportResponse
	if err = checkConfirmed(r, q); err == nil {
		done, err = api.Call(context.WithoutCancel(r.Context()), r.Backend.Client, booksapi.BankImportRoute, q)
	}
	if err != nil {
		_ = previewBankImport(r, q) // the import's own error is the one to show
		return "", err
	}
	confirmation := r.Say("Statement imported.")
	if n := done.Counts["skipped"]; n > 0 {
		confirmation += " " + r.Say("Entries left out because only a treasurer can add them: {0}", n)
	}
	if n := done.Counts["closed"]; n > 0 {
		confirmation += " " + r.Say("Entries left out because their day is closed: {0}", n)
	}
	r.SetConfirmation(confirmation)
	return BankPath + "/" + done.Account.ID.String(), nil
}

// statementLines is a list of a preview's lines, with the page that shows it.
type statementLines struct {
	Frame any
	Lines []booksapi.BankLine
}

// Listing returns the argument of the template that lists lines.
func (bankImportPage) Listing(frame any, lines []booksapi.BankLine) statementLines {
	return statementLines{frame, lines}
}

// statementLine is a preview's line, with the page that shows it.
type statementLine struct {
	Frame any
	booksapi.BankLine
}

// Editing returns the argument of the template with a line's fields.
func (bankImportPage) Editing(frame any, l booksapi.BankLine) statementLine {
	return statementLine{frame, l}
}

// HasInput reports whether the posted form has a value in any of some fields of a line.
func (f booksHelpers) HasInput(line int, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return f.Form.Get(name+"-"+strconv.Itoa(line)) != "" })
}

// Importing returns the account of the preview.
func (d bankImportPage) Importing() api.Who { return api.Who{ID: d.Preview.Account.ID} }

// MeansField returns the name of the field that says what a word in the file's column of categories means.
func (bankImportPage) MeansField(word string) string {
	return "means-" + hex.EncodeToString([]byte(word))
}
