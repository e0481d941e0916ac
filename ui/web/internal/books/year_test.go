package books_test

import (
	"context"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/debts"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/service/years"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// newYearCoop returns a co-op with a bank account, in which Ana is the treasurer, Bo the auditor, and Chiara the
// second signer.
func newYearCoop(t *testing.T) webtest.BooksCoop {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{
		Name: "Willow Street", As: "Ana", Device: "laptop", Units: []string{"euro"},
	})
	ana.Does(banking.ProposeBankAccount{Name: "Current"})
	webtest.PassOpen("Current", ana)
	join := func(who string) *nodetest.House {
		h := nodetest.Join(t, street, ana.Code(0), who)
		street.Meet(ana, h)
		h.Await("joined", nodetest.Joined)
		return h
	}
	c := webtest.BooksCoop{Ana: ana, Bo: join("Bo"), Chi: join("Chiara")}
	nodetest.Decide([]string{"members:Bo,Chiara"}, ana)
	passVote(c, "office:Bo,auditor", "bylaw:offline-limit/euro=100")
	return c
}

// leaveGaps gives the year 2020 entries that an auditor would ask about.
func leaveGaps(c webtest.BooksCoop) {
	c.Confirm(banking.EnterBankLine{Amount: "500", Other: "treasury", Day: "2020-03-01"})
	c.Confirm(banking.EnterBankLine{Amount: "12", Other: "suspense", Day: "2020-03-02"})
	c.Do(c.Ana, banking.EnterBankLine{Amount: "30", Other: "Bo", Day: "2020-12-31"})
	c.Do(c.Chi, payments.ClaimExpense{Amount: "8", Note: "Stamps", Day: "2020-12-20"})
}

func TestYearPageListsWhatIsMissing(t *testing.T) {
	tier.Long(t)
	c := newYearCoop(t)
	leaveGaps(c)
	bo := webtest.OpenAsMember(t, c.Bo)
	page := bo.Get("/books/year")
	webtest.WantText(t, page, "Financial year 2020", "Current is not reconciled", "1 entry without a second signature",
		"1 entry in suspense", "category is missing from 1 entry", "claim by Chiara for €8.00 is still open")
	form, _ := webtest.FillForm(t, "/books/year", page, "sign")
	webtest.CheckMarked(t, "signing an incomplete year", bo.Submit(form), "incomplete")
	webtest.WantText(t, bo.Get("/books/year?year=2019"), "found nothing missing")
}

func TestViewsOfReportsKeepTheChosenYear(t *testing.T) {
	tier.Long(t)
	c := newYearCoop(t)
	leaveGaps(c)
	bo := webtest.OpenAsMember(t, c.Bo)
	follow := func(page, label string) string {
		link := regexp.MustCompile(`href="([^"]+)"[^>]*>` + label + `</a>`).FindStringSubmatch(page)
		if link == nil {
			t.Fatalf("no link is labelled %q:\n%s", label, webtest.MainText(page))
		}
		return bo.Get(html.UnescapeString(link[1]))
	}
	webtest.WantText(t, follow(bo.Get("/books"), "Year end"), "Financial year 2020") // it awaits its audit

	page := bo.Get("/books/year?year=2020")
	for _, view := range []string{"Financial report", "Annual accounts", "Year end"} {
		page = follow(page, view)
		webtest.WantText(t, page, "Reports", "31 December 2020")
	}
	thisYear := time.Now().UTC().Format("2006")
	webtest.WantText(t, follow(follow(bo.Get("/books/report"), thisYear), "Year end"), "Financial year "+thisYear)
}

