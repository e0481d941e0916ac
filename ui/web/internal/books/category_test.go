package books_test

import (
	"context"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/banking"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// bookedMistakes books an opening balance, rent, and a top-up for Cy. It returns the account's path, and the
// IDs of those entries.
func bookedMistakes(ana, bo, cy *nodetest.House) (account, opening, rent, topUp string) {
	ana.Does(banking.ProposeBankAccount{Name: "Current"})
	nodetest.AwaitSame(ana, bo, cy)
	account = webtest.PassOpen("Current", ana, bo)
	ana.Does(banking.EnterBankLine{Amount: "5000", Opening: true, Day: "2020-01-01"})
	ana.Does(banking.EnterBankLine{Amount: "340", Out: true, Day: "2020-01-02", EntryPurpose: banking.EntryPurpose{
		Categories: &[]string{"Rent", "utilities=40"}, Attached: payments.Described("Hall <b>January</b>"),
	}})
	ana.Does(banking.EnterBankLine{Amount: "50", Other: "Cy", Day: "2020-01-03"})
	nodetest.AwaitSame(ana, bo, cy)
	bo.Does(banking.ConfirmBankEntries{Entries: webtest.WaitingEntries(bo)})
	nodetest.AwaitSame(ana, bo, cy)
	ids := nodetest.Ask(ana, func(v *view.View) (ids []string) {
		for k := range v.State.Bank.Posted.All() {
			ids = append(ids, k.Payment().String())
		}
		return ids
	})
	return account, ids[0], ids[1], ids[2]
}

func entryPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo, a := others[0], webtest.OpenAsMember(t, ana)
	account, _, rent, topUp := bookedMistakes(ana, bo, others[1])
	ana.Does(banking.AddBookEntry{Amount: "120", From: "equipment", To: "depreciation", Attached: payments.Described("Fridge")})
	id := ana.Does(banking.CorrectBookEntry{Entry: topUp, Other: "treasury"})
	nodetest.AwaitSame(ana, bo)
	bo.Does(banking.ReviewBookEntry{ID: id.String()})
	nodetest.AwaitSame(ana, bo)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"category-list": "/books/categories", "category-edit": "/books/categories/rent", "category-entries": "/entries",
		"category-entry": "/entries/" + topUp, "category-account": account,
		"category-split": "/entries/" + rent + " with do=correct&category=rent&category-1=utilities&part-1=400",
	})
}

func entryForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo, cy := others[0], others[1]
	trial := func(h *nodetest.House) webtest.FormTrial {
		return webtest.FormTrial{User: webtest.OpenAsMember(t, h), T: t, Covered: covered}
	}
	a, b, c := trial(ana), trial(bo), trial(cy)
	send := func(f webtest.FormTrial, at, do string, fields ...string) string {
		t.Helper()
		defer nodetest.AwaitSame(ana, bo, cy)
		return f.Send(at, do, fields...)
	}
	account, opening, rent, topUp := bookedMistakes(ana, bo, cy)
	webtest.WantText(t, a.Get(account), "Hall <b>January</b>")

	send(a, "/books/categories", "add", "name", "Cleaning", "kind", "spending")
	send(a, "/books/categories/rent", "save", "number", "4210")
	send(a, "/entries/"+rent, "correct", "category", "rent", "category-1", "cleaning")
	send(b, "/entries/"+rent, "confirm")
	webtest.WantText(t, a.Get("/entries?q=cleaning+january"), "Rent 300.00 · Cleaning 40.00")

	send(a, "/entries/"+opening, "replace", "amount", "500")
	webtest.WantText(t, b.Get(account), "Replaces the opening balance of €5,000.00")
	send(b, account, "confirm")
	webtest.WantText(t, a.Get(account), "€210.00")

	send(a, "/entries/"+topUp, "reverse", "reason", "Entered twice")
	send(b, "/entries/"+topUp, "confirm")
	webtest.WantText(t, c.Get("/"), "takes back €50.00 from you")
	send(c, "/entries/"+topUp, "object")
	webtest.WantText(t, a.Get("/news"), "objected to the correction")
	send(c, "/entries/"+topUp, "accept")
	webtest.WantText(t, a.Get(account), "€160.00")

	wear := send(a, "/entries", "enter", "amount", "120", "from", "equipment", "to", "depreciation")
	send(a, wear, "discard")
	webtest.WantText(t, a.Get(wear), "Discarded")
}
