package books_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/machine"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/service/books"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// TestPaymentIsReviewedAcceptedAndRefunded follows a payment for an offer through review, acceptance and a partial refund.
func TestPaymentIsReviewedAcceptedAndRefunded(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	bread := strings.TrimPrefix(webtest.PagePath(b.Post("/offers/new", "kind", "offer", "title", "Bread", "price",
		"3.30 euro/piece")), "/offers/")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get("/money"), "No transactions yet. Your credit limit is 50 h.")

	from := "/money/pay?to=" + others[0].See().Me.ID.String() + "&for=" + bread
	form := a.Get(from)
	for _, want := range []string{`value="Bo"`, `value="3.30"`, `<option value="euro" selected>`, `selected>Bread`} {
		if !strings.Contains(form, want) {
			t.Errorf("the form does not have %s:\n%s", want, form)
		}
	}
	look := a.Post("/money/pay", "to", "Bo", "amount", "6,6", "unit", "euro", "for", bread, "note",
		"Two <b>loaves</b>", "do", "look")
	webtest.WantText(t, look, "You are about to send €6.60 to Bo.", "Bread", "Two <b>loaves</b>", "Balance now€0.00",
		"once paid −€6.60", "Bo has to accept the payment", "Send €6.60")
	webtest.WantNoText(t, look, "Check who should pay", "recently", "anyway")
	webtest.WantText(t, a.Get("/money"), "No transactions yet.")
	sure := []string{"to", webtest.FilledValue(t, look, "to"), "amount", webtest.FilledValue(t, look, "amount"), "unit", webtest.FilledValue(t, look, "unit"),
		"for", webtest.FilledValue(t, look, "for"), "note", webtest.FilledValue(t, look, "note"), "once", webtest.FilledValue(t, look, "once")}
	if back := a.Post("/money/pay", append(sure, "do", "change")...); !strings.Contains(back, `name="to" value="Bo"`) {
		t.Errorf("the form has lost the recipient after Edit:\n%s", back)
	}
	paid := a.Post("/money/pay", append(sure, "do", "sign")...)
	webtest.WantText(t, paid, "€6.60 sent to Bo, awaiting acceptance", "Not paid yet. Waiting for Bo to accept", "Cancel payment")
	a.Post("/money/pay", append(sure, "do", "sign")...)
	if n := ana.See().State.Ledger.Payments.Len(); n != 1 {
		t.Errorf("sending the form twice made %d payments", n)
	}

	nodetest.AwaitSame(ana, others[0])
	waiting := b.Get("/money/euro")
	webtest.WantText(t, waiting, "Ana sent you €6.60", "Accept")
	webtest.WantText(t, b.Post("/money/euro", "do", "accept", "id", strings.TrimPrefix(webtest.PagePath(paid), "/payments/")),
		"A Ana", "+€6.60")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get("/money/euro"), "B Bo", "−€6.60", "Last three months")
	webtest.WantText(t, a.Get("/money/euro?with=Bo"), "B Bo", "Only payments to or from Bo.")
	webtest.WantText(t, a.Get("/money/euro?from=2020-01-01&to=2020-01-31"), "No transactions match", "Start date: 1 January 2020.")
	webtest.WantText(t, b.Post(webtest.PagePath(paid), "do", "back", "amount", "0.6", "why", "It was 6"), "€0.60", "RecipientAna",
		"View original payment")
	webtest.WantText(t, b.Get(webtest.PagePath(paid)), "Refunded €0.60")
}

// TestOverdraftIsRefusedBeforeReview checks that a payment that would fail is refused before the review, and that the input is kept.
func TestOverdraftIsRefusedBeforeReview(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	page := a.PostExpecting("/money/pay", http.StatusConflict, "to", "Bo", "amount", "70", "unit", "hour", "note",
		"All of it", "do", "look")
	webtest.WantText(t, page, "70 h", "available")
	if !strings.Contains(page, `value="All of it"`) || !strings.Contains(page, `value="70"`) {
		t.Errorf("the input is gone:\n%s", page)
	}
	webtest.WantText(t, a.PostExpecting("/money/pay", http.StatusNotFound, "to", "Zoe", "amount", "1", "unit", "hour", "do", "look"),
		"Zoe")
	webtest.WantText(t, a.PostExpecting("/money/pay", http.StatusBadRequest, "to", "Bo", "amount", "much", "unit", "hour", "do", "look"),
		"much")
}

