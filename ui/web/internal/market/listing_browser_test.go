package market_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/start"
	"coop/ui/web/internal/webtest"
)

// importPriceList imports n products from two suppliers. The higher a product's number, the lower its price.
func importPriceList(h *nodetest.House, n int) {
	file := "title,price,category,supplier\n"
	for i := range n {
		file += fmt.Sprintf("Product %03d,%d.5,%s,%s\n", i, n-i, []string{"Fruit", "Grain", "Dairy"}[i%3],
			[]string{"Hill Farm", "Old Mill"}[i%2])
	}
	h.Does(market.ImportListings{File: []byte(file), Unit: "euro"})
}

// TestListingsWorkInBrowser checks the listings and the ballot in a real browser.
func TestListingsWorkInBrowser(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	for _, test := range []struct {
		name string
		run  func(*testing.T, context.Context)
	}{
		{"the helper is paid", helperIsPaid},
		{"a price needs no unit if there is only one", priceNeedsNoUnit},
		{"a price list does not bury offers", priceListDoesNotBuryOffers},
		{"the ballot is on the first screen", ballotIsOnFirstScreen},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, ctx) })
	}
}

func helperIsPaid(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	post := func(kind string) string {
		return ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: &kind, Price: new("2 euro")}}).String()
	}
	need, offer := post("need"), post("offer")
	nodetest.AwaitSame(ana, bo)
	for _, test := range []struct {
		who                  *nodetest.House
		listing, label, form string
	}{
		{bo, need, "Request payment", "/money/ask?for=" + need + "&to=" + webtest.IDOf(ana)},
		{ana, need, "Pay the helper", "/money/pay?for=" + need},
		{bo, offer, "Pay for this offer", "/money/pay?for=" + offer + "&to=" + webtest.IDOf(ana)},
		{ana, offer, "Request payment", "/money/ask?for=" + offer},
	} {
		p := webtest.SignIn(t, ctx, test.who)
		webtest.Run(t, ctx, webtest.Navigate(p.BaseURL+"/offers/"+test.listing))
		label := webtest.Evaluate[string](t, ctx, `document.querySelector('#payment').innerText.trim()`)
		webtest.Run(t, ctx, webtest.Activate("#payment"), webtest.AwaitPage("pay"))
		if form := webtest.Evaluate[string](t, ctx, `location.pathname + location.search`); label != test.label || form != test.form {
			t.Errorf("%q leads to %s, want %q and %s", label, form, test.label, test.form)
		}
	}
}

func priceNeedsNoUnit(t *testing.T, ctx context.Context) {
	a := webtest.SignIn(t, ctx, nodetest.FoundWith(t, nodetest.NewStreet(),
		start.FoundAs{Name: "Shop", As: "Ana", Device: "laptop", Units: []string{"euro"}}))
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+"/offers/new"))
	if hint := webtest.Evaluate[string](t, ctx, `document.querySelector('#price-h').innerText`); !strings.Contains(hint, "“2.50”") ||
		strings.Contains(hint, "hour") {
		t.Errorf("the hint is %q", hint)
	}
	webtest.Run(t, ctx, chromedp.SendKeys(chromedp.CSS("#title"), "Plums"), chromedp.SendKeys(chromedp.CSS("#price"), "1,50\r"),
		webtest.AwaitPage("offer"), webtest.AwaitText("€1.50"))
}

func priceListDoesNotBuryOffers(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	others[0].Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Bread"), Price: new("2 euro"),
		Text: new("# Rye\n\n**Fresh** on _Fridays_")}})
	nodetest.AwaitSame(ana, others[0])
	importPriceList(ana, 122)
	a := webtest.SignIn(t, ctx, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+"/offers"))
	cards := webtest.Evaluate[[]string](t, ctx, `[...document.querySelectorAll('.card')].map(c => c.innerText.replace(/\s+/g, ' '))`)
	if len(cards) != 1 || !strings.Contains(cards[0], "Bread Rye Fresh on Fridays €2.00") {
		t.Errorf("the cards are %q", cards)
	}
	webtest.Run(t, ctx, webtest.Activate(`.cats a[href*="Hill"]`), chromedp.WaitVisible(chromedp.CSS("select#list")))
	webtest.Evaluate[string](t, ctx, `document.querySelector('#category').value = 'Fruit'; document.querySelector('#sort').value = 'price'`)
	webtest.Run(t, ctx, webtest.Activate(".refine button"), chromedp.WaitVisible(chromedp.CSS(webtest.WholePage+`:has([value=price][selected])`)))
	rows := webtest.Evaluate[[]string](t, ctx, `[...document.querySelectorAll('tbody tr')].map(r => r.innerText.replace(/\s+/g, ' '))`)
	if len(rows) != 21 || rows[0] != "Product 120 Fruit · Hill Farm €2.50" {
		t.Errorf("the fruit of Hill Farm by price is %q", rows)
	}
}

func ballotIsOnFirstScreen(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	a := webtest.SignIn(t, ctx, ana)
	webtest.Run(t, ctx, chromedp.EmulateViewport(375, 740))
	for _, text := range []string{"One bike makes the trip four times.", strings.Repeat("A long explanation.\n\n", 50)} {
		at := ana.Does(decide.OpenProposal{Title: "A second cargo bike for the Thursday round", Text: text,
			Effects: []string{"budget:Bo,480 euro,a used cargo bike"}})
		nodetest.AwaitSame(append(others, ana)...)
		webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+"/decisions/"+at.String()))
		hidden := webtest.Evaluate[[]string](t, ctx, `['h1', '.effect', '.result.large', '.choices', '[value=vote]'].filter(s =>
			document.querySelector(s).getBoundingClientRect().bottom > document.querySelector('#nav').getBoundingClientRect().top)`)
		if len(hidden) > 0 {
			t.Errorf("below the first screen: %q", hidden)
		}
		if webtest.Evaluate[bool](t, ctx, `document.querySelector('#known').checkVisibility()`) {
			t.Error("the audit trail is not folded away")
		}
	}
}