func TestYearPageListsUnfinishedBusiness(t *testing.T) {
	tier.Long(t)
	c := newYearCoop(t)
	c.PayRent("2020-03-01", "100")
	for id := range c.Ana.See().State.Bank.Bookings.All() {
		c.Do(c.Ana, banking.ReverseBookEntry{Entry: id.String()})
	}
	c.Do(c.Ana, banking.AddBookEntry{Amount: "40", From: "equipment", To: "depreciation", Day: "2020-12-31"})
	c.Do(c.Ana, orders.BookInvoice{Party: "Plumber", New: true, Total: "900", Day: "2020-06-01", Category: new("rent")})
	bo := webtest.OpenAsMember(t, c.Bo)
	webtest.WantText(t, bo.Get("/books/year?year=2020"), "entry of €40.00 needs a second signature",
		"correction of an entry of €100.00 is not booked", "Plumber")

	var list orders.SupplierFile
	list.File, list.Unit = []byte("supplier,code,name,price\nDairy,milk,Milk,1.00\n"), "euro"
	c.Do(c.Ana, orders.OpenOrder{SupplierFile: list, Title: "Milk week"})
	for o := range c.Ana.See().State.Orders.Active() {
		c.Do(c.Ana, orders.CloseOrder{Order: o.ID.String()})
		c.Do(c.Ana, orders.DeliverOrder{Order: o.ID.String()})
	}
	webtest.WantText(t, bo.Get("/books/year?year="+time.Now().UTC().Format("2006")), "was delivered but is not settled")
}

func TestYearInSearchAndCalendar(t *testing.T) {
	tier.Long(t)
	c := newYearCoop(t)
	c.Confirm(banking.EnterBankLine{Amount: "30", Other: "Bo", Day: "2020-12-31"})
	for id := range c.Ana.See().State.Bank.Bookings.All() {
		c.Do(c.Ana, banking.ReverseBookEntry{Entry: id.String()})
	}
	for open := range c.Ana.See().State.Bank.OpenCorrections() {
		c.Do(c.Chi, banking.ReviewBookEntry{ID: open.ID.String()})
	}
	webtest.WantText(t, webtest.OpenAsMember(t, c.Bo).Get("/find?q=2020"), "Financial year 2020")
	for h, want := range map[*nodetest.House]int{c.Ana: 1, c.Bo: 2, c.Chi: 0} {
		client := api.Direct(allapi.New(h.Node, words.English, api.Process{}))
		if got, _ := api.Call(t.Context(), client, allapi.ICalRoute, api.Nothing{}); got.Events != want {
			t.Errorf("got %d events, want %d:\n%s", got.Events, want, got.Calendar)
		}
	}
}

func TestYearFromAuditToAdoption(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const path = "/books/year?year=2020"
	c := newYearCoop(t)
	ana, bo := webtest.OpenAsMember(t, c.Ana), webtest.OpenAsMember(t, c.Bo)
	c.PayRent("2020-12-31", "120")
	stale, _ := webtest.FillForm(t, path, bo.Get(path), "sign", "incomplete", "yes")
	c.PayRent("2020-12-30", "0.42")
	webtest.WantText(t, bo.Submit(stale), "have changed since they were checked")
	c.Confirm(banking.StateBankBalance{Balance: "-120.42", Day: "2020-12-31"})
	webtest.WantText(t, bo.Get("/"), "Check and sign the accounts for 2020")
	webtest.WantText(t, bo.Get(path), "found nothing missing", "Deficit", "€120.42")
	form, _ := webtest.FillForm(t, path, bo.Get(path), "sign", "note", "<b>All seen")
	webtest.WantText(t, bo.Submit(form), "Signed by", "<b>All seen")
	c.Sync()
	webtest.WantText(t, ana.Get("/"), "adopt the audited accounts for 2020")
	const propose = "/decisions/new?what=accounts&year=2020"
	form, _ = webtest.FillForm(t, propose, ana.Get(propose), "look")
	webtest.WantText(t, ana.Submit(form), "the accounts for 2020")
	overtaken := c.Do(c.Ana, decide.OpenProposal{Title: "Accounts", Effects: []string{"accounts:2020"}})

	c.PayRent("2020-06-01", "10")
	webtest.WantText(t, bo.Get("/news"), "later entry changed the accounts for 2020")
	webtest.WantText(t, bo.Get(path), "cancelled that signature", "Awaiting audit")
	webtest.WantText(t, bo.Get("/decisions/"+overtaken), "Before you vote: the figures for 2020 have changed")
	c.Do(c.Bo, years.SignYear{Year: "2020", Incomplete: true})
	passVote(c, "accounts:2020")

	c.PayRent("2020-07-01", "7")
	webtest.WantText(t, ana.Get(path), "Adopted by the members", "€130.42", "Signed by Bo")
	webtest.WantText(t, ana.Get("/books/year?year=2021"), "Of which from earlier years", "€7.00")
	webtest.WantText(t, ana.Get("/money/statement?who=treasury&from=2020-12-01&to=2020-12-31"), "2 payments in this period")
}