// TestPriceInAnotherCurrencyIsNotFilledIn checks that a price is filled in only if the co-op uses its currency.
func TestPriceInAnotherCurrencyIsNotFilledIn(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	pay := func(price string) string {
		at := webtest.PagePath(b.Post("/offers/new", "kind", "offer", "title", "Bread", "price", price))
		nodetest.AwaitSame(ana, others[0])
		return a.Get("/money/pay?to=" + webtest.IDOf(others[0]) + "&for=" + strings.TrimPrefix(at, "/offers/"))
	}
	webtest.WantText(t, pay("5 dollar/piece"), "Listed price: 5 dollars/piece. Willow Street doesn’t use that currency")
	page := pay("3 euro/piece")
	webtest.WantText(t, page, "Listed price: €3.00/piece.")
	webtest.WantNoText(t, page, "doesn’t use that currency")
	if !strings.Contains(page, `name="amount" value="3"`) {
		t.Errorf("the price is not filled in:\n%s", page)
	}
}

// TestPayFormTellsNamesakesApart checks that the form marks confusable names, and that a marked name selects the right person.
func TestPayFormTellsNamesakesApart(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Rob")
	a := webtest.OpenAsMember(t, ana)
	others[1].Does(people.Rename{Name: "B0", Sure: true})
	nodetest.AwaitSame(ana, others[0], others[1])
	for _, bo := range others {
		form := a.Get("/money/pay?to=" + bo.See().Me.ID.String())
		name := regexp.MustCompile(`name="to" value="(B. \(\w+\))"`).FindStringSubmatch(form)
		if name == nil {
			t.Fatalf("the form does not say which Bo is meant:\n%s", form)
		}
		look := a.Post("/money/pay", "to", name[1], "amount", "1", "unit", "hour", "do", "look")
		if got := webtest.FilledValue(t, look, "to"); got != bo.See().Me.ID.String() {
			t.Errorf("%s means %s, not %s", name[1], got, bo.See().Me.ID)
		}
	}
}

// TestRequestIsPaidDeclinedOrCancelled covers paying, declining and cancelling a payment request.
func TestRequestIsPaidDeclinedOrCancelled(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	ask := func(amount, shown string) string {
		look := b.Post("/money/ask", "to", "Ana", "amount", amount, "unit", "hour", "note", "Wheel", "do", "look")
		webtest.WantText(t, look, "You are about to ask Ana to pay you "+shown, "Request "+shown)
		page := b.Post("/money/ask", "to", webtest.FilledValue(t, look, "to"), "amount", amount, "unit", "hour", "note", "Wheel",
			"do", "sign")
		webtest.WantText(t, page, "You requested "+shown+" from Ana", "Not paid yet.")
		nodetest.AwaitSame(ana, others[0])
		return webtest.PagePath(page)
	}
	first := ask("1.50", "1 h 30 min")
	webtest.WantText(t, a.Get("/"), "Bo requested 1 h 30 min from you", "Review and pay")
	webtest.WantText(t, a.Get(first), "Bo requested 1 h 30 min from you", "once paid −1 h 30 min", "Send 1 h 30 min")
	a.Post(first, "do", "accept")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get(first), "Paid and confirmed.", "View payment")
	webtest.WantText(t, b.Get("/money"), "A Ana", "+1 h 30 min")

	second := ask("2.00", "2 h")
	webtest.WantText(t, a.Post(second, "do", "decline", "why", "It squeaks"), "Declined. No money was moved.", "It squeaks")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, b.Get(second), "Declined", "It squeaks")

	webtest.WantText(t, a.Get("/money/unpaid"), "Bo requested 2 h from you", "It squeaks")

	webtest.WantText(t, a.Get(ask("70.00", "70 h")), "This is more than the 48 h 30 min you have available.")

	third := ask("3.00", "3 h")
	webtest.WantText(t, b.Get("/money"), "Waiting for others", "You requested 3 h from Ana")
	webtest.WantNoText(t, b.Post("/money", "do", "cancel", "id", strings.TrimPrefix(third, "/payments/")),
		"You requested 3 h from Ana")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get(third), "Cancelled. No money was moved.")
}

