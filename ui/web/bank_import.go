package web

import (
	"cmp"
	"compress/flate"
	"context"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"maps"
	"strconv"
	"strings"

	"coop/crdt/reason"
	bankfile "coop/node/statement"
	"coop/ui/api"
)

// statementUpload is a statement file between the steps of an import.
type statementUpload struct {
	Packed  string // the file, compressed for a hidden field
	Choices string // see readingChoices
	Format  string
	api.BankReading
	Preview *api.BankImportA // nil if the file cannot be imported as it is
}

// bankImportPage is the form for uploading a statement, and then its preview.
type bankImportPage struct {
	bankBase
	statementUpload
	Check   []api.BankLine // the lines that need a decision
	Matched []api.BankLine // the other lines that the import signs
	More    int            // number of lines of both kinds that are left out
}

func showBankImport(v *api.View, r *visit) (out pageResult, err error) {
	var d bankImportPage
	d.bankBase, err = newBankBase(v, r)
	if d.statementUpload, _ = r.result.(statementUpload); d.Preview != nil {
		for _, l := range d.Preview.Lines {
			list := &d.Matched
			switch {
			case l.Resembles != "":
				list = &d.Check
			case l.Status == "known" || l.Status == "closed":
				continue
			case l.Match == "" || l.Match == "choice" || l.Guess || l.Status == "conflicting" || l.Status == "waiting":
				list = &d.Check
			}
			if len(*list) < maxBankRows {
				*list = append(*list, l)
			} else {
				d.More++
			}
		}
	}
	return pageResult{file: "bank-import", title: "Import a statement", data: d, style: "bank-import"}, err
}

// statementRequest returns the import that a form describes. The file is a new upload, or the one from the last step.
func (v *visit) statementRequest() (q api.BankImportQ, err error) {
	q = api.BankImportQ{Account: v.typed("account"), Number: v.typed("number"), Forget: v.typed("forget") != ""}
	q.Layout = bankfile.Layout{Columns: map[string]string{}, Words: map[string]string{}, Dates: v.typed("dates"),
		Decimal: v.typed("decimals"), Signs: v.typed("signs"), Sheet: v.PostForm.Get("sheet")}
	for _, f := range v.postedFields() {
		kind, about, _ := strings.Cut(f.Name, "-")
		value := strings.TrimSpace(f.Value)
		switch line, err := strconv.Atoi(about); {
		case value == "":
		case kind == "column":
			q.Layout.Columns[about] = value
		case kind == "word":
			word, _ := hex.DecodeString(about) // a damaged name explains no word, which is then asked about again
			q.Layout.Words[string(word)] = value
		case err == nil:
			q.Assign = append(q.Assign, v.postedChoice(line))
		}
	}
	if packed := v.typed("packed"); packed != "" {
		compressed := base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(packed))
		q.File, err = readStatement(flate.NewReader(compressed))
	}
	for file := range v.files.all {
		q.File, err = readStatement(file)
		break
	}
	return q, err
}

// readingChoices describes the choices on which the lines of a preview and their numbers depend.
func readingChoices(q api.BankImportQ) string {
	return fmt.Sprint(q.Layout, q.Account, q.Number, q.Forget)
}

// dropStaleChoices removes what the form says about lines if the file is now read differently, and reports that.
// Their numbers may mean other lines now.
func (v *visit) dropStaleChoices(q *api.BankImportQ) bool {
	if shown := v.typed("reading"); shown == "" || shown == readingChoices(*q) {
		return false
	}
	q.Assign = nil
	maps.DeleteFunc(v.PostForm, func(name string, _ []string) bool {
		kind, _, numbered := strings.Cut(name, "-")
		return numbered && kind != "column" && kind != "word"
	})
	return true
}

// postedChoice returns what the form says about a line. A typed account overrides one that is ticked as correct.
func (v *visit) postedChoice(line int) api.BankChoice {
	typed := func(name string) string { return v.typed(name + "-" + strconv.Itoa(line)) }
	return api.BankChoice{Line: line, Other: cmp.Or(typed("to"), typed("agree")), Category: typed("category"),
		Description: typed("description"), Separate: typed("separate") != ""}
}

// readStatement stops one byte past the limit, so that the node refuses an oversized file.
func readStatement(r io.Reader) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, bankfile.MaxBytes+1))
	if err != nil {
		return nil, reason.New("request/unreadable", err)
	}
	return data, nil
}

// previewBankImport keeps the file and its preview for the page. If only an assignment is wrong, the preview is
// made without the assignments, so that the user can correct them.
func (v *visit) previewBankImport(q api.BankImportQ) error {
	q.DryRun = true
	preview, err := ask(v, api.BankImportR, q)
	failed := err
	if failed != nil && q.Assign != nil {
		q.Assign = nil
		preview, failed = ask(v, api.BankImportR, q)
	}
	upload := statementUpload{Choices: readingChoices(q)}
	if failed == nil {
		upload.Preview = &preview
	} else {
		q.Inspect = true
		preview, failed = ask(v, api.BankImportR, q)
	}
	if failed == nil {
		upload.Packed, upload.Format, upload.BankReading = packFile(q.File), preview.Format, preview.Reading
	}
	v.result = upload
	return err
}

func previewStatement(v *visit) (string, error) {
	q, err := v.statementRequest()
	if err != nil {
		return "", err
	}
	v.dropStaleChoices(&q)
	return showAgain, v.previewBankImport(q)
}

// importStatement signs the import. Repeating it signs nothing, because the lines are then known.
func importStatement(v *visit) (string, error) {
	q, err := v.statementRequest()
	if err != nil {
		return "", err
	}
	if v.dropStaleChoices(&q) {
		return showAgain, v.previewBankImport(q)
	}
	done, err := api.Ask(context.WithoutCancel(v.Context()), v.backend.client, api.BankImportR, q)
	if err != nil {
		_ = v.previewBankImport(q) // the import's own error is the one to show
		return "", err
	}
	v.setConfirmation(v.say("Statement imported."))
	return bankPath + "/" + done.Account.ID.String(), nil
}

// statementLines is a list of a preview's lines, with the page that shows it.
type statementLines struct {
	Frame any
	Lines []api.BankLine
}

// Listing returns the argument of the template that lists lines.
func (bankImportPage) Listing(frame any, lines []api.BankLine) statementLines {
	return statementLines{frame, lines}
}

// statementLine is the number of a preview's line, with the page that shows it.
type statementLine struct {
	Frame any
	Line  int
}

// Editing returns the argument of the template with a line's fields.
func (bankImportPage) Editing(frame any, l api.BankLine) statementLine {
	return statementLine{frame, l.Line}
}
