package books_test

import (
	"context"
	"encoding/hex"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/web/internal/webtest"
)

// statementImportPages answers a question about a table, confirms a guess and chooses a category. The next import
// remembers the answer and the payee.
func statementImportPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, chromedp.Navigate(a.BaseURL+a.Server.Ticket()))
	ana.Does(wish.ProposeBankAccount{Name: "Current", IBAN: webtest.BankIBAN})
	account := webtest.PassOpen("Current", ana, others[0])
	ana.Does(wish.AddSupplier{Name: "Farm", Unit: "euro"})

	upload := func(rows, awaited string) {
		file := filepath.Join(t.TempDir(), "statement.csv")
		if err := os.WriteFile(file, []byte("Date,Name,Status,Amount\n"+rows), 0o600); err != nil {
			t.Fatal(err)
		}
		webtest.Run(t, ctx, webtest.PreferLanguage("en"), chromedp.Navigate(a.BaseURL+"/books/bank/import"),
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
	webtest.PressLabelled(t, ctx, "Update preview")
	webtest.Run(t, ctx, chromedp.Click(chromedp.CSS("[name=agree-1]")), chromedp.SetValue(chromedp.CSS("#category-2"), "rent"),
		chromedp.SetValue(chromedp.CSS("#description-2"), "Hall in January"))
	webtest.PressLabelled(t, ctx, "Import statement")
	webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#waiting")))
	webtest.WantText(t, a.Get(account), "Farm Ltd", "Hall in January")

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