// TestPayerLearnsOfACancelledRequest pays a request that was cancelled concurrently, and checks that the payer is told.
func TestPayerLearnsOfACancelledRequest(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	b := webtest.OpenAsMember(t, others[0])
	asked := ana.Does(payments.Request{Who: "Bo", Amount: "2"}).String()
	nodetest.AwaitSame(ana, others[0])
	street.Part(ana)
	page := b.Post("/payments/"+asked, "do", "accept")
	webtest.WantText(t, b.Get("/money"), "A Ana", "Pending until confirmed by Ana")
	paid := regexp.MustCompile(`href="(/payments/\w+)">View payment`).FindStringSubmatch(page)[1]
	ana.Does(payments.Cancel{Payment: asked})
	street.Meet(ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, b.Get(paid), "Payment failed", "No money was moved.", "has already been cancelled")
	webtest.WantText(t, b.Get("/payments/"+asked), "Cancelled. No money was moved.")
}

// TestAutoAcceptTurnsOnAndOff turns auto-accept on and off.
func TestAutoAcceptTurnsOnAndOff(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	webtest.WantText(t, b.Get("/money"), "Auto-accept is off.")
	webtest.WantText(t, b.Post("/money", "do", "always", "max", "5", "unit", "hour", "from", "Ana\nChi"),
		"Payments of up to 5 h from ")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Post("/money/pay", "to", "Bo", "amount", "5", "unit", "hour", "do", "look"), "accepted automatically")
	paid := webtest.PagePath(a.Post("/money/pay", "to", "Bo", "amount", "5", "unit", "hour", "do", "sign"))
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, a.Get(paid), "You paid Bo 5 h", "Paid and confirmed.")
	webtest.WantText(t, b.Post("/money", "do", "by-hand", "unit", "hour"), "Auto-accept is off.")
}

// TestStatementAgreesInEveryFormat checks a statement on screen, as CSV in two languages, and as a journal that hledger reads.
func TestStatementAgreesInEveryFormat(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	ana.Does(payments.Pay{Who: "treasury", Amount: "2", Note: "=dues; \"half\""})
	nodetest.AwaitSame(ana, others[0])
	page := a.Get("/money/statement?unit=hour")
	webtest.WantText(t, page, "Statement", "Willow Street · hours", "Payment to Treasury", "−2 h", "Credit limit: 50 h.")
	sheet := a.Get("/money/statement?unit=hour&save=csv")
	if !strings.Contains(sheet, `,treasury,-2.00,-2.00,hour,"'=dues; ""half""",true,`) {
		t.Errorf("got the table\n%s", sheet)
	}
	a.Post("/language", "language", "de", "back", "/")
	if sheet = a.Get("/money/statement?unit=hour&save=csv"); !strings.HasPrefix(sheet, "\ufeffday;") ||
		!strings.Contains(sheet, ";-2,00;-2,00;") {
		t.Errorf("a German spreadsheet cannot read\n%s", sheet)
	}
	ana.Does(payments.Pay{Who: "treasury", Amount: "1", Unit: "euro", Note: "x,=1+1,"})
	if sheet = a.Get("/money/statement?unit=euro&save=csv"); !strings.Contains(sheet, "x,'=1+1,") {
		t.Errorf("a spreadsheet that cuts at commas runs\n%s", sheet)
	}
	a.Post("/language", "language", "en", "back", "/")
	hledger, err := exec.LookPath("hledger")
	if err != nil {
		machine.Lacks(t, "hledger is not installed")
	}
	file := filepath.Join(t.TempDir(), "a.journal")
	if err := os.WriteFile(file, []byte(a.Get("/money/statement?unit=hour&save=journal")), 0o600); err != nil {
		t.Fatal(err)
	}
	c := exec.Command(hledger, "-f", file, "balance", "-O", "csv")
	c.Env = append(os.Environ(), "LC_ALL=C.UTF-8")
	out, err := c.CombinedOutput()
	if err != nil || !strings.Contains(string(out), `"members:Ana","-2.00 hour"`) ||
		!strings.Contains(string(out), `"members:treasury","2.00 hour"`) {
		t.Errorf("hledger: %v\n%s", err, out)
	}
}

