package web_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/web/internal/webtest"
)

func TestUnsentTextSurvivesUntilItIsSent(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	_, ana, _ := nodetest.Willow(t, true, "Bo")
	tab := webtest.OpenTab(t, ctx, ana)
	listing := "/offers/" + ana.Does(market.AddListing{ListingFields: webtest.ListingCalled("Jam")}).String()
	for _, form := range []struct{ path, field, buttons string }{
		{listing, "text", "Post comment"},
		{"/offers/new", "title", "Cancel"},
		{"/offers/new", "title", "Publish"},
		{"/decisions/new?what=poll", "title", "Preview,Start the vote"},
	} {
		field := "main [name=" + form.field + "]"
		want := func(value string) {
			t.Helper()
			tab.Open(form.path)
			webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("[data-keeping]")))
			if got := webtest.Evaluate[string](t, ctx, "document.querySelector('"+field+"').value"); got != value {
				t.Fatalf("%s, to end with %s, holds %q, want %q", form.path, form.buttons, got, value)
			}
		}
		want("")
		webtest.Run(t, ctx, chromedp.SendKeys(chromedp.CSS(field), "Plums <b>"))
		want("Plums <b>")
		tab.Open("/money")
		want("Plums <b>")
		for button := range strings.SplitSeq(form.buttons, ",") {
			tab.Click(button)
		}
		want("")
	}

	tab.Open("/decisions/" + ana.Does(decide.OpenProposal{Title: "A bell"}).String())
	webtest.Run(t, ctx, chromedp.WaitVisible(chromedp.CSS("[data-keeping]")),
		chromedp.SendKeys(chromedp.CSS(`input[value=yes]`), " "))
	tab.Open("/messages/" + ana.Whom("Bo"))
	webtest.Run(t, ctx, chromedp.SendKeys(chromedp.CSS("#text"), "14 Alder Row"))
	if kept := webtest.Evaluate[string](t, ctx, `sessionStorage.unsent ?? ''`); kept != "" {
		t.Errorf("after a ballot and a message, the browser holds %s", kept)
	}
}
