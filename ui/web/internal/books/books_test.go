package books_test

import (
	"context"
	"html"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/period"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/books"
	"coop/node/service/market"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

func newBooksCoop(t *testing.T) webtest.BooksCoop {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara", "Dilnoza")
	c := webtest.BooksCoop{Ana: ana, Bo: others[0], Chi: others[1], Dee: others[2]}
	passVote(c, "office:Bo,auditor", "capital:basic,2 euro", "levy:Dues,dues,5 euro", "levy:Fee,trade,2.5% euro",
		"levy:Idle money,demurrage,1% euro,treasury,10", "bylaw:offline-limit/euro=100")
	return c
}

func passVote(c webtest.BooksCoop, effects ...string) {
	c.Sync()
	nodetest.Decide(effects, c.Ana, c.Bo, c.Chi)
	c.Sync()
}

// buy has a member buy something from Ana in a deal.
func buy(c webtest.BooksCoop, h *nodetest.House, amount string) {
	offer := c.Do(c.Ana, market.AddListing{ListingFields: webtest.ListingCalled("Bread for " + amount)})
	deal := c.Do(h, market.RequestDeal{Listing: offer, Amount: amount})
	c.Do(c.Ana, market.AcceptDeal{Deal: deal})
	c.Do(h, market.ReceiveDeal{Deal: deal})
}

// endPeriod states that the open period is over. Unlike [books.ClosePeriod], it does so for one that has not begun.
type endPeriod struct{}

func (endPeriod) Records(a *command.Author) ([]command.Unsigned, error) {
	body := period.EndBody{Period: a.State.Books.Closed() + 1}
	return []command.Unsigned{{Kind: period.KindEnd, Body: record.MarshalFields(body)}}, nil
}

// closePeriod closes the open period, with Bo as the teller's witness.
func closePeriod(c webtest.BooksCoop) {
	c.Do(c.Bo, endPeriod{})
	c.Do(c.Ana, endPeriod{})
}

// playYear closes two periods, of which the first is audited and pays a dividend, and lets Dilnoza leave in debt. It
// returns the dividend's ID.
func playYear(c webtest.BooksCoop) (dividend string) {
	passVote(c, "bylaw:period-first=219901")
	c.Do(c.Bo, books.BuyShares{Count: "5"})
	c.Do(c.Bo, books.ReturnShares{Count: "1"})
	c.Do(c.Dee, books.BuyShares{Count: "3"})
	buy(c, c.Bo, "20 euro")
	buy(c, c.Chi, "10 euro")
	closePeriod(c)
	c.Do(c.Bo, books.SignPeriod{Period: "1"})
	passVote(c, "dividend:20 euro,1,1,deals,50")
	closePeriod(c)
	c.Dee.Does(people.Leave{Coop: "Willow Street"})
	d, _ := c.Bo.Await("Dilnoza has left", func(v *view.View) bool { return v.State.Books.Notices.Len() == 2 }).
		State.Books.Dividends.Get(0)
	return d.ID.String()
}

// TestBooksPagesShowAYearsFigures follows a year through the pages, and checks the figures that a member sees.
func TestBooksPagesShowAYearsFigures(t *testing.T) {
	tier.Long(t)
	c := newBooksCoop(t)
	bo := webtest.OpenAsMember(t, c.Bo)
	webtest.WantText(t, bo.Post("/money/pay", "do", "look", "to", "Ana", "amount", "40", "unit", "euro"),
		"Pay €41.00 including fees", "only €9.00 of the credit limit of €50.00 is left")
	webtest.WantText(t, bo.Get("/money/levies"), "Only payment fees are charged", "Each member pays €5.00 per period")
	dividend := playYear(c)
	webtest.WantText(t, bo.Get("/dividends/"+dividend), "€20.00 × €20.00 ÷ €30.00 = €13.33", "New shares3", "As credit€7.33")
	dividendForm := bo.Get("/decisions/new?what=dividend")
	webtest.WantText(t, dividendForm, "January 2199")
	webtest.WantNoText(t, dividendForm, "2199-01")
	webtest.WantText(t, bo.Get("/shares"), "€16.00 Your shares: 8 · €2.00 each", "Being returned: 1", "after 31 January 2200")
	webtest.WantText(t, bo.Get("/money/levies"), "You will pay €5.00")
	webtest.WantText(t, bo.Get("/money"), "Dues for February 2199", "Dividend", "Purchase of shares",
		"€5.00 a month", "Fee on the payment of €20.00 from Bo to Ana on ")
	webtest.WantNoText(t, bo.Get("/money"), "Levy for period")
	webtest.WantText(t, bo.Get("/"), "Check and sign the books of period 2 (February 2199)")
	webtest.WantText(t, bo.Get("/news"), "received a dividend of €13.33",
		"charged €5.00 in dues and levies for period 2 (February 2199)")
	webtest.WantText(t, bo.Get("/books/leavers"), "Propose to write off €16.00")
	webtest.WantText(t, bo.Post("/money/pay", "do", "look", "to", "Dilnoza", "amount", "16", "unit", "euro"), "Send €16.00")
	class, _ := c.Bo.See().State.Books.Classes.Get("basic")
	webtest.WantText(t, bo.Get("/people/"+class.Capital.String()), "share capital (basic)", "€24.00")

	// Each effect's form leads to a preview, with the values that the link to it supplies.
	propose := func(link string, fields ...string) string {
		form, _ := webtest.FillForm(t, link, bo.Get(link), "look", fields...)
		return bo.Submit(form)
	}
	change := regexp.MustCompile(`/decisions/new\?[^"]*demurrage[^"]*`).FindString(bo.Get("/money/levies"))
	change = html.UnescapeString(change)
	if page := bo.Get(change); !strings.Contains(page, `value="euro" selected`) {
		t.Errorf("%s does not select the levy's currency", change)
	}
	webtest.WantText(t, propose(change, "amount", "0.125", "unit", "euro"), "0.125% of the part", "above €10.00")
	const form = "/decisions/new?what="
	webtest.WantText(t, propose(form+"levy", "name", "Fee", "kind", "end"), "end the levy")
	webtest.WantText(t, propose(form+"capital", "code", "Extra", "amount", "50", "unit", "euro"), "at €50.00 each")
	webtest.WantText(t, propose(form+"dividend", "amount", "3", "unit", "euro", "from", "1", "to", "1", "basis", "deals"),
		"a dividend of €3.00")
	webtest.WantText(t, propose(form+"adjust", "from", "treasury", "to", "Ana", "amount", "1", "unit", "euro", "for", "Typo"),
		"moving €1.00")
	webtest.WantText(t, propose(form+"estate", "who", "Dilnoza", "unit", "euro", "to", "write-off"), "off the debt of Dilnoza")
}

// booksPages visits the pages for levies, periods and shares for [TestPages].
func booksPages(t *testing.T, ctx context.Context) {
	c := newBooksCoop(t)
	b := webtest.OpenAsMember(t, c.Bo)
	webtest.Run(t, ctx, webtest.Navigate(b.BaseURL+b.Server.Ticket()))
	webtest.CheckPages(t, ctx, b, map[string]string{"periods": "/books/periods"})
	dividend := playYear(c)
	webtest.CheckPages(t, ctx, b, map[string]string{
		"period": "/books/periods/2", "levies": "/money/levies", "shares": "/shares",
		"shares-register": "/shares/register", "dividends": "/dividends", "dividend": "/dividends/" + dividend,
		"leavers": "/books/leavers", "shares-review": "/shares with do=look&action=buy&class=basic&count=2",
	})
}

func booksForms(t *testing.T, covered map[string]bool) {
	c := newBooksCoop(t)
	ana, bo := webtest.FormTrial{User: webtest.OpenAsMember(t, c.Ana), T: t, Covered: covered}, webtest.FormTrial{User: webtest.OpenAsMember(t, c.Bo), T: t, Covered: covered}
	ana.Send("/books/periods", "propose", "first", "2199-01", "months", "3")
	passVote(c, "bylaw:period-months=12")
	passVote(c, "bylaw:period-first="+time.Now().UTC().Format("200601"))
	ana.Send("/books/periods/1", "close")
	c.Sync()
	webtest.WantText(t, bo.Get("/"), "wants to close period 1 early")
	bo.Send("/books/periods/1", "close")
	c.Sync()
	bo.Send("/books/periods/1", "sign", "note", "All receipts seen")
	ana.Send("/shares", "sign", "action", "buy", "count", "3")
}

// shareholderForms has an officer act for a shareholder without a device.
func shareholderForms(t *testing.T, covered map[string]bool) {
	c := newPaperBank(t)
	nodetest.Decide([]string{"capital:basic,2 euro", "office:Bo,treasurer"}, c.ana.House, c.bo.House)
	c.ana.Does(books.BuyShares{Count: "2"})
	c.ana.Does(books.TransferShares{Who: jose, Count: "2"})
	f, holder := webtest.FormTrial{User: c.ana, T: t, Covered: covered, Unreviewed: true}, c.ana.Whom(jose)
	f.Send("/shares", "transfer", "holder", holder, "count", "1", "to", c.ana.Whom(maeve))
	f.Send("/shares", "withdraw")
	f.Send("/shares", "return", "holder", holder, "count", "1")
}