// TestLongStatementIsPagedButPrintsWhole checks that a long statement is paged on screen and complete for printing.
func TestLongStatementIsPagedButPrintsWhole(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	a := webtest.OpenAsMember(t, ana)
	for n := range 130 {
		ana.Does(payments.Pay{Who: "treasury", Amount: "0.25",
			Note: fmt.Sprintf("Number %d. %s", n+1, strings.Repeat("Soup. ", 10))})
	}
	first := a.Get("/money/statement")
	webtest.WantText(t, first, "Opening balance", "Number 120.", "only some of")
	webtest.WantNoText(t, first, "Number 121.", "closing balance")
	if len(first) > webtest.MaxPageBytes {
		t.Errorf("a page has %d bytes", len(first))
	}
	next := regexp.MustCompile(`href="([^"]*after=[^"]*)"`).FindStringSubmatch(first)
	last := a.Get(html.UnescapeString(next[1]))
	webtest.WantText(t, last, "Number 121.", "Number 130.", "−32 h 30 min", "closing balance", "only some of")
	webtest.WantNoText(t, last, "Number 120.", "Opening balance", "Later payments")
	webtest.WantText(t, a.Get("/money/statement?all=1"), "Opening balance", "Number 1.", "Number 130.", "closing balance",
		"130 payments in this period.")
}

// TestInstalmentWarnsOfANegativeTreasury pays an instalment of an approved expense, with a warning that the treasury goes below zero.
func TestInstalmentWarnsOfANegativeTreasury(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	webtest.WantNoText(t, a.Get("/treasury"), "Approved expenses")
	nodetest.Decide([]string{"budget:Bo,6 euro,mill,2,30"}, ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	page := a.Get("/treasury?unit=euro")
	webtest.WantText(t, page, "mill", "Let us", "€6.00 left to pay", "instalment 1 of 2", "Review and pay €3.00", "add up to €0.00")
	webtest.WantNoText(t, b.Get("/treasury?unit=euro"), "Review and pay")
	link := regexp.MustCompile(`/treasury/pay\?of=(\w+)&amp;line=0`).FindStringSubmatch(page)
	webtest.WantText(t, a.Get("/treasury/pay?of="+link[1]+"&line=0"), "Next: instalment 1 of 2", "doesn’t have enough to pay €3.00")
	forOthers := b.Get("/treasury/pay?of=" + link[1] + "&line=0")
	webtest.WantText(t, forOthers, "Only a treasurer can pay")
	webtest.WantNoText(t, forOthers, "Pay from the treasury")
	fields := []string{"do", "sign", "of", link[1], "line", "0", "amount", "3.00"}
	doubt := a.PostExpecting("/treasury/pay?of="+link[1]+"&line=0", http.StatusConflict, fields...)
	webtest.WantText(t, doubt, "the co-op owes the shortfall", "Pay from the treasury anyway")
	webtest.WantText(t, a.Post("/treasury/pay", append(fields, "overdraw", webtest.FilledValue(t, doubt, "overdraw"))...),
		"from Treasury to Bo", "€3.00", "Approved expensemill")
	nodetest.AwaitSame(ana, others[0])
	webtest.WantText(t, b.Get("/treasury?unit=euro"), "−€3.00", "instalment 2 of 2", "B Bo", "Approved expense: mill")
	id := regexp.MustCompile(`/money/statement\?who=(\w+)`).FindStringSubmatch(a.Get("/treasury"))[1]
	webtest.WantText(t, a.Get("/money/statement?unit=euro&who="+id), "Treasury · Willow Street", "Payment to Bo", "−€3.00",
		"Approved expense: mill")
	for format, want := range map[string]string{"csv": ",mill,\n", "journal": ") mill\n"} {
		if file := a.Get("/money/statement?unit=euro&who=" + id + "&save=" + format); !strings.Contains(file, want) {
			t.Errorf("the %s file lacks the purpose:\n%s", format, file)
		}
	}
	again := a.PostExpecting("/treasury/pay?of="+link[1]+"&line=0", http.StatusConflict, append(fields, "overdraw", "1")...)
	webtest.WantText(t, again, "The previous instalment was paid recently.")
	webtest.WantText(t, a.Post("/money/pay", "to", "treasury", "amount", "1", "unit", "hour", "do", "look"), "1 h to Treasury",
		"accepted automatically")
	if books := a.Get("/audit-file?save=books"); len(books) < 1000 {
		t.Errorf("the books have %d bytes", len(books))
	}
}

// TestMoneyPagesRenderRandomRecords opens every money page of a co-op that holds random records.
func TestMoneyPagesRenderRandomRecords(t *testing.T) {
	tier.Long(t)
	ana := nodetest.FoundSeeded(t, 1, "Ana", "hour", "euro")
	ana.Anything(2, 1500)
	a := webtest.OpenAsMember(t, ana)
	pages := []string{"/money", "/money/euro", "/money/pay", "/money/ask", "/money/unpaid", "/treasury",
		"/treasury?unit=euro",
		"/money/statement?from=1970-01-02&to=2100-01-01", "/money/statement?who=treasury&from=1970-01-02&save=journal"}
	for id := range ana.See().State.Ledger.Payments.All() {
		pages = append(pages, "/payments/"+id.String())
	}
	if len(pages) < 20 {
		t.Errorf("there are only %d pages", len(pages))
	}
	for _, page := range pages {
		a.Get(page)
	}
}

// TestLivePaymentsKeepTheSearch checks that new payments appear on an open page, and that a search stays in effect when they do.
func TestLivePaymentsKeepTheSearch(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ctx := webtest.Chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+"/money"))
	others[0].Does(payments.Pay{Who: "Ana", Amount: "2", Note: "Wheel trued"})
	webtest.Run(t, ctx, chromedp.WaitVisible(`//*[contains(text(), "Wheel trued")]`),
		chromedp.Click(chromedp.CSS(`button[value="accept"]`)),
		chromedp.WaitVisible(`//ul[@class="rows transactions"]//*[contains(text(), "Wheel trued")]`), webtest.Navigate(a.BaseURL+"/money?with=Bo"))
	for _, h := range []*nodetest.House{others[1], others[0]} {
		ask := ana.Does(payments.Request{Who: h.Name, Amount: "1", Note: "Soup for " + h.Name})
		nodetest.AwaitSame(ana, others[0], others[1])
		h.Does(payments.Accept{Payment: ask.String()})
		nodetest.AwaitSame(ana, others[0], others[1])
	}
	webtest.Run(t, ctx, chromedp.WaitVisible(`//ul[@class="rows transactions"]//*[contains(text(), "Soup for Bo")]`))
	if found, err := chromedp.Run(ctx, chromedp.OuterHTML(chromedp.CSS("#account"))); err != nil ||
		strings.Contains(found, "Soup for Chi") {
		t.Errorf("the search for Bo shows payments with Chi: %v\n%s", err, found)
	}
}

