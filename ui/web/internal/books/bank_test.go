package books_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/ui/web/internal/webtest"
)

// bankPages imports a statement in the browser, and visits the pages on the way.
func bankPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo Lindqvist")
	bo, a := others[0], webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{"bank-new": "/books/bank/new"})
	proposed := ana.Does(banking.ProposeBankAccount{Name: "Current account", IBAN: webtest.BankIBAN})
	webtest.WantText(t, a.Get("/decisions/"+proposed.String()), "DE89 3704 0044 0532 0130 00")
	account := webtest.PassOpen("Current account", ana, bo)

	file := filepath.Join(t.TempDir(), "statement.csv")
	rows := "Date,Name,IBAN,Text,Amount,Balance\n" +
		"2020-01-02,B Lindqvist,DE02120300000000202051," + reconcile.Reference(bo.See().Me.ID) + ",80.00,580.00\n" +
		"2020-01-03,A Okafor,,Vegetables,25.00,605.00\n2020-01-30,Bank,,Account fee,-4.90,600.10\n"
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	upload := func() {
		webtest.Run(t, ctx, webtest.PreferLanguage("en"), webtest.Navigate(a.BaseURL+"/books/bank/import"),
			chromedp.SetUploadFiles(chromedp.CSS("#statement"), []string{file}))
		webtest.PressLabelled(t, ctx, "Preview")
		webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#to-2")))
	}
	upload()
	packed := webtest.Evaluate[string](t, ctx, `document.querySelector('[name=packed]').value`)
	webtest.CheckPages(t, ctx, a, map[string]string{"bank-import": "/books/bank/import with do=preview&packed=" + packed})
	upload()
	webtest.Run(t, ctx, chromedp.SetValue(chromedp.CSS("#to-2"), "Ana"))
	webtest.PressLabelled(t, ctx, "Import statement")
	webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#waiting")))

	nodetest.AwaitSame(ana, bo)
	bo.Does(banking.ConfirmBankEntries{Entries: webtest.WaitingEntries(bo)[:3]})
	bo.Does(banking.RequestPayout{Amount: "30"})
	bo.Does(banking.AssignBankEntry{Entry: webtest.WaitingEntries(bo)[0], Other: "treasury"})
	nodetest.AwaitSame(ana, bo)
	if page := webtest.MainText(a.Get("/top-up")); !strings.Contains(page, "You can withdraw up to €25.00") {
		t.Errorf("Ana's top-up is missing:\n%s", page)
	}
	webtest.CheckPages(t, ctx, a, map[string]string{"bank": "/books/bank", "bank-account": account, "bank-top-up": "/top-up?sum=50",
		"bank-entry": account + "/" + webtest.WaitingEntries(ana)[0]})
}

func bankForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}, webtest.FormTrial{User: webtest.OpenAsMember(t, bo), T: t, Covered: covered}
	a.Send("/books/bank/new", "propose", "name", "Till", "kind", "cash")
	account := webtest.PassOpen("Till", ana, bo)
	a.Send(account, "enter", "amount", "7", "other", "treasury")
	a.Send(account+"/"+webtest.WaitingEntries(ana)[0], "discard")
	a.Send(account, "enter", "amount", "20", "other", "treasury")
	a.Send(account+"/"+webtest.WaitingEntries(ana)[0], "assign", "other", "Bo")
	a.Send(account, "balance", "balance", "20")
	nodetest.AwaitSame(ana, bo)
	b.Send(account, "confirm")
	b.Send("/top-up", "payout", "amount", "5")
	nodetest.AwaitSame(ana, bo)
	a.Send("/books/bank", "decline")

	a.Send(account, "enter", "amount", "3", "other", "suspense")
	nodetest.AwaitSame(ana, bo)
	b.Send(account, "confirm")
	nodetest.AwaitSame(ana, bo)
	link := regexp.MustCompile(`href="([^"]+)">Reassign entry`).FindStringSubmatch(a.Get(account))
	if link == nil {
		t.Fatal("the entry in suspense cannot be reassigned")
	}
	a.Send(link[1], "assign", "other", "Bo")
}

func TestWaitingEntriesAreSortedByName(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Zoe", "Émile")
	ana.Does(banking.ProposeBankAccount{Name: "Current account"})
	account := webtest.PassOpen("Current account", ana, others[0], others[1])
	for who, amount := range map[string]string{"Zoe": "7.77", "Émile": "8.88"} {
		ana.Does(banking.EnterBankLine{Account: "Current account", Amount: amount, Other: who, Day: "2024-03-10"})
	}
	page := webtest.MainText(webtest.OpenAsMember(t, ana).Get(account))
	if before, _, found := strings.Cut(page, "7.77"); !found || !strings.Contains(before, "8.88") {
		t.Errorf("Émile's entry is not before Zoe's:\n%s", page)
	}
}
