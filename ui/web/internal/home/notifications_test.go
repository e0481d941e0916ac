package home_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

// TestEachNotificationIsShownOnce checks that each notification is shown once, under the reason for it.
func TestEachNotificationIsShownOnce(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	if err := ana.Saw(t.Context(), 0); err != nil {
		t.Fatal(err)
	}
	webtest.WantText(t, a.Get("/news"), "Nothing new since")
	bread := webtest.PagePath(b.Post("/offers/new", "kind", "offer", "title", "Bread"))
	bo.Does(payments.Pay{Who: "Ana", Amount: "1.5", Unit: "hour"})
	nodetest.AwaitSame(ana, bo)
	page := a.Get("/news")
	webtest.WantText(t, page, "2 unread notifications", "Your account Bo", "1 h 30 min", "For everyone Bo")
	if !strings.Contains(page, `href="`+bread+`"`) || !strings.Contains(page, `aria-label="Notifications: 2 unread"`) {
		t.Errorf("the page does not lead to %s", bread)
	}
	webtest.WantText(t, a.Get("/"), "Bo is offering \"Bread\".", "All notifications")
	place := webtest.FilledValue(t, page, "place")
	b.Post(bread, "do", "say", "text", "It is rye.")
	nodetest.AwaitSame(ana, bo)
	a.Post("/news", "do", "hear", "id", strings.TrimPrefix(bread, "/offers/"), "how", "loud")
	webtest.WantText(t, a.Get("/news"), "3 unread notifications", "What you follow Bo commented on \"Bread\".")
	page = a.Post("/news", "do", "seen", "place", place) // that page did not show the comment yet
	webtest.WantText(t, page, "1 unread notification", "What you follow", "Already read")
	page = a.Post("/news", "do", "seen", "place", webtest.FilledValue(t, page, "place"))
	webtest.WantText(t, page, "Nothing new since", "Already read Bo commented")
	webtest.WantNoText(t, a.Get("/"), "All notifications")
	a.PostExpecting("/news", http.StatusBadRequest, "do", "seen", "place", "x")
	a.PostExpecting("/news", http.StatusBadRequest, "do", "hear", "id", strings.TrimPrefix(bread, "/offers/"), "how", "")

	ends := ana.Now().Add(2 * 24 * time.Hour)
	pears := webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Pears", "expires", ends.Format(time.DateOnly)))
	page = a.Get("/news")
	webtest.WantText(t, page, "Ending soon", "\"Pears\"", "Ends: ", "Renew for 30 days")
	a.Post(pears, "do", "renew")
	webtest.WantNoText(t, a.Get("/news"), "Ending soon")
}

// TestDesktopNoticesNeedConsentAndGiveOnlyACount checks that desktop notifications need a click to turn on, appear while the tab is hidden, and give only
// a count.
func TestDesktopNoticesNeedConsentAndGiveOnlyACount(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ctx := webtest.Chromium(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, bo := webtest.OpenAsMember(t, ana), others[0]
	if err := ana.Saw(t.Context(), 0); err != nil {
		t.Fatal(err)
	}
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+"/news"))
	// A headless browser shows no notifications, so the script records them and pretends that the tab is hidden.
	told := func(js string) string {
		t.Helper()
		out, err := chromedp.Run(ctx, chromedp.Evaluate[string](js))
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	told(`self.told = []; self.asked = 0
		self.Notification = class {
			static permission = 'default'
			static async requestPermission() { self.asked++; Notification.permission = 'granted' }
			constructor(title, more) { self.told.push(title + ': ' + more.body) }
		}
		self.EventSource = class extends EventSource {
			constructor(at) { super(at); this.addEventListener('open', () => { self.listens ||= at === '/notices' }) }
		}
		Object.defineProperty(document, 'hidden', {get: () => true, configurable: true})
		document.dispatchEvent(new Event('visibilitychange'))
		''`)
	if got := told(`self.asked + ' ' + localStorage.getItem('notices')`); got != "0 null" {
		t.Errorf("before anybody clicks: %s", got)
	}
	webtest.Run(t, ctx, chromedp.Click(chromedp.CSS(`#notices button[value="on"]`)),
		chromedp.WaitVisible(chromedp.CSS(`#notices button[value="off"]`)))
	await := func(js string) {
		for end := time.Now().Add(10 * time.Second); told(`String(`+js+`)`) != "true" && time.Now().Before(end); {
			time.Sleep(20 * time.Millisecond)
		}
	}
	await(`self.listens`) // earlier changes would not be announced
	kind, title := "offer", "Bread for nobody else to read"
	for range 3 {
		bo.Does(market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: &title}})
	}
	nodetest.AwaitSame(ana, bo)
	await(`self.told.length > 0`)
	if got := told(`self.told.join('|')`); got != "Coop: 1 unread notification" && !strings.HasSuffix(got, " unread notifications") ||
		strings.Contains(got, "|") || strings.Contains(got, "Bread") {
		t.Errorf("the browser tells %q", got)
	}
	told(`delete document.hidden, document.dispatchEvent(new Event('visibilitychange')), ''`)
	webtest.Run(t, ctx, chromedp.WaitVisible(`//*[contains(text(), "3 unread notifications")]`)) // it catches up when shown again
}