// moneyPages visits every page and state of the Money section for [TestPages].
func moneyPages(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo Lindqvist", "Chiara Ferrò", "Fatou Ndiaye")
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{"money-empty": "/money"})
	for _, h := range others {
		h.Does(payments.AcceptAlways{Max: "20", Unit: "hour"})
	}
	ana.Does(payments.AcceptAlways{Max: "5", Unit: "hour"})
	nodetest.Decide([]string{"tellers:Ana,Bo Lindqvist,Chiara Ferrò", "budget:Bo Lindqvist,1200 euro,rent,6,30",
		"budget:Fatou Ndiaye,400 hour,repairs"}, append([]*nodetest.House{ana}, others...)...)
	all := append([]*nodetest.House{ana}, others...)
	var received string // the last payment to Ana
	for _, p := range []struct {
		by     int
		amount string
		note   string
	}{{1, "3.25", "Saddle and two bells"}, {0, "2", "Soup for the market day"},
		{2, "4.25", "New brake cables, both bikes"},
		{0, "11", "Pruning the plum, and carting it off"}, {3, "4.5", "Repair stand, one weekend"}, {1, "3",
			"Three evenings of bookkeeping"}} {
		for _, h := range all {
			h.Sleep(11 * 24 * time.Hour)
		}
		to := "Ana"
		if p.by == 0 {
			to = "Fatou Ndiaye"
		}
		received = all[p.by].Does(payments.Pay{Who: to, Amount: p.amount, Unit: "hour", Note: p.note}).String()
		nodetest.AwaitSame(all...)
	}
	others[0].Does(payments.Pay{Who: "Ana", Amount: "7.5", Unit: "hour",
		Note: "Bike repair. I left it by your front door."})
	ask := others[1].Does(payments.Request{Who: "Ana", Amount: "6.60", Unit: "euro",
		Note: "Two sunflower loaves, picked up by your son"})
	ana.Does(payments.Pay{Who: "Chiara Ferrò", Amount: "3", Unit: "euro", Note: "Flour"})
	need := others[0].Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("need"),
		Title: new("Carry flour upstairs")}})
	nodetest.AwaitSame(all...)
	ana.Does(payments.Pay{Who: "Bo Lindqvist", Amount: "1.30", Unit: "hour", Note: "Flour"})
	declined := ana.Does(payments.Request{Who: "Chiara Ferrò", Amount: "1", Note: "Honey"}).String()
	nodetest.AwaitSame(all...)
	others[1].Does(payments.Decline{Payment: declined, Note: "That was a gift"})
	nodetest.AwaitSame(all...)
	street.Part(ana)
	ana.Does(payments.Pay{Who: "Fatou Ndiaye", Amount: "3", Unit: "hour", Note: "Sewing the awning for the market stall"})
	part := regexp.MustCompile(`/treasury/pay\?of=\w+&amp;line=\d`).FindString(a.Get("/treasury?unit=euro"))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"money": "/money", "money-euro": "/money/euro", "pay": "/money/pay?to=Bo+Lindqvist&amount=6.60", "ask": "/money/ask",
		"request":   "/payments/" + ask.String(),
		"statement": "/money/statement", "treasury": "/treasury?unit=euro",
		"pay-look":    "/money/pay with to=treasury&amount=6.60&unit=hour&do=look",
		"pay-refused": "/money/pay with to=Bo+Lindqvist&amount=999&unit=hour&do=look",
		"declined":    "/money/unpaid", "declined-payment": "/payments/" + declined,
		"statement-empty": "/money/statement?from=2020-01-01&to=2020-01-31",
		"statement-part":  "/money/statement?after=1", "statement-paper": "/money/statement?all=1",
		"pay-warnings": "/money/pay with to=Bo+Lindqvist&amount=1.30&unit=hour&do=look&for=" + need.String(),
		"pay-reversed": "/money/pay?to=Bo+Lindqvist&for=" + need.String(),
		"ask-look":     "/money/ask with to=Bo+Lindqvist&amount=90+min&unit=hour&do=look&for=" + need.String(),
		"refund":       "/payments/" + received + " with do=back&amount=1.30&unit=hour",
		"treasury-pay": html.UnescapeString(part), "find-payments": "/money?with=treasury",
	})
	street.Meet(all...)
	asked, b := ana.Does(payments.Request{Who: "Bo Lindqvist", Amount: "2"}).String(), webtest.OpenAsMember(t, others[0])
	nodetest.AwaitSame(all...)
	street.Part(others[0])
	paid := b.Post("/payments/"+asked, "do", "accept")
	ana.Does(payments.Cancel{Payment: asked})
	nodetest.AwaitSame(ana, others[1], others[2])
	street.Meet(all...)
	nodetest.AwaitSame(all...)
	void := regexp.MustCompile(`href="(/payments/\w+)">View payment`).FindStringSubmatch(paid)[1]
	webtest.WantText(t, b.Get(void), "Payment failed")
	webtest.CheckPages(t, ctx, b, map[string]string{"payment-void": void})
	leaveWillow(others[2], ana)
	former := webtest.OpenAsMember(t, others[2])
	webtest.Run(t, ctx, webtest.Navigate(former.BaseURL+former.Server.Ticket()))
	webtest.CheckPages(t, ctx, former, map[string]string{"statement-final": "/money/statement"})
}