// yearPages visits the auditor's page for [TestPages].
func yearPages(t *testing.T, ctx context.Context) {
	c := newYearCoop(t)
	leaveGaps(c)
	b := webtest.OpenAsMember(t, c.Bo)
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+b.Server.Ticket()))
	webtest.CheckPages(t, ctx, b, map[string]string{"year": "/books/year", "year-found": "/find?q=2020"})
	webtest.CheckPages(t, ctx, b, map[string]string{"year-opening": "/books/opening",
		"year-opening-review": "/books/opening with do=look&day=2019-12-31&name-1=Stock&amount-1=700&name-2=Bo&amount-2=20"})
	file := filepath.Join(t.TempDir(), "opening.csv")
	if err := os.WriteFile(file, []byte("Name,Balance\nVan,700\nBo,20\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	webtest.Run(t, ctx, webtest.PreferLanguage("en"), webtest.Navigate(b.BaseURL+"/books/opening"),
		chromedp.Click(chromedp.CSS("main summary")), chromedp.SetUploadFiles(chromedp.CSS("#file"), []string{file}))
	webtest.PressLabelled(t, ctx, "Fill in")
	webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS(`#name-1[value="Van"]`)))
	if webtest.Evaluate[bool](t, ctx, `document.querySelector('#errors-h') != null`) {
		t.Error("the form shows an error after reading a file")
	}
	webtest.WantText(t, b.Post("/books/opening", "do", "edit", "day", "2019-12-31", "name-1", "Bo", "amount-1", "20"),
		"Empty rows change nothing")
	c.Do(c.Bo, years.SignYear{Year: "2020", Incomplete: true, Note: "Compared with the statements"})
	webtest.CheckPages(t, ctx, b, map[string]string{"year-audited": "/books/year/2020"})
}

func yearForms(t *testing.T, covered map[string]bool) {
	bo := webtest.FormTrial{User: webtest.OpenAsMember(t, newYearCoop(t).Bo), T: t, Covered: covered}
	bo.Send("/books/opening", "propose", "day", "2019-12-31", "amount-2", "120")
	bo.Send("/books/year/2020", "sign", "incomplete", "yes")
	bo.Send("/books/year/2020", "withdraw", "note", "Wrong year")
}

func TestLeaverIsNotOfferedWhatACorrectionTakesBack(t *testing.T) {
	tier.Long(t)
	c := newYearCoop(t)
	c.Confirm(banking.EnterBankLine{Amount: "20", Other: "Bo", Day: "2020-03-01"})
	for id := range c.Ana.See().State.Bank.Bookings.All() {
		c.Do(c.Ana, banking.ReverseBookEntry{Entry: id.String()})
	}
	c.Confirm(banking.EnterBankLine{Amount: "60", Other: "Bo", Day: "2020-03-02"})
	c.Bo.Does(people.Leave{Coop: "Willow Street"})
	c.Ana.Await("Bo has left", func(v *view.View) bool { return len(debts.AllUnpaid(v.State)) > 0 })
	if all := debts.AllUnpaid(c.Ana.See().State); all[0].Left != -6000 {
		t.Errorf("unpaid: %+v, want 60.00", all)
	}
	webtest.WantText(t, webtest.OpenAsMember(t, c.Ana).Get("/books/leavers"), "To be taken back by a correction",
		"€20.00", "A correction would change this balance")
}

func TestYearPageShowsWhatMayHaveClearedLater(t *testing.T) {
	tier.Long(t)
	c := newYearCoop(t)
	c.Confirm(banking.EnterBankLine{Amount: "500", Other: "Bo", Day: "2020-03-01"})
	c.PayRent("2020-12-29", "85")
	c.Confirm(banking.StateBankBalance{Balance: "415", Day: "2021-01-22"})
	webtest.WantText(t, webtest.OpenAsMember(t, c.Bo).Get("/books/year?year=2020"), "ends the year at €415.00",
		"statement shows €500.00")
}
