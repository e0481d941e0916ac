package books_test

import (
	"context"
	"encoding/base64"
	"image/color"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// fundCoop has a fund, an open round with two projects, and a claim, a bill and a journal entry from Ana.
type fundCoop struct {
	ana, bo, chi                     *nodetest.House
	round, bench, claim, bill, entry string
}

func newFundCoop(t *testing.T) fundCoop {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	c := fundCoop{ana: ana, bo: others[0], chi: others[1]}
	for _, effect := range []string{"fund:Garden,200 euro,Seeds, soil and tools", "round:Spring,120 euro,2199-03-31,Garden"} {
		nodetest.Decide([]string{effect}, c.ana, c.bo, c.chi)
		c.sync()
	}
	opened := c.ana.Await("a round", func(v *view.View) bool { return v.State.Funds.Rounds.Len() == 1 })
	c.round = slices.Collect(opened.State.Funds.OpenRounds())[0].ID.String()
	c.bench = c.do(ana, payments.ProposeProject{Round: "Spring", Title: "Bench", Target: "60", Note: "For the entrance"})
	c.do(c.chi, payments.ProposeProject{Round: "Spring", Title: "Rain barrel", Target: "90"})
	c.do(ana, payments.PledgeInRound{Round: "Spring", Pledges: []payments.ProjectPledge{{Project: "Bench", Amount: "35"}}})
	receipt, err := ana.AddPhoto(nodetest.Picture(color.Gray{Y: 200}))
	if err != nil {
		t.Fatal(err)
	}
	c.claim = c.do(ana, payments.ClaimExpense{
		Amount: "12.50", Note: "Tomato seeds", Fund: "Garden", Receipts: []string{receipt.String()},
	})
	c.bo.AwaitPhotos(true, receipt.Small, receipt.Large)
	c.do(c.chi, payments.ApproveExpense{Expense: c.claim, Note: "Receipt seen"})
	c.bill = c.do(ana, payments.SendBill{Note: "Summer party", Amount: "5 euro", Everyone: true, To: "treasury"})
	c.entry = c.do(ana, payments.ProposeJournal{Note: "Market stall", Unit: "euro", Legs: []payments.JournalLeg{
		{From: "Ana", To: "Bo", Amount: "8"}, {From: "Bo", To: "Chiara", Amount: "3"},
	}})
	return c
}

func (c fundCoop) sync() { nodetest.AwaitSame(c.ana, c.bo, c.chi) }

func (c fundCoop) do(h *nodetest.House, cmd command.Command) string {
	c.sync()
	id := h.Does(cmd)
	c.sync()
	return id.String()
}

var billFile = base64.RawURLEncoding.EncodeToString([]byte("name,amount\nChiara,4.50\n"))

// TestFundPagesFollowApprovalsAndPledges checks what a member sees while approving, pledging and accepting.
func TestFundPagesFollowApprovalsAndPledges(t *testing.T) {
	tier.Long(t)
	c := newFundCoop(t)
	bo := webtest.OpenAsMember(t, c.bo)
	webtest.WantText(t, bo.Get("/"), "Ana claims €12.50", "have €40.00 to pledge", "accept the combined payment")
	webtest.WantText(t, bo.Get("/expenses/"+c.claim), "Approvals: 1 of 2", "Approve and pay €12.50", "Available for claims: €80.00")
	webtest.WantText(t, bo.Post("/expenses/"+c.claim, "do", "approve"), "Paid", "View payment")
	webtest.WantText(t, bo.Get("/books/funds/Garden"), "€187.50", "Reserved for budget rounds: €120.00", "Seeds, soil and tools")
	pledge := func(amount string) []string {
		return []string{"do", "pledge", "project", c.bench, "pledge-" + c.bench, amount}
	}
	webtest.WantText(t, bo.PostExpecting("/rounds/"+c.round, http.StatusConflict, pledge("41")...), "but your part is €40.00")
	webtest.WantText(t, bo.Post("/rounds/"+c.round, pledge("25")...), "€15.00 is left", "Target reached")
	webtest.WantText(t, bo.Get("/bills/journal/"+c.entry), "Change to your balance€5.00")
	webtest.WantText(t, bo.Post("/bills/import", "do", "look", "kind", "bill", "note", "Oil", "unit", "euro", "table", billFile),
		"Review bill", "Total€4.50")
	webtest.WantText(t, bo.PostExpecting("/bills/journal/new", http.StatusBadRequest,
		"do", "look", "kind", "journal", "note", "Swap", "from-1", "Ana"),
		"needs a payer, a recipient and an amount")
	request := regexp.MustCompile(`/payments/\w{52}`).FindString(bo.Get("/bills/" + c.bill))
	if !strings.Contains(bo.Get(request), `href="/records/`+c.bill) {
		t.Error("a bill's request does not link to the bill's record")
	}
	bo.Get("/records/" + c.bill)
	webtest.WantText(t, bo.Get("/news"), "€5.00", "is open for projects")
	for _, kind := range []string{"fund", "round"} {
		webtest.WantText(t, bo.Get("/decisions/new?what="+kind), "Name")
	}
}

// fundPages visits the pages for funds, claims, rounds and bills for [TestPages].
func fundPages(t *testing.T, ctx context.Context) {
	c := newFundCoop(t)
	b := webtest.OpenAsMember(t, c.bo)
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+b.Server.Ticket()))
	webtest.CheckPages(t, ctx, b, map[string]string{
		"expenses": "/expenses", "expense-new": "/expenses/new", "expense": "/expenses/" + c.claim,
		"funds": "/books/funds", "fund": "/books/funds/Garden", "rounds": "/rounds", "round": "/rounds/" + c.round,
		"bills": "/bills", "bill": "/bills/" + c.bill, "bill-new": "/bills/new", "bill-import": "/bills/import",
		"bill-review": "/bills/new with do=look&note=Tea&amount=2&unit=euro",
		"journal-new": "/bills/journal/new", "journal": "/bills/journal/" + c.entry,
	})
}

func fundForms(t *testing.T, covered map[string]bool) {
	c := newFundCoop(t)
	ana, bo := webtest.FormTrial{User: webtest.OpenAsMember(t, c.ana), T: t, Covered: covered}, webtest.FormTrial{User: webtest.OpenAsMember(t, c.bo), T: t, Covered: covered}
	send := func(f webtest.FormTrial, at, do string, fields ...string) string {
		c.sync()
		return f.Send(at, do, fields...)
	}
	send(bo, "/expenses/"+c.claim, "refuse", "note", "Which seeds?")
	send(bo, "/expenses/"+c.claim, "approve")
	send(ana, send(ana, "/expenses/new", "claim", "amount", "3", "note", "Tape"), "withdraw")
	send(bo, "/rounds/"+c.round, "pledge", "project", c.bench, "pledge-"+c.bench, "5")
	send(bo, "/rounds/"+c.round, "propose", "title", "Hose", "target", "20")
	send(ana, "/bills/"+c.bill, "cancel")
	send(ana, "/bills/new", "send", "note", "Tea", "amount", "2")
	send(bo, "/bills/journal/"+c.entry, "accept")
	send(ana, send(ana, "/bills/journal/new", "send",
		"kind", "journal", "note", "Swap", "from-1", "Bo", "to-1", "Ana", "amount-1", "1"), "decline")
}