// leaveWillow has h leave the co-op, and waits until both h and witness know that this is confirmed.
func leaveWillow(h, witness *nodetest.House) {
	who := h.See().Me.ID
	h.Does(people.Leave{Coop: "Willow Street"})
	for _, house := range []*nodetest.House{witness, h} {
		house.Await("the member has left", func(v *view.View) bool {
			m, _ := v.State.People.Members.Get(who)
			return m.Gone()
		})
	}
}

// TestPaymentIsCalledPaidOnlyOnceItIs checks that a payment is called paid only once it is, and that nobody is mistaken for a party.
func TestPaymentIsCalledPaidOnlyOnceItIs(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, all := others[0], append(others, ana)
	a, b, c := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo), webtest.OpenAsMember(t, others[1])
	pay := func(amount string) string {
		return bo.Does(payments.Pay{Who: "Ana", Amount: amount, Unit: "euro"}).String()
	}
	open, accepted, declined, cancelled := pay("1"), pay("2"), pay("3"), pay("4")
	request := bo.Does(payments.Request{Who: "Ana", Amount: "5", Unit: "euro"}).String()
	bo.Does(payments.Cancel{Payment: cancelled})
	nodetest.AwaitSame(all...)
	ana.Does(payments.Accept{Payment: accepted})
	ana.Does(payments.Decline{Payment: declined})
	nodetest.AwaitSame(all...)
	for id, want := range map[string][3]string{ // as Ana, Bo and Chi see it
		open: {"Bo sent you €1.00, awaiting acceptance", "€1.00 sent to Ana, awaiting acceptance",
			"€1.00 sent from Bo to Ana, awaiting acceptance"},
		accepted: {"Bo paid you €2.00", "You paid Ana €2.00", "Paid: €2.00 from Bo to Ana"},
		declined: {"Declined: €3.00 from Bo to Ana", "Declined: €3.00 from Bo to Ana",
			"Declined: €3.00 from Bo to Ana"},
		cancelled: {"Cancelled: €4.00 from Bo to Ana", "Cancelled: €4.00 from Bo to Ana",
			"Cancelled: €4.00 from Bo to Ana"},
		request: {"Bo requested €5.00 from you", "You requested €5.00 from Ana", "Bo requested €5.00 from Ana"},
	} {
		for i, reader := range []*webtest.User{a, b, c} {
			webtest.WantText(t, reader.Get("/payments/"+id), want[i])
		}
	}
	street.Part(bo)
	unconfirmed := b.Post("/money/pay", "to", "treasury", "amount", "1", "unit", "euro", "do", "sign")
	webtest.WantText(t, unconfirmed, "Payment of €1.00 to Treasury", "Not delivered yet", "Pending until confirmed by Ana")
	webtest.WantNoText(t, unconfirmed, "You paid")
	webtest.WantText(t, b.Post("/money/pay", "to", "Chi", "amount", "0.5", "unit", "euro", "do", "look"),
		"Balance now−€2.00 −€3.00 once pending", "Already reserved−€1.00", "Left after reservations −€4.50")
}

