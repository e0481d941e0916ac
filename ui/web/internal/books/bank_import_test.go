package books_test

import (
	"context"
	"encoding/hex"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/crdt/rules/bank"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/webtest"
)

// statementImportPages answers a question about a table, confirms a guess and chooses a category. The next import
// remembers the answer and the payee.
func statementImportPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: webtest.BankIBAN})
	account := webtest.PassOpen("Current", ana, others[0])
	ana.Does(orders.AddSupplier{Name: "Farm", Unit: "euro"})

	upload := func(rows, awaited string) {
		file := filepath.Join(t.TempDir(), "statement.csv")
		if err := os.WriteFile(file, []byte("Date,Name,Status,Amount\n"+rows), 0o600); err != nil {
			t.Fatal(err)
		}
		webtest.Run(t, ctx, webtest.PreferLanguage("en"), webtest.Navigate(a.BaseURL+"/books/bank/import"),
			chromedp.SetUploadFiles(chromedp.CSS("#statement"), []string{file}))
		webtest.PressLabelled(t, ctx, "Preview")
		webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS(awaited)))
	}
	const rows = "2020-01-02,Farm Ltd,Done,-80.00\n2020-01-03,Village Hall,Done,-25.00\n"
	word := "word-" + hex.EncodeToString([]byte("done"))
	upload(rows, "#"+word)
	packed := webtest.Evaluate[string](t, ctx, `document.querySelector('[name=packed]').value`)
	webtest.CheckPages(t, ctx, a, map[string]string{
		"statement-guess": "/books/bank/import with do=preview&" + word + "=booked&packed=" + packed,
	})

	upload(rows, "#"+word)
	webtest.Run(t, ctx, chromedp.SetValue(chromedp.CSS("#"+word), "booked"))
	webtest.Tab{T: t, Ctx: ctx}.Press(`//main//button[contains(., "Update preview")]`)
	webtest.Run(t, ctx, chromedp.Click(chromedp.CSS("[name=agree-1]")), chromedp.SetValue(chromedp.CSS("#category-2"), "rent"),
		chromedp.SetValue(chromedp.CSS("#description-2"), "Hall in January"))
	webtest.PressLabelled(t, ctx, "Import statement")
	webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#waiting")))
	webtest.WantText(t, a.Get(account), "Farm Ltd", "Hall in January")

	ana.Does(orders.BookInvoice{Party: "Farm", Total: "70", Day: "2020-02-01"})
	upload("2020-02-02,Farm Ltd,Done,-70.00\n", ".statement-lines")
	webtest.WantText(t, webtest.Evaluate[string](t, ctx, `document.documentElement.outerHTML`), "Matched entries", "175.00",
		"no balance to check it against")

	webtest.Run(t, ctx, chromedp.SetValue(chromedp.CSS("#to-1"), "Bo"), chromedp.SetValue(chromedp.CSS("#signs"), "flip"))
	webtest.PressLabelled(t, ctx, "Import statement")
	webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("li > .statement-fields")))
	if kept := webtest.Evaluate[string](t, ctx, `document.querySelector('#to-1').value`); kept != "" {
		t.Errorf("the choice %q outlives the preview for which it was made", kept)
	}
}

// importer is a treasurer on the import page of a co-op with one account.
type importer struct {
	*webtest.User
	t       *testing.T
	ana, bo *nodetest.House
	account string // the path of its page
}

func newImporter(t *testing.T) importer {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: webtest.BankIBAN})
	return importer{webtest.OpenAsMember(t, ana), t, ana, others[0], webtest.PassOpen("Current", ana, others[0])}
}

// send submits the form with the rows of a table.
func (p importer) send(do, rows string, status int, fields ...string) string {
	p.t.Helper()
	packed := kit.PackFile([]byte("Date,Name,Amount,Balance\n" + rows))
	return p.PostExpecting("/books/bank/import", status, append(fields, "do", do, "packed", packed)...)
}

