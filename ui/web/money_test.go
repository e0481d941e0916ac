package web_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/node/nodetest"
	"coop/node/nodetest/machine"
	"coop/node/wish"
)

// silent checks that a page does not say something.
func silent(t testing.TB, page string, unwanted ...string) {
	t.Helper()
	for _, w := range unwanted {
		if strings.Contains(seen(page), w) {
			t.Errorf("the page says %q:\n%s", w, seen(page))
		}
	}
}

// filled returns what a page has in a hidden field.
func filled(t testing.TB, page, field string) string {
	t.Helper()
	found := regexp.MustCompile(`type="hidden" name="` + field + `" value="([^"]*)"`).FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("the page has no hidden field %s:\n%s", field, seen(page))
	}
	return html.UnescapeString(found[1])
}

// TestPay: somebody pays from an offer, looks before they sign, and the other accepts.
func TestPay(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := sit(t, ana), sit(t, others[0])
	bread := strings.TrimPrefix(path(b.post("/offers/new", "kind", "offer", "title", "Bread", "price", "3.30 euro/piece")), "/offers/")
	nodetest.AwaitSame(ana, others[0])
	says(t, a.get("/money"), "No payments yet. You can go to −50.")

	from := "/money/pay?to=" + others[0].See().Me.ID.String() + "&for=" + bread
	form := a.get(from)
	for _, want := range []string{`value="Bo"`, `value="3.30"`, `<option value="euro" selected>`, `selected>Bread`} {
		if !strings.Contains(form, want) {
			t.Errorf("the form does not have %s:\n%s", want, form)
		}
	}
	look := a.post("/money/pay", "to", "Bo", "amount", "6,6", "unit", "euro", "for", bread, "note", "Two <b>loaves</b>", "do", "look")
	says(t, look, "6.60 euro to Bo", "Bread", "Two <b>loaves</b>", "from 0.00 euro to −6.60 euro", "has to accept it", "Sign and pay 6.60 euro")
	says(t, a.get("/money"), "No payments yet.")
	sure := []string{"to", filled(t, look, "to"), "amount", filled(t, look, "amount"), "unit", filled(t, look, "unit"),
		"for", filled(t, look, "for"), "note", filled(t, look, "note"), "once", filled(t, look, "once")}
	if back := a.post("/money/pay", append(sure, "do", "change")...); !strings.Contains(back, `name="to" value="Bo"`) {
		t.Errorf("who goes back does not find the name again:\n%s", back)
	}
	paid := a.post("/money/pay", append(sure, "do", "sign")...)
	says(t, paid, "You pay Bo 6.60 euro", "It waits until Bo accepts", "Take it back")
	if again := a.post("/money/pay", append(sure, "do", "sign")...); path(again) != path(paid) {
		t.Errorf("signed twice, it is paid twice: %s and %s", path(paid), path(again))
	}

	nodetest.AwaitSame(ana, others[0])
	waiting := b.get("/money/euro")
	says(t, waiting, "Ana pays you 6.60 euro", "Accept")
	says(t, b.post("/money/euro", "do", "accept", "id", strings.TrimPrefix(path(paid), "/payments/")), "Accepted: 6.60 euro from Ana.", "From Ana",
		"+6.60")
	nodetest.AwaitSame(ana, others[0])
	says(t, a.get("/money/euro"), "To Bo", "−6.60", "Three months")
	says(t, a.get("/money/euro?with=Bo"), "To Bo", "With Bo.")
	says(t, a.get("/money/euro?from=2020-01-01&to=2020-01-31"), "No payments like this.")
	says(t, b.post(path(paid), "do", "back", "amount", "0.6", "why", "It was 6"), "You paid Ana 0.60 euro", "an earlier payment")
	says(t, b.get(path(paid)), "Given back", "0.60 euro")
}

// TestPayTooMuch: what would be refused is said before anything is signed, and what was typed stays.
func TestPayTooMuch(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	a := sit(t, ana)
	page := a.posted("/money/pay", http.StatusConflict, "to", "Bo", "amount", "70", "unit", "hour", "note", "All of it", "do", "look")
	says(t, page, "That did not work", "available")
	if !strings.Contains(page, `value="All of it"`) || !strings.Contains(page, `value="70"`) {
		t.Errorf("what was typed is gone:\n%s", page)
	}
	says(t, a.posted("/money/pay", http.StatusNotFound, "to", "Zoe", "amount", "1", "unit", "hour", "do", "look"), "nobody in the co-op is called")
	says(t, a.posted("/money/pay", http.StatusBadRequest, "to", "Bo", "amount", "much", "unit", "hour", "do", "look"), "is not an amount")
}