// TestReversedPaymentGetsAWarning checks the warning for each kind of listing, owner and direction, on the form and on the review.
func TestReversedPaymentGetsAWarning(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	a, bo := webtest.OpenAsMember(t, ana), others[0]
	post := func(h *nodetest.House, kind string) string {
		return h.Does(market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: new(h.Name + " " + kind)}}).String()
	}
	boNeed, boOffer, myNeed, myOffer := post(bo, "need"), post(bo, "offer"), post(ana, "need"), post(ana, "offer")
	nodetest.AwaitSame(append(others, ana)...)
	for _, test := range []struct{ path, to, listing, warning string }{
		{"/money/pay", "Bo", boNeed, "Here you would pay Bo instead."},
		{"/money/ask", "Bo", boOffer, "Here you would ask Bo to pay you instead."},
		{"/money/ask", "Bo", myNeed, "here you would receive money."},
		{"/money/pay", "Bo", myOffer, "here you would pay."},
		{"/money/ask", "Bo", boNeed, ""}, {"/money/pay", "Bo", boOffer, ""}, {"/money/pay", "Chi", boNeed, ""},
		{"/money/pay", "Bo", myNeed, ""}, {"/money/ask", "Bo", myOffer, ""},
	} {
		form := a.Get(test.path + "?to=" + test.to + "&for=" + test.listing)
		review := a.Post(test.path, "to", test.to, "for", test.listing, "amount", "1", "unit", "euro", "do", "look")
		if test.warning == "" {
			webtest.WantNoText(t, form, "Check who should pay")
			webtest.WantNoText(t, review, "Check who should pay", "anyway")
			continue
		}
		webtest.WantText(t, form, test.warning)
		webtest.WantText(t, review, test.warning, "€1.00 anyway")
	}
	for link, filledIn := range map[string]bool{
		"/money/pay?for=" + boOffer: true, "/money/ask?for=" + boNeed: true,
		"/money/pay?for=" + boNeed: false, "/money/ask?for=" + boOffer: false,
	} {
		if got := strings.Contains(a.Get(link), `name="to" value="Bo"`); got != filledIn {
			t.Errorf("%s fills in the owner: %v", link, got)
		}
	}
	webtest.WantText(t, a.Get("/money/pay"), "Bo offer", "Ana need")
	webtest.WantNoText(t, a.Get("/money/pay"), "Bo need", "Ana offer")
	request := bo.Does(payments.Request{Who: "Ana", Amount: "1", For: boNeed}).String()
	nodetest.AwaitSame(ana, bo)
	webtest.WantText(t, a.Get("/payments/"+request), "Here you would pay Bo instead.")
}

