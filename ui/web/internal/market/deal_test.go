package market_test

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// traders are Ana and Bo, with shortcuts for setting up deals.
type traders struct{ ana, bo *nodetest.House }

func newTraders(t *testing.T) traders {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	return traders{ana, others[0]}
}

// do executes a command and waits until both have its record.
func (tr traders) do(h *nodetest.House, cmd command.Command) string {
	id := h.Does(cmd)
	nodetest.AwaitSame(tr.ana, tr.bo)
	return id.String()
}

func (tr traders) postListing(h *nodetest.House, kind, title, price string) string {
	return tr.do(h, market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: &title, Price: &price}})
}

// agreed returns an accepted deal on one of Ana's listings.
func (tr traders) agreed(cmd market.RequestDeal) string {
	id := tr.do(tr.bo, cmd)
	tr.do(tr.ana, market.AcceptDeal{Deal: id})
	return id
}

// reviewed completes a deal on Ana's offer, and waits until both reviews are published.
func (tr traders) reviewed(id string) {
	tr.do(tr.bo, market.ReceiveDeal{Deal: id})
	tr.do(tr.bo, market.ReviewDeal{Deal: id, Recommends: true, Text: "Clean and ready on time."})
	tr.do(tr.ana, market.ReviewDeal{Deal: id, Text: "Came back with an empty tank."})
	tr.awaitReviews(id)
}

func (tr traders) awaitReviews(id string) {
	for _, h := range []*nodetest.House{tr.ana, tr.bo} {
		h.Await("both reviews", func(seen *view.View) bool {
			x, _ := view.FindDeal(seen.State, id)
			return len(x.Reviews) == 2 && nodetest.Ask(h, func(v *view.View) bool {
				return market.ReviewOf(v, x, x.Reviews[0]).State == market.ReviewPublished &&
					market.ReviewOf(v, x, x.Reviews[1]).State == market.ReviewPublished
			})
		})
	}
}

func dealPages(t *testing.T, ctx context.Context) {
	tr := newTraders(t)
	van := tr.postListing(tr.ana, "offer", "Delivery van", "4 euro")
	tr.postListing(tr.bo, "need", "A van for moving house", "")
	tr.reviewed(tr.agreed(market.RequestDeal{Listing: van}))
	tr.do(tr.ana, market.SetStock{Listing: van, Mode: "bookable", Loan: new(true)})
	day := tr.ana.Now().AddDate(0, 0, 2)
	booked := tr.agreed(market.RequestDeal{Listing: van, From: day.Format(time.DateOnly), Note: "For the market"})
	tr.do(tr.ana, market.DeliverDeal{Deal: booked, Amount: "5.50"})
	if err := tr.bo.SaveSearch(ctx, "ladder", "offer"); err != nil {
		t.Fatal(err)
	}
	bo := webtest.OpenAsMember(t, tr.bo)
	webtest.Run(t, ctx, webtest.Navigate(bo.BaseURL+bo.Server.Ticket()))
	webtest.CheckPages(t, ctx, bo, map[string]string{
		"deal": "/deals/" + booked, "deals": "/deals?which=all", "deal-request": "/offers/" + van + "/request",
		"deal-calendar": "/calendar?listing=" + van + "&month=" + day.Format("2006-01"), "deal-searches": "/searches",
		"deal-reviews": "/people/" + tr.ana.See().Me.ID.String() + "/reviews",
	})
	ana := webtest.OpenAsMember(t, tr.ana)
	webtest.Run(t, ctx, webtest.Navigate(ana.BaseURL+ana.Server.Ticket()))
	webtest.CheckPages(t, ctx, ana, map[string]string{"deal-stock": "/offers/" + van + "/stock"})
}