// TestStrangePrice: what costs something that the co-op does not count in is paid by what people agree on, and who
// offers something sees prices in what it does.
func TestStrangePrice(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := sit(t, ana), sit(t, others[0])
	says(t, b.get("/offers/new"), "2 hours, 3 euro/piece, gift, or swap for eggs.")
	pay := func(price string) string {
		at := path(b.post("/offers/new", "kind", "offer", "title", "Bread", "price", price))
		nodetest.AwaitSame(ana, others[0])
		return a.get("/money/pay?to=" + id(others[0]) + "&for=" + strings.TrimPrefix(at, "/offers/"))
	}
	says(t, pay("5 dollar/piece"), "Its price: 5 dollars/piece. Willow Street does not count in that, so agree on what to pay.")
	page := pay("3 euro/piece")
	says(t, page, "Its price: 3 euro/piece.")
	hush(t, page, "does not count in that")
	if !strings.Contains(page, `name="amount" inputmode="decimal" value="3"`) {
		t.Errorf("the price is not filled in:\n%s", page)
	}
}

// TestPayNamesakes: a page marks who can be taken for another, and the marked name means them alone.
func TestPayNamesakes(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Rob")
	a := sit(t, ana)
	others[1].Does(wish.Rename{Name: "B0", Sure: true})
	nodetest.AwaitSame(ana, others[0], others[1])
	for _, bo := range others {
		form := a.get("/money/pay?to=" + bo.See().Me.ID.String())
		name := regexp.MustCompile(`name="to" value="(B. \(\w+\))"`).FindStringSubmatch(form)
		if name == nil {
			t.Fatalf("the form does not say which Bo is meant:\n%s", form)
		}
		look := a.post("/money/pay", "to", name[1], "amount", "1", "unit", "hour", "do", "look")
		if got := filled(t, look, "to"); got != bo.See().Me.ID.String() {
			t.Errorf("%s means %s, not %s", name[1], got, bo.See().Me.ID)
		}
	}
}

// TestAsk: a request is looked at before it is paid, or declined with a word; who asked can take it back.
func TestAsk(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := sit(t, ana), sit(t, others[0])
	ask := func(amount string) string {
		look := b.post("/money/ask", "to", "Ana", "amount", amount, "unit", "hour", "note", "Wheel", "do", "look")
		says(t, look, amount+" hours from Ana", "Sign and ask for "+amount+" hours")
		page := b.post("/money/ask", "to", filled(t, look, "to"), "amount", amount, "unit", "hour", "note", "Wheel", "do", "sign")
		says(t, page, "You asked Ana for "+amount+" hours")
		nodetest.AwaitSame(ana, others[0])
		return path(page)
	}
	first := ask("1.50")
	says(t, a.get("/"), "Bo asks you for 1.50 hours", "Look and pay")
	says(t, a.get(first), "Bo asked you for 1.50 hours", "from 0.00 hours to −1.50 hours", "Sign and pay 1.50 hours")
	says(t, a.post(first, "do", "accept"), "Paid.", "See the payment")
	nodetest.AwaitSame(ana, others[0])
	says(t, b.get("/money"), "From Ana", "+1.50")

	second := ask("2.00")
	says(t, a.post(second, "do", "decline", "why", "It squeaks"), "Declined: nothing was paid.", "It squeaks")
	nodetest.AwaitSame(ana, others[0])
	says(t, b.get(second), "Declined", "It squeaks")

	says(t, a.get("/money/unpaid"), "Bo asked Ana for 2.00 hours", "It squeaks")

	says(t, a.get(ask("70.00")), "This is more than you can pay now: 48.50 hours.")

	third := ask("3.00")
	says(t, b.get("/money"), "Nobody answered yet")
	silent(t, b.post("/money", "do", "cancel", "id", strings.TrimPrefix(third, "/payments/")), "You asked Ana for 3.00 hours")
	nodetest.AwaitSame(ana, others[0])
	says(t, a.get(third), "Taken back: nothing was paid.")
}

