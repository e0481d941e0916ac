package web_test

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/crdt/bank"
	"coop/internal/tier"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/reconcile"
	"coop/node/wish"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"bank", bankPages})
	moreForms = append(moreForms, bankForms)
}

const bankIBAN = "DE89370400440532013000"

// passOpen has everyone vote for the open proposal, and returns the path of the account that it creates.
func passOpen(name string, all ...*nodetest.House) string {
	nodetest.AwaitSame(all...)
	id := nodetest.Ask(all[0], func(d *desk.Desk) string { return d.Open()[0].ID.String() })
	for _, h := range all {
		h.Does(wish.Vote{Proposal: id, Option: "yes"})
	}
	nodetest.AwaitSame(all...)
	return "/books/bank/" + bank.AccountID(all[0].See().State.People.Coop, name).String()
}

// waitingEntries returns the IDs of all open signatures.
func waitingEntries(h *nodetest.House) []string {
	return nodetest.Ask(h, func(d *desk.Desk) (ids []string) {
		for s := range d.BankSignatures(desk.BankAccounts(d.State)[0].Account) {
			ids = append(ids, s.ID.String())
		}
		return ids
	})
}

// bankPages imports a statement in the browser, and visits the pages on the way.
func bankPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo Lindqvist")
	bo, a := others[0], openAsMember(t, ana)
	run(t, ctx, chromedp.Navigate(a.baseURL+a.server.Ticket()))
	checkPages(t, ctx, a, map[string]string{"bank-new": "/books/bank/new"})
	proposed := ana.Does(wish.ProposeBankAccount{Name: "Current account", IBAN: bankIBAN})
	wantText(t, a.get("/decisions/"+proposed.String()), "DE89 3704 0044 0532 0130 00")
	account := passOpen("Current account", ana, bo)

	file := filepath.Join(t.TempDir(), "statement.csv")
	rows := "Date,Name,IBAN,Text,Amount,Balance\n" +
		"2020-01-02,B Lindqvist,DE02120300000000202051," + reconcile.Reference(bo.See().Me.ID) + ",80.00,580.00\n" +
		"2020-01-03,A Okafor,,Vegetables,25.00,605.00\n2020-01-30,Bank,,Account fee,-4.90,600.10\n"
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	upload := func() {
		run(t, ctx, preferLanguage("en"), chromedp.Navigate(a.baseURL+"/books/bank/import"),
			chromedp.SetUploadFiles(chromedp.CSS("#statement"), []string{file}))
		pressLabelled(t, ctx, "Preview")
		run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#to-2")))
	}
	upload()
	packed := evaluate[string](t, ctx, `document.querySelector('[name=packed]').value`)
	checkPages(t, ctx, a, map[string]string{"bank-import": "/books/bank/import with do=preview&packed=" + packed})
	upload()
	run(t, ctx, chromedp.SetValue(chromedp.CSS("#to-2"), "Ana"))
	pressLabelled(t, ctx, "Import statement")
	run(t, ctx, chromedp.WaitVisible(chromedp.CSS("#waiting")))

	nodetest.AwaitSame(ana, bo)
	bo.Does(wish.ConfirmBankEntries{Entries: waitingEntries(bo)[:3]})
	bo.Does(wish.RequestPayout{Amount: "30"})
	bo.Does(wish.AssignBankEntry{Entry: waitingEntries(bo)[0], Other: "treasury"})
	nodetest.AwaitSame(ana, bo)
	if page := mainText(a.get("/top-up")); !strings.Contains(page, "You can withdraw up to €25.00") {
		t.Errorf("Ana's top-up is missing:\n%s", page)
	}
	checkPages(t, ctx, a, map[string]string{"bank": "/books/bank", "bank-account": account, "bank-top-up": "/top-up?sum=50",
		"bank-entry": account + "/" + waitingEntries(ana)[0]})
}

func bankForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := formTrial{openAsMember(t, ana), t, covered}, formTrial{openAsMember(t, bo), t, covered}
	a.send("/books/bank/new", "propose", "name", "Till", "kind", "cash")
	account := passOpen("Till", ana, bo)
	a.send(account, "enter", "amount", "7", "other", "treasury")
	a.send(account+"/"+waitingEntries(ana)[0], "discard")
	a.send(account, "enter", "amount", "20", "other", "treasury")
	a.send(account+"/"+waitingEntries(ana)[0], "assign", "other", "Bo")
	a.send(account, "balance", "balance", "20")
	nodetest.AwaitSame(ana, bo)
	b.send(account, "confirm")
	b.send("/top-up", "payout", "amount", "5")
	nodetest.AwaitSame(ana, bo)
	a.send("/books/bank", "decline")

	a.send(account, "enter", "amount", "3", "other", "suspense")
	nodetest.AwaitSame(ana, bo)
	b.send(account, "confirm")
	nodetest.AwaitSame(ana, bo)
	link := regexp.MustCompile(`href="([^"]+)">Reassign entry`).FindStringSubmatch(a.get(account))
	if link == nil {
		t.Fatal("the entry in suspense cannot be reassigned")
	}
	a.send(link[1], "assign", "other", "Bo")
}

func TestSweepBankForms(t *testing.T) {
	tier.Long(t)
	bankForms(t, map[string]bool{})
}