// TestAmbiguousHoursAreEchoedBeforePaying checks that forms without a review show how "1.30" is read before they pay it.
func TestAmbiguousHoursAreEchoedBeforePaying(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := webtest.OpenAsMember(t, ana)
	nodetest.Decide([]string{"budget:Bo,2.5 hour,repairs"}, ana, others[0])
	received := others[0].Does(payments.Pay{Who: "Ana", Amount: "2.5"}).String()
	nodetest.AwaitSame(ana, others[0])
	ana.Does(payments.Accept{Payment: received})
	nodetest.AwaitSame(ana, others[0])
	of := regexp.MustCompile(`/treasury/pay\?of=(\w+)`).FindStringSubmatch(a.Get("/treasury"))[1]
	for page, fields := range map[string][]string{
		"/payments/" + received:              {"do", "back"},
		"/treasury/pay?of=" + of + "&line=0": {"do", "sign", "of", of, "line", "0", "overdraw", "1"},
	} {
		form, before := a.Get(page), ana.See().State.Ledger.Payments.Len()
		if !strings.Contains(form, `name="amount" value="2:30"`) {
			t.Errorf("%s is not prefilled with hours and minutes:\n%s", page, form)
		}
		fields = append(fields, "amount", "1.30", "unit", webtest.FilledValue(t, form, "unit"))
		echo := a.Post(page, fields...)
		webtest.WantText(t, echo, "“1.30” is read as 1 h 18 min.", "change the amount to 1:30")
		if ana.See().State.Ledger.Payments.Len() != before {
			t.Errorf("%s paid before it showed how the amount is read", page)
		}
		webtest.WantText(t, a.Post(page, append(fields, "echoed", webtest.FilledValue(t, echo, "echoed"))...), "1 h 18 min", "RecipientBo")
		if ana.See().State.Ledger.Payments.Len() != before+1 {
			t.Errorf("%s did not pay the confirmed amount", page)
		}
	}
}

// paymentForms sends the forms for payments and the treasury.
func paymentForms(t *testing.T, covered map[string]bool) {
	a := webtest.NewFormCoop(t, covered)
	ana := a.House
	a.Send(a.Send("/money/pay", "sign", "to", "Bo", "amount", "1", "unit", "euro"), "cancel")
	a.Send("/money/ask", "sign", "to", "Bo", "amount", "2", "unit", "hour")
	a.Send("/money", "cancel")
	pay := payments.Pay{Who: "Ana", Amount: "3", Unit: "euro"}
	a.Send("/money", "accept", "id", a.ByBo(pay))
	a.Send("/money", "decline", "id", a.ByBo(pay))
	a.Send("/payments/"+a.ByBo(pay), "decline")
	a.Send(a.Send("/payments/"+a.ByBo(pay), "accept"), "back", "amount", "1")
	a.Send("/money", "always", "max", "5")
	a.Send("/money", "by-hand")
	a.ByBo(payments.Pay{Who: "treasury", Amount: "10", Unit: "euro"})
	nodetest.Decide([]string{"budget:Bo,4 euro,Paint,0,0"}, ana, a.Others[0], a.Others[1])
	a.AwaitAll()
	task := nodetest.Ask(ana, func(v *view.View) view.Task {
		return service.Tasks(v)[slices.IndexFunc(service.Tasks(v), func(l view.TaskList) bool { return l.Kind == books.TaskPayExpense })].Tasks[0]
	})
	a.Send("/treasury/pay?line=0&of="+task.Budget.Proposal.String(), "sign", "amount", "1")
}