// TestPayWhatWasTakenBack: who pays a request that was taken back meanwhile reads that nothing was paid.
func TestPayWhatWasTakenBack(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	b := sit(t, others[0])
	asked := ana.Does(wish.Request{Who: "Bo", Amount: "2"}).String()
	nodetest.AwaitSame(ana, others[0])
	street.Part(ana)
	page := b.post("/payments/"+asked, "do", "accept")
	says(t, b.get("/money"), "To Ana", "Not final yet, waits for Ana")
	paid := regexp.MustCompile(`href="(/payments/\w+)">See the payment`).FindStringSubmatch(page)[1]
	ana.Does(wish.Cancel{Payment: asked})
	street.Meet(ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	says(t, b.get(paid), "This has no effect", "Nothing was paid, because the request")
	says(t, b.get("/payments/"+asked), "Taken back: nothing was paid.")
}

// TestAcceptedByItself: small payments need no answer where somebody said so.
func TestAcceptedByItself(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	a, b := sit(t, ana), sit(t, others[0])
	says(t, b.get("/money"), "every payment to you waits until you accept it")
	says(t, b.post("/money", "do", "always", "max", "5", "unit", "hour", "from", "Ana\nChi"), "up to 5.00 hours, from ")
	nodetest.AwaitSame(ana, others[0])
	says(t, a.post("/money/pay", "to", "Bo", "amount", "5", "unit", "hour", "do", "look"), "without an answer")
	says(t, a.post("/money/pay", "to", "Bo", "amount", "5", "unit", "hour", "do", "sign"), "Paid.")
	says(t, b.post("/money", "do", "by-hand", "unit", "hour"), "every payment to you waits until you accept it")
}

// TestStatementSheet: a statement has what is final and what is not, and goes into other programs.
func TestStatementSheet(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := sit(t, ana)
	ana.Does(wish.Pay{Who: "treasury", Amount: "2", Note: "=dues; \"half\""})
	nodetest.AwaitSame(ana, others[0])
	page := a.get("/money/statement?unit=hour")
	says(t, page, "Statement in hour", "To treasury", "−2.00", "Limit: −50.00")
	sheet := a.get("/money/statement?unit=hour&save=csv")
	if !strings.Contains(sheet, `,treasury,-2.00,-2.00,hour,"'=dues; ""half""",true,`) {
		t.Errorf("got the table\n%s", sheet)
	}
	a.post("/language", "language", "de", "back", "/")
	if sheet = a.get("/money/statement?unit=hour&save=csv"); !strings.HasPrefix(sheet, "\ufeffday;") || !strings.Contains(sheet, ";-2,00;-2,00;") {
		t.Errorf("a German spreadsheet cannot read\n%s", sheet)
	}
	ana.Does(wish.Pay{Who: "treasury", Amount: "1", Unit: "euro", Note: "x,=1+1,"})
	if sheet = a.get("/money/statement?unit=euro&save=csv"); !strings.Contains(sheet, "x,'=1+1,") {
		t.Errorf("a spreadsheet that cuts at commas runs\n%s", sheet)
	}
	a.post("/language", "language", "en", "back", "/")
	hledger, err := exec.LookPath("hledger")
	if err != nil {
		machine.Lacks(t, "hledger is not installed")
	}
	file := filepath.Join(t.TempDir(), "a.journal")
	if err := os.WriteFile(file, []byte(a.get("/money/statement?unit=hour&save=journal")), 0o600); err != nil {
		t.Fatal(err)
	}
	c := exec.Command(hledger, "-f", file, "balance", "-O", "csv")
	c.Env = append(os.Environ(), "LC_ALL=C.UTF-8")
	out, err := c.CombinedOutput()
	if err != nil || !strings.Contains(string(out), `"members:Ana","-2.00 hour"`) || !strings.Contains(string(out), `"members:treasury","2.00 hour"`) {
		t.Errorf("hledger: %v\n%s", err, out)
	}
}

// TestLongStatement: a statement of many payments comes page by page on a screen, and whole for paper.
func TestLongStatement(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	a := sit(t, ana)
	for n := range 130 {
		ana.Does(wish.Pay{Who: "treasury", Amount: "0.25", Note: fmt.Sprintf("Number %d. %s", n+1, strings.Repeat("Soup. ", 10))})
	}
	first := a.get("/money/statement")
	says(t, first, "Balance before", "Number 120.", "only a part")
	silent(t, first, "Number 121.", "Sum")
	if len(first) > heaviest {
		t.Errorf("a page has %d bytes", len(first))
	}
	next := regexp.MustCompile(`href="([^"]*after=[^"]*)"`).FindStringSubmatch(first)
	last := a.get(html.UnescapeString(next[1]))
	says(t, last, "Number 121.", "Number 130.", "−32.50", "Sum", "only a part")
	silent(t, last, "Number 120.", "Balance before", "Later payments")
	says(t, a.get("/money/statement?all=1"), "Balance before", "Number 1.", "Number 130.", "Sum", "All 130 payments of this time stand here")
}

// TestTreasury: a treasurer pays what was decided, part by part, and is asked where that may not be meant.
func TestTreasury(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := sit(t, ana), sit(t, others[0])
	says(t, a.get("/treasury"), "Nothing is promised.")
	nodetest.Decide([]string{"budget:Bo,6 euro,mill,2,30"}, ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	page := a.get("/treasury?unit=euro")
	says(t, page, "Let us", "6.00 left", "part 1 of 2", "Pay part 1: 3.00 euro", "add up to 0.00 euro")
	silent(t, b.get("/treasury?unit=euro"), "Pay part 1")
	link := regexp.MustCompile(`/treasury/pay\?of=(\w+)&amp;line=0`).FindStringSubmatch(page)
	says(t, a.get("/treasury/pay?of="+link[1]+"&line=0"), "next is part 1 of 2", "Sign and pay it")
	fields := []string{"do", "sign", "of", link[1], "line", "0", "amount", "3.00"}
	doubt := a.posted("/treasury/pay?of="+link[1]+"&line=0", http.StatusConflict, fields...)
	says(t, doubt, "the co-op would owe that", "all the same")
	says(t, a.post("/treasury/pay", append(fields, "overdraw", filled(t, doubt, "overdraw"))...), "treasury paid Bo 3.00 euro")
	nodetest.AwaitSame(ana, others[0])
	says(t, b.get("/treasury?unit=euro"), "−3.00 euro", "part 2 of 2", "To Bo")
	id := regexp.MustCompile(`/money/statement\?who=(\w+)`).FindStringSubmatch(a.get("/treasury"))[1]
	says(t, a.get("/money/statement?unit=euro&who="+id), "treasury · Willow Street", "To Bo", "−3.00")
	says(t, a.post("/money/pay", "to", "treasury", "amount", "1", "unit", "hour", "do", "look"), "1.00 hour to treasury", "without an answer")
	if books := a.get("/treasury?save=books"); len(books) < 1000 {
		t.Errorf("the books have %d bytes", len(books))
	}
}

// TestMoneyOfAnything: whatever members' devices may have put among the records, each page is there.
func TestMoneyOfAnything(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour", "euro")
	ana.Anything(2, 1500)
	a := sit(t, ana)
	pages := []string{"/money", "/money/euro", "/money/pay", "/money/ask", "/money/unpaid", "/treasury", "/treasury?unit=euro",
		"/money/statement?from=1970-01-02&to=2100-01-01", "/money/statement?who=treasury&from=1970-01-02&save=journal"}
	for id := range ana.See().State.Ledger.Payments.All() {
		pages = append(pages, "/payments/"+id.String())
	}
	if len(pages) < 20 {
		t.Errorf("there are only %d pages", len(pages))
	}
	for _, page := range pages {
		a.get(page)
	}
}

// TestMoneyLive: a payment comes into an open page, and a page on which somebody looks for something stays so.
func TestMoneyLive(t *testing.T) {
	ctx := chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	a := sit(t, ana)
	run(t, ctx, chromedp.Navigate(a.at+a.window.Ticket()), chromedp.Navigate(a.at+"/money"))
	others[0].Does(wish.Pay{Who: "Ana", Amount: "2", Note: "Wheel trued"})
	run(t, ctx, chromedp.WaitVisible(`//*[contains(text(), "Wheel trued")]`), chromedp.Click(chromedp.CSS(`button[value="accept"]`)),
		chromedp.WaitVisible(`//td//*[contains(text(), "Wheel trued")]`), chromedp.Navigate(a.at+"/money?with=Bo"))
	for _, h := range []*nodetest.House{others[1], others[0]} {
		ask := ana.Does(wish.Request{Who: h.Name, Amount: "1", Note: "Soup for " + h.Name})
		nodetest.AwaitSame(ana, others[0], others[1])
		h.Does(wish.Accept{Payment: ask.String()})
		nodetest.AwaitSame(ana, others[0], others[1])
	}
	run(t, ctx, chromedp.WaitVisible(`//td//*[contains(text(), "Soup for Bo")]`))
	if found, err := chromedp.Run(ctx, chromedp.OuterHTML(chromedp.CSS("#account"))); err != nil || strings.Contains(found, "Soup for Chi") {
		t.Errorf("who looks for payments with Bo sees those with Chi: %v\n%s", err, found)
	}
}

// moneyPages looks at the pages of money.
func moneyPages(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo Lindqvist", "Chiara Ferrò", "Fatou Ndiaye")
	a := sit(t, ana)
	run(t, ctx, chromedp.Navigate(a.at+a.window.Ticket()))
	looks(t, ctx, a, map[string]string{"money-empty": "/money"})
	for _, h := range others {
		h.Does(wish.AcceptAlways{Max: "20", Unit: "hour"})
	}
	ana.Does(wish.AcceptAlways{Max: "5", Unit: "hour"})
	nodetest.Decide([]string{"tellers:Ana,Bo Lindqvist,Chiara Ferrò", "budget:Bo Lindqvist,1200 euro,rent,6,30",
		"budget:Fatou Ndiaye,400 hour,repairs"}, append([]*nodetest.House{ana}, others...)...)
	all := append([]*nodetest.House{ana}, others...)
	for _, p := range []struct {
		by     int
		amount string
		note   string
	}{{1, "3.25", "Saddle and two bells"}, {0, "2", "Soup for the market day"}, {2, "4.25", "New brake cables, both bikes"},
		{0, "11", "Pruning the plum, and carting it off"}, {3, "4.5", "Repair stand, one weekend"}, {1, "3", "Three evenings of bookkeeping"}} {
		for _, h := range all {
			h.Sleep(11 * 24 * time.Hour)
		}
		street.Meet(all...) // who slept heard nobody meanwhile
		to := "Ana"
		if p.by == 0 {
			to = "Fatou Ndiaye"
		}
		all[p.by].Does(wish.Pay{Who: to, Amount: p.amount, Unit: "hour", Note: p.note})
		nodetest.AwaitSame(all...)
	}
	others[0].Does(wish.Pay{Who: "Ana", Amount: "7.5", Unit: "hour", Note: "Wheel trued. The stand is back on your landing."})
	ask := others[1].Does(wish.Request{Who: "Ana", Amount: "6.60", Unit: "euro", Note: "Two sunflower loaves, picked up by your son"})
	ana.Does(wish.Pay{Who: "Chiara Ferrò", Amount: "3", Unit: "euro", Note: "Flour"})
	declined := ana.Does(wish.Request{Who: "Chiara Ferrò", Amount: "1", Note: "Honey"}).String()
	nodetest.AwaitSame(all...)
	others[1].Does(wish.Decline{Payment: declined, Note: "That was a gift"})
	nodetest.AwaitSame(all...)
	street.Part(ana)
	ana.Does(wish.Pay{Who: "Fatou Ndiaye", Amount: "3", Unit: "hour", Note: "Sewing the awning for the market stall"})
	part := regexp.MustCompile(`/treasury/pay\?of=\w+&amp;line=\d`).FindString(a.get("/treasury?unit=euro"))
	looks(t, ctx, a, map[string]string{
		"money": "/money", "pay": "/money/pay?to=Bo+Lindqvist&amount=6.60", "ask": "/money/ask", "request": "/payments/" + ask.String(),
		"statement": "/money/statement", "treasury": "/treasury?unit=euro",
		"pay-look": "/money/pay with to=treasury&amount=6.60&unit=hour&do=look", "pay-refused": "/money/pay with to=Bo+Lindqvist&amount=999&unit=hour&do=look",
		"declined": "/money/unpaid", "declined-payment": "/payments/" + declined, "statement-empty": "/money/statement?from=2020-01-01&to=2020-01-31",
		"statement-part": "/money/statement?after=1", "statement-paper": "/money/statement?all=1",
		"treasury-pay": html.UnescapeString(part), "find-payments": "/money?with=treasury",
	})
	street.Meet(all...)
	asked, b := ana.Does(wish.Request{Who: "Bo Lindqvist", Amount: "2"}).String(), sit(t, others[0])
	nodetest.AwaitSame(all...)
	street.Part(others[0])
	paid := b.post("/payments/"+asked, "do", "accept")
	ana.Does(wish.Cancel{Payment: asked})
	nodetest.AwaitSame(ana, others[1], others[2])
	street.Meet(all...)
	nodetest.AwaitSame(all...)
	void := regexp.MustCompile(`href="(/payments/\w+)">See the payment`).FindStringSubmatch(paid)[1]
	says(t, b.get(void), "This has no effect")
	looks(t, ctx, b, map[string]string{"payment-void": void})
}