func dealForms(t *testing.T, covered map[string]bool) {
	tr := newTraders(t)
	a, b := webtest.FormTrial{User: webtest.OpenAsMember(t, tr.ana), T: t, Covered: covered}, webtest.FormTrial{User: webtest.OpenAsMember(t, tr.bo), T: t, Covered: covered}
	send := func(f webtest.FormTrial, at, do string, fields ...string) string {
		t.Helper()
		defer nodetest.AwaitSame(tr.ana, tr.bo)
		return f.Send(at, do, fields...)
	}
	drill := tr.postListing(tr.ana, "offer", "Drill", "1 euro")
	send(a, "/offers/"+drill+"/stock", "", "mode", "manual", "count", "5", "loan", "true")
	loan := send(b, "/offers/"+drill+"/request", "sign")
	send(a, loan, "accept")
	send(a, loan, "deliver")
	send(b, loan, "receive")
	send(a, loan, "return")
	send(b, loan, "review", "recommends", "yes")
	request := market.RequestDeal{Listing: drill}
	send(a, "/deals/"+tr.do(tr.bo, request), "decline")
	send(b, "/deals/"+tr.do(tr.bo, request), "cancel")
	disputed := "/deals/" + tr.agreed(request)
	send(b, disputed, "dispute")
	send(b, disputed, "settle", "amount", "0.50")

	help := tr.agreed(market.RequestDeal{Listing: tr.postListing(tr.ana, "need", "Weeding", "gift")})
	tr.do(tr.ana, market.ReceiveDeal{Deal: help})
	send(a, "/deals/"+help, "close")
}

func TestDealPagesGuardTheAmount(t *testing.T) {
	t.Parallel()
	tr := newTraders(t)
	a, b := webtest.OpenAsMember(t, tr.ana), webtest.OpenAsMember(t, tr.bo)
	lesson := tr.postListing(tr.ana, "offer", "Lesson <b>", "1 hour")
	form := "/offers/" + lesson + "/request"
	webtest.WantText(t, b.Post(form, "do", "look", "count", "2"), "Lesson <b>", "You will pay 2 h")
	tr.do(tr.ana, market.EditListing{ID: lesson, ListingFields: market.ListingFields{Price: new("2 hour")}})
	webtest.WantText(t, b.PostExpecting(form, http.StatusConflict, "do", "sign", "count", "2", "total", "2.00 hour"), "price has changed")

	id := tr.agreed(market.RequestDeal{Listing: lesson})
	page := "/deals/" + id
	webtest.WantText(t, webtest.OpenAsMember(t, tr.bo, words.Languages()[1]).Get("/calendar"), "MoDiMiDoFrSaSo")
	webtest.WantNoText(t, b.Get("/offers/"+lesson), "Pay for this offer")
	webtest.WantText(t, a.Post(page, "do", "deliver", "amount", "1.30", "unit", "hour"), "“1.30” is read as 1 h 18 min")
	tr.do(tr.ana, market.DeliverDeal{Deal: id, Amount: "3"})
	webtest.WantText(t, b.PostExpecting(page, http.StatusConflict, "do", "receive", "due", "2.00"), "Ana is asking for 3 h, not 2 h")

	b.Post(page, "do", "dispute", "note", "Too long")
	b.Post(page, "do", "settle", "amount", "1:30", "unit", "hour")
	nodetest.AwaitSame(tr.ana, tr.bo)
	webtest.WantText(t, a.Get(page), "In dispute", "Too long", "Settle for 1 h 30 min")
	webtest.WantText(t, a.Get("/decisions/new?what=settle&deal="+id), "Lesson <b>", "Bo would pay Ana")
	nodetest.Decide([]string{"settle:" + id[:8] + ",45 min"}, tr.ana, tr.bo)
	webtest.WantText(t, b.Get(page), "Dispute settled", "The members decided to settle it for 45 min", "View payment")
}