// book imports rows, and has Bo confirm them.
func (p importer) book(rows string, fields ...string) {
	p.send("import", rows, http.StatusOK, fields...)
	nodetest.AwaitSame(p.ana, p.bo)
	p.bo.Does(banking.ConfirmBankEntries{Entries: webtest.WaitingEntries(p.bo)})
	nodetest.AwaitSame(p.ana, p.bo)
}

func TestImportPageQuestionsAnotherAccountsStatement(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	p := newImporter(t)
	p.book("2020-01-10,Cy,10.00,110.00\n")
	const other = "2020-01-05,Di,30.00,77.00\n2020-01-11,Eve,1.00,78.00\n"
	webtest.WantText(t, p.send("preview", other, http.StatusOK), "may not be for Current",
		"replaces the opening balance of 100.00", "This statement is for Current")
	before := p.SignedRecords()
	webtest.WantText(t, p.send("import", other, http.StatusBadRequest), "nothing was imported")
	if p.SignedRecords() != before {
		t.Error("the statement is imported without a confirmation")
	}
	webtest.WantText(t, p.send("import", other, http.StatusOK, "confirmed", path.Base(p.account)), "47.00", "Di")
}

func TestImportPageKeepsAConfirmedCategory(t *testing.T) {
	t.Parallel()
	p := newImporter(t)
	p.book("2020-01-10,Hall,-10.00,90.00\n", "category-1", "rent")
	const next = "2020-02-10,Hall,-10.00,80.00\n"
	page := p.send("preview", next, http.StatusOK)
	webtest.WantText(t, page, "Guess: Rent")
	webtest.WantText(t, p.send("import", next, http.StatusBadRequest), "some entries are guesses", "remaining guesses")
	p.book(next, "agree-1", p.ana.See().State.People.Coop.String(), "guessed-1", webtest.HiddenValue(page, "guessed-1"))
	page = p.send("preview", "2020-03-10,Hall,-10.00,70.00\n", http.StatusOK)
	webtest.WantText(t, page, "Matched entries", "Rent")
	webtest.WantNoText(t, page, "Guess")
}

func TestImportPageKeepsAConfirmedSplit(t *testing.T) {
	t.Parallel()
	p := newImporter(t)
	p.book("2020-01-10,Credit Union,-220.00,780.00\n", "category-1", "loans")
	books := func() *bank.State { return &p.ana.See().State.Bank }
	lastLine := func() (last bank.Key) {
		for k := range books().Posted.All() {
			last = k
		}
		return last
	}
	split := banking.EntryPurpose{Categories: &[]string{"loans=200", "interest"}}
	id := p.ana.Does(banking.CorrectBookEntry{Entry: lastLine().Payment().String(), EntryPurpose: split})
	nodetest.AwaitSame(p.ana, p.bo)
	p.bo.Does(banking.ReviewBookEntry{ID: id.String()})
	nodetest.AwaitSame(p.ana, p.bo)

	const next = "2020-02-10,Credit Union,-220.00,560.00\n"
	webtest.WantText(t, p.send("preview", next, http.StatusOK), "Interest paid", "This division is correct")
	p.book(next, "divided-1", "1")
	if k := lastLine(); k.Day.String() != "2020-02-10" || len(books().PurposeOf(k).Split) != 2 {
		t.Errorf("the entry of %s has the split %v", k.Day, books().PurposeOf(k).Split)
	}
}

func TestImportPageOffersAReversedEntry(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	p := newImporter(t)
	const rows = "2020-01-10,Cy,10.00,\n"
	p.book(rows)
	for k := range p.ana.See().State.Bank.Posted.All() {
		id := p.ana.Does(banking.ReverseBookEntry{Entry: k.Payment().String()})
		nodetest.AwaitSame(p.ana, p.bo)
		p.bo.Does(banking.ReviewBookEntry{ID: id.String()})
	}
	nodetest.AwaitSame(p.ana, p.bo)
	webtest.WantText(t, p.send("preview", rows, http.StatusOK), "then reversed", "Import this entry again")
}