// TestOwnNounsAreShownAndAccepted checks that a co-op's own nouns are shown in every language and accepted as input.
func TestOwnNounsAreShownAndAccepted(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, false, "Bo")
	a := webtest.OpenAsMember(t, ana)
	a.Post("/offers/new", "kind", "offer", "title", "Rye", "price", "2 hours")
	webtest.WantText(t, a.Get("/offers"), "Offer Rye 2 h")
	webtest.WantText(t, a.Get("/bylaws"), "Name for hours", "Standard name")
	const form = "/decisions/new?what=bylaw&clause="
	webtest.WantText(t, a.Get(form+"unit-nouns/hour"), "with commas between: hour, hours, h")
	webtest.WantText(t, a.PostExpecting(form+"unit-nouns/hour", http.StatusBadRequest, "clause", "unit-nouns/hour", "value", "Stunde", "title", "X",
		"do", "look"), "the singular, the plural")
	webtest.WantText(t, a.PostExpecting(form+"unit-nouns/euro", http.StatusBadRequest, "clause", "unit-nouns/euro", "value", "Stunde, Stunden", "title", "X",
		"do", "look"), "is already used for the currency hour")
	webtest.WantText(t, webtest.OpenAsNewcomer(t).PostExpecting("/found", http.StatusBadRequest, "name", "Weide", "as", "Ana", "unit", "hour", "own", "Stunde", "several",
		"Stunden"), "is already used for the currency hour")
	page := a.Post(form+"unit-nouns/hour", "clause", "unit-nouns/hour", "value", "Brotstunde,Brotstunden, Bh", "title", "", "do", "look")
	webtest.WantText(t, page, "Brotstunde, Brotstunden, Bh")
	if title := `value="Change the name for the currency hour to Brotstunde, Brotstunden, Bh"`; !strings.Contains(page, title) {
		t.Errorf("the title does not say what changes:\n%s", webtest.MainText(page))
	}
	nodetest.Decide([]string{"bylaw:unit-nouns/hour=Brotstunde,Brotstunden, Bh", "bylaw:offer-nouns=gift,gifts"}, ana)
	webtest.WantText(t, a.Get("/money"), "0.00 Brotstunden")
	webtest.WantText(t, a.Get("/offers?sort=newest"), "Gifts", "Gift Rye 2 Bh")
	a.Post("/language", "language", "de")
	webtest.WantText(t, a.Get("/offers?sort=newest"), "Gifts", "Gift Rye 2 Bh")
	webtest.WantText(t, a.Get(webtest.PagePath(a.Post("/offers/new", "kind", "offer", "title", "Spelt", "price", "1,5 Brotstunden"))), "1,5 Bh")
	a.Post("/language", "language", "en")
	nodetest.Decide([]string{"bylaw:unit-nouns/hour=", "bylaw:offer-nouns="}, ana)
	webtest.WantText(t, a.Get("/offers"), "Offers", "Spelt 1 h 30 min")
}

// TestUntitledProposalGetsASuggestion checks that a proposal without a title gets an editable suggestion in the user's language.
func TestUntitledProposalGetsASuggestion(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, false, "Bo", "Chi")
	a := webtest.OpenAsMember(t, ana)
	const form = "/decisions/new?what=members"
	fields := []string{"who", ana.Whom("Bo"), "title", ""}
	page := a.Post(form, append(fields, "do", "look")...)
	if !strings.Contains(page, `name="title" value="Approve membership for Bo"`) {
		t.Errorf("no title is proposed:\n%s", webtest.MainText(page))
	}
	webtest.WantText(t, a.Post(form, "who", ana.Whom("Bo"), "title", "Bo, of course", "do", "open"), "Bo, of course")
	a.Post("/language", "language", "de")
	if page := a.Post(form, append(fields, "do", "look")...); !strings.Contains(page, `value="Die Mitgliedschaft von Bo beschließen"`) {
		t.Errorf("no German title is proposed:\n%s", webtest.MainText(page))
	}
	a.Post("/language", "language", "en")
	if page := a.Post(form, append(fields, "do", "look")...); strings.Count(page, `name="title"`) != 1 {
		t.Error("the title is there twice")
	}
	a.PostExpecting("/decisions/new?what=poll", http.StatusBadRequest, "title", "", "do", "look")
}