// TestTimeBankExchangeEndsInReviews tells the story of one exchange through the pages: Ana posts a need, Bo offers help and
// logs an hour and a half, Ana confirms, and both write reviews.
func TestTimeBankExchangeEndsInReviews(t *testing.T) {
	tier.Long(t)
	ctx, tr := webtest.Chromium(t), newTraders(t)
	people := map[*nodetest.House]*webtest.User{tr.ana: webtest.OpenAsMember(t, tr.ana), tr.bo: webtest.OpenAsMember(t, tr.bo)}
	turnOf := func(h *nodetest.House) webtest.Tab {
		nodetest.AwaitSame(tr.ana, tr.bo)
		webtest.Run(t, ctx, webtest.Navigate(people[h].BaseURL+people[h].Server.Ticket()))
		return webtest.Tab{T: t, Ctx: ctx, User: people[h]}
	}
	link := func(text string) string { return `//main//a[contains(., "` + text + `")]` }
	button := func(text string) string { return `//main//button[contains(., "` + text + `")]` }
	write := func(field, text string) {
		webtest.Run(t, ctx, chromedp.Evaluate[chromedp.Void](`document.querySelector('`+field+`').value = ''`),
			chromedp.SendKeys(chromedp.CSS(field), text))
	}
	choose := func(field string) { webtest.Run(t, ctx, chromedp.Focus(chromedp.CSS(field)), chromedp.KeyEvent(" ")) }

	tab := turnOf(tr.ana)
	tab.Open("/offers/new")
	choose("[name=kind][value=need]")
	write("[name=title]", "Help with the garden")
	write("[name=price]", "1 hour")
	tab.Press(button("Publish"))

	tab = turnOf(tr.bo)
	tab.Open("/offers")
	tab.Press(link("Help with the garden"))
	tab.Press(link("I can help"))
	write("#note", "Saturday morning suits me")
	tab.Press(button("Continue"))
	tab.WantText("You will receive 1 h", "Ana can accept or decline.")
	tab.Press(button("Offer help"))
	tab.WantText("Waiting for Ana to accept")

	tab = turnOf(tr.ana)
	tab.WantText("Bo can help with")
	tab.Press(link("View deal"))
	tab.WantText("Saturday morning suits me", "Accepting reserves 1 h in your account.")
	tab.Press(button("Accept"))
	tab.WantText("Agreed", "1 h is reserved in Ana’s account.")

	tab = turnOf(tr.bo)
	tab.Press(link("View deal"))
	write("#amount", "1 h 30 min")
	tab.Press(button("Mark as done"))
	tab.WantText("Waiting for Ana to confirm")

	tab = turnOf(tr.ana)
	tab.WantText("pay Bo 1 h 30 min")
	tab.Press(link("View deal"))
	tab.WantText("1 h 30 min (first agreed: 1 h)", "Balance once paid −1 h 30 min")
	tab.Press(button("Confirm and pay 1 h 30 min"))
	tab.Press(button("Close listing"))
	choose("[name=recommends][value=yes]")
	write("#text", "The beds have never looked better.")
	tab.Press(button("Submit review"))
	tab.WantText("Deal completed", "It appears when both have written one")
	id := webtest.Evaluate[string](t, ctx, `location.pathname.split('/').pop()`)

	tab = turnOf(tr.bo)
	tab.WantText("Your balance 1 h 30 min")
	tab.Press(link("Write a review"))
	webtest.WantNoText(t, people[tr.bo].Get("/deals/"+id), "never looked better")
	choose("[name=recommends][value=yes]")
	tab.Press(button("Submit review"))
	tr.awaitReviews(id)
	tab.Open("/deals/" + id)
	tab.WantText("Ana recommends Bo", "The beds have never looked better.", "Bo recommends Ana")
	tab.Press(link("View payment"))
	tab.WantText("Paid and confirmed.")
	tab.Press(link("Help with the garden"))
	tab.WantText("Deal completed")
}

func TestStockFormKeepsSalesMadeWhileItWasOpen(t *testing.T) {
	t.Parallel()
	tr := newTraders(t)
	jam := tr.postListing(tr.ana, "offer", "Jam", "1 euro")
	tr.do(tr.ana, market.SetStock{Listing: jam, Count: new(int64(10)), Mode: "first-come"})
	a, form := webtest.OpenAsMember(t, tr.ana), "/offers/"+jam+"/stock"
	tr.do(tr.bo, market.RequestDeal{Listing: jam, Count: new(int64(1))})
	taken := webtest.HiddenValue(a.Get(form), "taken")
	tr.do(tr.bo, market.RequestDeal{Listing: jam, Count: new(int64(3))})
	tr.do(tr.ana, market.SetStock{Listing: jam, Count: new(int64(2))}) // a lower count is no sale
	a.Post(form, "mode", "first-come", "taken", taken, "count", "15")
	for _, stock := range tr.ana.See().State.Deals.Stocks.All() {
		if stock.Count != 12 {
			t.Errorf("%d are left, want 12", stock.Count)
		}
	}
}