func TestEntryPageStatesWhichInvoicesArePaid(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	p := newImporter(t)
	var ids []string
	for _, number := range []string{"R-1", "R-2", "R-3"} {
		cmd := orders.BookInvoice{Party: "Elm", New: true, Unit: "euro", Issued: true, Total: "10", Number: &number, Day: "2020-01-01"}
		ids = append(ids, p.ana.Does(cmd).String())
	}
	const rows = "2020-01-10,Elm,20.00,20.00\n"
	webtest.WantText(t, p.send("preview", rows, http.StatusOK, "to-1", "Elm"), "Select what this pays")
	p.book(rows, "to-1", "Elm")
	webtest.WantText(t, p.Get("/invoices/"+ids[0]), "Paid (assumed)")
	for k := range p.ana.See().State.Bank.Posted.All() {
		entry := "/entries/" + k.Payment().String()
		webtest.WantText(t, p.Get(entry), "This entry pays", "Elm: invoice R-2")
		p.PostExpecting(entry, http.StatusOK, "do", "correct", "debt", ids[1], "debt", ids[2])
	}
	nodetest.AwaitSame(p.ana, p.bo)
	for c := range p.ana.See().State.Bank.OpenCorrections() {
		p.bo.Does(banking.ReviewBookEntry{ID: c.ID.String()})
	}
	nodetest.AwaitSame(p.ana, p.bo)
	for i, want := range []string{"Unpaid", "Payment of", "Payment of"} {
		page := p.Get("/invoices/" + ids[i])
		webtest.WantText(t, page, want)
		webtest.WantNoText(t, page, "assumed")
	}
}

func TestImportPageKeepsAConfirmedDivision(t *testing.T) {
	t.Parallel()
	p := newImporter(t)
	p.ana.Does(orders.BookInvoice{Party: "Farm", New: true, Total: "30 euro", Number: new("R-140"), Day: "2020-01-02"})
	p.ana.Does(orders.BookInvoice{Party: "Mill", New: true, Total: "18 euro", Number: new("M-207"), Day: "2020-01-02"})
	batch := kit.PackFile([]byte("Date,Name,Reference,Amount\n2020-01-10,Batch,R-140 M-207,-48.00\n"))
	page := p.PostExpecting("/books/bank/import", http.StatusOK, "do", "preview", "packed", batch)
	webtest.WantText(t, page, "This division is correct")
	p.book("", "packed", batch, "divided-1", "1")
	if unpaid := debts.AllUnpaid(p.ana.See().State); len(unpaid) > 0 {
		t.Errorf("still unpaid: %v", unpaid)
	}
}

func TestOneFieldAssignsAnEntry(t *testing.T) {
	t.Parallel()
	p := newImporter(t)
	p.ana.Does(work.SaveClient{Client: "Elm", New: true})
	id := p.ana.Does(orders.BookInvoice{Party: "Farm", New: true, Total: "30 euro", Day: "2020-01-02"}).String()
	p.send("import", "2020-01-10,X,-30.00,\n2020-01-11,Y,7.00,\n2020-01-12,Hotel Sierra,50.00,\n", http.StatusOK,
		"category-1", "to:"+id, "category-2", "to:Bo", "category-3", "to:Ana")
	entry := p.account + "/" + webtest.WaitingEntries(p.ana)[2]
	sendBillingForm(t, p.User, entry, p.Get(entry), "assign", "category", "sales")
	nodetest.AwaitSame(p.ana, p.bo)
	p.bo.Does(banking.ConfirmBankEntries{Entries: webtest.WaitingEntries(p.bo)})
	nodetest.AwaitSame(p.ana, p.bo)

	const sales = "/books/report/entries?year=2020&figure=income/category/sales"
	bo := webtest.OpenAsMember(t, p.bo)
	webtest.CheckPageTexts(t, p.User, "/invoices/"+id, "Payment of")
	webtest.CheckPageTexts(t, bo, "/money/euro", "€7.00")
	webtest.CheckPageTexts(t, p.User, sales, "Hotel Sierra", "€50.00")
	webtest.CheckPageTexts(t, bo, sales, "!Hotel Sierra", "€50.00")
}
