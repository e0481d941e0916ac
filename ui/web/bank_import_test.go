package web_test

import (
	"context"
	"encoding/hex"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/node/nodetest"
	"coop/node/wish"
)

func init() { pageGroups = append(pageGroups, pageGroup{"statement-import", statementImportPages}) }

// statementImportPages answers a question about a table, confirms a guess and chooses a category. The next import
// remembers the answer and the payee.
func statementImportPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := openAsMember(t, ana)
	run(t, ctx, chromedp.Navigate(a.baseURL+a.server.Ticket()))
	ana.Does(wish.ProposeBankAccount{Name: "Current", IBAN: bankIBAN})
	account := passOpen("Current", ana, others[0])
	ana.Does(wish.AddSupplier{Name: "Farm", Unit: "euro"})

	upload := func(rows, awaited string) {
		file := filepath.Join(t.TempDir(), "statement.csv")
		if err := os.WriteFile(file, []byte("Date,Name,Status,Amount\n"+rows), 0o600); err != nil {
			t.Fatal(err)
		}
		run(t, ctx, preferLanguage("en"), chromedp.Navigate(a.baseURL+"/books/bank/import"),
			chromedp.SetUploadFiles(chromedp.CSS("#statement"), []string{file}))
		pressLabelled(t, ctx, "Preview")
		run(t, ctx, chromedp.WaitVisible(chromedp.CSS(awaited)))
	}
	const rows = "2020-01-02,Farm Ltd,Done,-80.00\n2020-01-03,Village Hall,Done,-25.00\n"
	word := "word-" + hex.EncodeToString([]byte("done"))
	upload(rows, "#"+word)
	packed := evaluate[string](t, ctx, `document.querySelector('[name=packed]').value`)
	checkPages(t, ctx, a, map[string]string{
		"statement-guess": "/books/bank/import with do=preview&" + word + "=booked&packed=" + packed,
	})

	upload(rows, "#"+word)
	run(t, ctx, chromedp.SetValue(chromedp.CSS("#"+word), "booked"))
	pressLabelled(t, ctx, "Update preview")
	run(t, ctx, chromedp.Click(chromedp.CSS("[name=agree-1]")), chromedp.SetValue(chromedp.CSS("#category-2"), "rent"),
		chromedp.SetValue(chromedp.CSS("#description-2"), "Hall in January"))
	pressLabelled(t, ctx, "Import statement")
	run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#waiting")))
	wantText(t, a.get(account), "Farm Ltd", "Hall in January")

	upload("2020-02-02,Farm Ltd,Done,-70.00\n", ".statement-lines")
	wantText(t, evaluate[string](t, ctx, `document.documentElement.outerHTML`), "Matched entries", "175.00",
		"no balance to check it against")

	run(t, ctx, chromedp.SetValue(chromedp.CSS("#to-1"), "Bo"), chromedp.SetValue(chromedp.CSS("#signs"), "flip"))
	pressLabelled(t, ctx, "Import statement")
	run(t, ctx, chromedp.WaitVisible(chromedp.CSS("li > .statement-fields")))
	if kept := evaluate[string](t, ctx, `document.querySelector('#to-1').value`); kept != "" {
		t.Errorf("the choice %q outlives the preview for which it was made", kept)
	}
}
